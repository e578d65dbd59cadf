/** Whether the event comes from a contenteditable editor, even inside a shadow root (where `target` is the host). */
export function isFromContentEditable(event: Event): boolean {
  const [target] = event.composedPath()
  return target instanceof HTMLElement && target.isContentEditable
}
