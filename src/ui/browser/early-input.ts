/** The input that a prerendered page has recorded while scripts load. See `scripts/build/html/inline-script.js`. */
export interface EarlyInput {
  /** Pointer events on the picture of the stage. */
  readonly gestures: MouseEvent[]
  /** The pressed keys and the clicked buttons, in order. */
  readonly commands: (KeyboardEvent | Element)[]
  readonly isPressed: boolean
  /** Aborted when the prerendered page is removed. */
  readonly controller: AbortController
  onRecorded?: () => void
}

export const getEarlyInput = (): EarlyInput | undefined => (window as { early?: EarlyInput }).early

export const isBehindPrerenderedPage = (element: Element): boolean =>
  document.getElementById('prerender')?.contains(element) === false

export function removePrerenderedPage(): void {
  getEarlyInput()?.controller.abort()
  document.getElementById('prerender')?.remove()
}

/** Removes the prerendered page, and passes its focus and its recorded keys and clicks to the app. */
export function replacePrerenderedPage(): void {
  const prerender = document.getElementById('prerender')
  const input = getEarlyInput()
  if (!prerender || !input) return
  // Wait for a drag to end: a touch stays bound to the element on which it started.
  if (input.isPressed) return void requestAnimationFrame(replacePrerenderedPage)
  const replays = input.commands.map((command) =>
    command instanceof KeyboardEvent
      ? () => replayKey(command)
      : createCounterpartAction(command, prerender, (button) => button.click()),
  )
  const { activeElement } = document
  const restoreFocus = activeElement && createCounterpartAction(activeElement, prerender, (stop) => stop.focus())
  removePrerenderedPage()
  restoreFocus?.()
  for (const replay of replays) replay()
}

function replayKey(event: KeyboardEvent): void {
  const target = document.activeElement ?? document.body
  const isUnhandled = target.dispatchEvent(new KeyboardEvent(event.type, event))
  if (!isUnhandled || !(target instanceof HTMLInputElement)) return
  // A synthetic key event does not edit a field.
  if (event.key === 'Backspace') document.execCommand('delete')
  else if (event.key.length === 1) document.execCommand('insertText', false, event.key)
}

/** Returns a function that applies `action` to the app's control with the same label as a control of the prerendered page. */
function createCounterpartAction(control: Element, prerender: Element, action: (control: HTMLElement) => void) {
  const getLabel = (element: Element) => element.getAttribute('aria-label') ?? element.textContent
  const label = getLabel(control)
  const findAll = (parent: Element) =>
    [...parent.querySelectorAll<HTMLElement>('button, a, [tabindex="0"]')].filter(
      (other) => getLabel(other) === label && other.checkVisibility(),
    )
  const index = findAll(prerender).findIndex((other) => other === control)
  return () => {
    const counterpart = index < 0 ? undefined : findAll(document.body)[index]
    if (counterpart) action(counterpart)
  }
}
