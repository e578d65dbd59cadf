/** Focuses an element, even one that normally cannot take the focus. Returns false if the element is hidden. */
export function moveFocusTo(element: Element | null | undefined): boolean {
  if (!(element instanceof HTMLElement || element instanceof SVGElement)) return false
  if (!element.checkVisibility({ visibilityProperty: true })) return false
  if (element.tabIndex < 0 && !element.hasAttribute('tabindex')) {
    element.setAttribute('tabindex', '-1')
    element.addEventListener('blur', () => element.removeAttribute('tabindex'), { once: true })
  }
  element.focus()
  return true
}

/** Moves the focus to `<main>`. A link to `#main` would resolve against `<base>` and leave the current page. */
export const skipToContent = (): void => void moveFocusTo(document.querySelector('main'))
