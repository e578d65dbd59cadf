import type { FigureCaption } from '../../../view-model/essay/figure.ts'

/** What changes sooner is not read out. */
const SETTLES_MS = 700

/** Reads out what a figure says, for those who listen: after each touch, and then whenever it is another sentence. Counts alone are no news. */
export function voiceIn(parent: HTMLElement, signal: AbortSignal) {
  const output = Object.assign(document.createElement('output'), { className: 'sr-only' })
  parent.append(output)
  signal.addEventListener('abort', () => output.remove())
  let heard: string | undefined
  let latest = ''
  let timer: ReturnType<typeof setTimeout> | undefined
  return ({ lead, rest }: FigureCaption, isTouch: boolean): void => {
    latest = lead + rest
    const shape = latest.replaceAll(/[\d,.]+/g, '')
    if (shape === heard && !isTouch) return
    heard = shape
    clearTimeout(timer)
    timer = setTimeout(() => output.replaceChildren(latest), SETTLES_MS)
  }
}
