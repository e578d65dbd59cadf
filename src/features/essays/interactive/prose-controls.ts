import type { InlineFigureControl } from './EssayFigureView.ts'
import { attachNumberSlider } from './number-slider.ts'

const TAP_HIGHLIGHT_MS = 1800

/** Makes words in an essay control a figure. If they display a value, returns a function that refreshes it. */
export function attachInlineFigureControl(control: InlineFigureControl): (() => void) | undefined {
  const { element, view } = control
  const { controller } = view
  const { act, choice, option = '', number = '', node } = element.dataset
  const numberControl = controller.figure.numbers[number]
  if (numberControl) return attachNumberSlider(control, number, numberControl)
  if (node !== undefined) attachNodeHighlight(control, node)
  if (act !== undefined) makeButton(control, () => void controller.runAction(act).catch(view.showError))
  if (choice === undefined) return undefined
  makeButton(control, () => controller.set(choice, option))
  return () => {
    element.ariaPressed = String(controller.setting[choice] === option)
  }
}

/** Gives a span the button role. A real `<button>` would not wrap across lines. */
function makeButton({ element, onInteract, signal }: InlineFigureControl, onPress: () => void): void {
  element.role = 'button'
  element.tabIndex = 0
  const press = (event: Event) => {
    if (event instanceof KeyboardEvent && event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    onPress()
    onInteract()
  }
  element.addEventListener('click', press, { signal })
  element.addEventListener('keydown', press, { signal })
}

function attachNodeHighlight({ element, view, signal }: InlineFigureControl, node: string): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const enter = () => {
    clearTimeout(timer)
    view.stage?.pointAt(node)
  }
  const leave = ({ pointerType }: PointerEvent) => {
    if (pointerType === 'mouse') view.stage?.pointAt(undefined)
    else timer = setTimeout(() => view.stage?.pointAt(undefined), TAP_HIGHLIGHT_MS)
  }
  element.addEventListener('pointerenter', enter, { signal })
  element.addEventListener('pointerleave', leave, { signal })
}
