import { isInEditor } from './is-in-editor.ts'

/** Returns the action for a key while `focused` has the focus, or undefined if the page has none. */
type FindShortcut = (event: KeyboardEvent, focused: Element) => (() => void) | undefined

/** Whether the element is a field for text or a number. */
export const takesText = (element: Element): boolean =>
  element.matches('textarea, input:not([type=radio], [type=checkbox], [type=range], [type=file])')

/** Whether a control that has the keyboard focus uses this navigation key (Space, an arrow, Home, End, PageUp or PageDown). */
export function needsKey(focused: Element, key: string): boolean {
  if (focused.matches('button, a, summary, [type=checkbox]') && key === ' ') return true
  // Presentation remotes send PageUp and PageDown, which these controls do not use.
  if (key.startsWith('Page') && focused.matches('[type=radio], [type=number], [role=tab]')) return false
  if (focused.matches('input:not([type=checkbox]), select, textarea')) return true
  if (focused.closest('[role=menu], [role=tablist]')) return true
  const scrolls = key.startsWith('Page') || key === 'Home' || key === 'End'
  return scrolls && getComputedStyle(focused).overflowY === 'auto'
}

let isPointerInput = false
let clicked: Element | null = null

function notePointer({ type }: Event): void {
  if (type === 'pointerdown') isPointerInput = true
  else if (isPointerInput) clicked = document.activeElement
}

function noteKey({ key, altKey, metaKey }: KeyboardEvent): void {
  isPointerInput = false
  if (key === 'Tab' && !altKey && !metaKey) clicked = null
}

/** The control that has the focus only because it was clicked or tapped. Text fields, menus and modal dialogs do not count. */
function clickedControl(): HTMLElement | undefined {
  if (clicked !== document.activeElement || clicked === document.body) return undefined
  if (!(clicked instanceof HTMLElement) || takesText(clicked)) return undefined
  return clicked.closest('[role=menu], :modal') ? undefined : clicked
}

/**
 * Runs keyboard shortcuts, and returns a function that stops listening. A control that was reached by keyboard handles a key first. A
 * control that was clicked loses the focus when a shortcut is pressed, and `find` is called as if nothing had the focus.
 */
export function listenForShortcuts(find: FindShortcut): () => void {
  // Shared by all callers: adding the same listener again has no effect. A label focuses its input on `click`, and an open <select>
  // sends no event before `change`.
  for (const type of ['pointerdown', 'pointerup', 'click', 'change']) document.addEventListener(type, notePointer, true)
  document.addEventListener('keydown', noteKey, true)

  const onKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.altKey || isInEditor(event)) return
    const control = clickedControl()
    // Escape first closes whatever is open.
    const isEarly = event.eventPhase === Event.CAPTURING_PHASE
    if (isEarly && (!control || event.key === 'Escape')) return
    const action = find(event, control ? document.body : (document.activeElement ?? document.body))
    if (!action) return
    event.preventDefault()
    if (isEarly) event.stopPropagation()
    control?.blur()
    action()
  }
  const listening = new AbortController()
  for (const capture of [true, false])
    document.addEventListener('keydown', onKey, { capture, signal: listening.signal })
  return () => listening.abort()
}
