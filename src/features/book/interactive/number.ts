import type { NumberControl } from '../../../view-model/essay/figure.ts'
import { formatControlValue, getControlValues } from '../../../view-model/essay/figure-settings.ts'
import { strings } from '../strings.ts'
import type { Handle } from './FigureView.ts'

/** The whole range is about a thumb's way, whatever its steps; each step stays large enough to be hit. */
const RANGE_PX = 200
const STEP_PX = { least: 3, most: 28 }
/** A pointer that has moved less has tapped. */
const TAP_PX = 4
/** No finger gets nearer to the edge. */
const EDGE_PX = 12
const WORDS_IN_NAME = 8

const keys: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
  PageUp: 5,
  PageDown: -5,
  End: Infinity,
  Home: -Infinity,
}

/** A number of the prose is dragged, tapped at either end, or stepped by keys. Returns what shows its present value. */
export function handleNumber(handle: Handle, name: string, dial: NumberControl): () => void {
  const { element, view, touch, signal } = handle
  const { running } = view
  const values = getControlValues(dial)
  const last = values.length - 1
  const place = () =>
    Math.max(
      0,
      values.findLastIndex((value) => value <= Number(running.setting[name])),
    )
  /** Whether that is another value. */
  const put = (at: number, isMore = false): boolean => {
    const next = Math.max(0, Math.min(last, at))
    if (next === place()) return false
    running.set(name, values[next] ?? dial.from, isMore)
    touch()
    return true
  }

  const stepPx = Math.max(STEP_PX.least, Math.min(STEP_PX.most, RANGE_PX / last))
  /** Near the edge of the screen steps are smaller: both ends are in reach of one drag. */
  const stepsOf = ({ x, from }: { x: number; from: number }, to: number): number => {
    const [roomPx, steps] = to < x ? [x, from] : [innerWidth - x, last - from]
    return Math.round((to - x) / Math.min(stepPx, Math.max(1, roomPx - EDGE_PX) / steps))
  }
  let drag: { readonly x: number; readonly from: number; isTap: boolean; hasSet: boolean } | undefined
  const on = <Type extends keyof HTMLElementEventMap>(type: Type, hear: (event: HTMLElementEventMap[Type]) => void) =>
    element.addEventListener(type, hear, { signal })
  on('pointerdown', ({ button, pointerId, clientX }) => {
    if (button !== 0) return
    element.setPointerCapture(pointerId)
    drag = { x: clientX, from: place(), isTap: true, hasSet: false }
  })
  on('pointermove', ({ clientX }) => {
    if (!drag) return
    if (Math.abs(clientX - drag.x) > TAP_PX) drag.isTap = false
    if (!drag.isTap && put(drag.from + stepsOf(drag, clientX), drag.hasSet)) drag.hasSet = true
  })
  on('pointerup', ({ clientX }) => {
    const { left, width } = element.getBoundingClientRect()
    // Its middle is for those who only wonder what it does: at the lower end, too, something moves.
    if (drag?.isTap) put(place() + (clientX < left + width / 3 ? -1 : 1))
  })
  on('lostpointercapture', () => (drag = undefined))
  on('keydown', (event) => {
    const by = keys[event.key]
    if (by === undefined || event.altKey || event.metaKey) return
    event.preventDefault()
    put(place() + by, event.repeat)
  })

  element.dataset['written'] = running.figure.written[name]
  element.role = 'slider'
  element.tabIndex = 0
  element.ariaLabel = strings.numberAfter({ words: wordsBefore(element) || name })
  element.ariaValueMin = String(dial.from)
  element.ariaValueMax = String(values[last])
  return () => {
    const value = Number(running.setting[name])
    if (element.ariaValueNow === String(value)) return
    element.ariaValueNow = String(value)
    element.ariaValueText = formatControlValue(running.figure, name, value)
    element.firstElementChild?.replaceChildren(element.ariaValueText)
    element.style.setProperty('--share', String(place() / last))
  }
}

/** The words that lead up to it say what it is. */
function wordsBefore(element: HTMLElement): string {
  const before = document.createRange()
  before.setStart(element.closest('p, li, blockquote') ?? element, 0)
  before.setEndBefore(element)
  return before.toString().trim().split(/\s+/).slice(-WORDS_IN_NAME).join(' ')
}
