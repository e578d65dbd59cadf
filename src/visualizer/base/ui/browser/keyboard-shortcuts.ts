import { isFromCodeEditor } from './editor-event.ts'

/** Returns the action for a key while `focused` has the focus, or undefined if the page has none. */
type FindShortcut = (event: KeyboardEvent, focused: Element) => (() => void) | undefined

export const isTextField = (element: Element): boolean =>
  element.matches('textarea, input:not([type=radio], [type=checkbox], [type=range], [type=file])')

/** Whether the focused control itself handles a navigation key: Space, an arrow, Home, End, PageUp or PageDown. */
export function focusedControlHandlesKey(focused: Element, key: string): boolean {
  if (focused.matches('button, a, summary, [type=checkbox]') && key === ' ') return true
  // Presentation remotes send PageUp and PageDown, which these controls do not use.
  if (key.startsWith('Page') && focused.matches('[type=radio], [type=number], [role=tab]')) return false
  // The menu of a node holds playback, so the keys that resume it must get through.
  if (focused.closest('.context-menu [role=menu]')) return key !== ' ' && !key.startsWith('Page')
  if (focused.matches('input:not([type=checkbox]), select, textarea')) return true
  if (focused.closest('[role=menu], [role=tablist]')) return true
  const scrolls = key.startsWith('Page') || key === 'Home' || key === 'End'
  return scrolls && getComputedStyle(focused).overflowY === 'auto'
}

let isPointerInput = false
/** True from a click or tap until the user moves the focus with Tab. */
let isPointerFocus = false
let clicked: Element | null = null

/** Returns true if the user's last input was a click or tap. */
export const wasPointerUsed = (): boolean => isPointerInput

function trackPointer({ type }: Event): void {
  isPointerFocus ||= type === 'pointerdown'
  if (type === 'pointerdown') isPointerInput = true
  else if (isPointerInput) clicked = document.activeElement
}

function trackKey({ key, altKey, metaKey }: KeyboardEvent): void {
  isPointerInput = false
  if (key !== 'Tab' || altKey || metaKey) return
  clicked = null
  isPointerFocus = false
}

/** Returns the focused control if a click or tap focused it. Ignores text fields, menus and modal dialogs. */
function getClickedControl(): HTMLElement | undefined {
  if (clicked !== document.activeElement || clicked === document.body) return undefined
  if (!(clicked instanceof HTMLElement) || isTextField(clicked)) return undefined
  return clicked.closest('[role=menu], :modal') ? undefined : clicked
}

/** Like `getClickedControl`, but also returns a part of a figure, and a control that got the focus back from a menu. */
export function getPointerFocus(): HTMLOrSVGElement | undefined {
  const focused = document.querySelector<HTMLElement | SVGElement>(':focus')
  if (!isPointerFocus || !focused || isTextField(focused)) return undefined
  return focused.closest('[role=menu], :modal') ? undefined : focused
}

/**
 * Runs keyboard shortcuts, and returns a function that stops listening. A control that the user reached by keyboard
 * gets each key first. A control that was only clicked does not: the shortcut runs, and the control loses the focus.
 */
export function listenForShortcuts(
  find: FindShortcut,
  getControl: () => HTMLOrSVGElement | undefined = getClickedControl,
): () => void {
  // These listeners are shared by all callers; adding one again has no effect. `click` and `change` are needed because
  // a label focuses its input on `click`, and an open <select> sends no event before `change`.
  for (const type of ['pointerdown', 'pointerup', 'click', 'change'])
    document.addEventListener(type, trackPointer, true)
  document.addEventListener('keydown', trackKey, true)

  const onKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.altKey || isFromCodeEditor(event)) return
    const control = getControl()
    // Escape first closes whatever is open.
    const isCapturing = event.eventPhase === Event.CAPTURING_PHASE
    if (isCapturing && (!control || event.key === 'Escape')) return
    const action = find(event, control ? document.body : (document.activeElement ?? document.body))
    if (!action) return
    event.preventDefault()
    if (isCapturing) event.stopPropagation()
    control?.blur()
    action()
  }
  const controller = new AbortController()
  for (const capture of [true, false])
    document.addEventListener('keydown', onKey, { capture, signal: controller.signal })
  return () => controller.abort()
}
