/** Whether the event comes from a code editor or its search. The editor is in a shadow root, so `target` is its host. */
export const isFromCodeEditor = (event: Event): boolean =>
  event.composedPath().some((target) => target instanceof Element && target.matches('.cm-editor'))
