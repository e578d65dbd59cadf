import type { CachedSvgElement } from './svg/cached-element.ts'
import { withShownText } from '#ui/browser/accessible-name.ts'

type ElementKind = 'server' | 'client' | 'link' | 'message' | 'waitingMessage' | 'region'

/** Returns the accessible name of a stage element, including what pressing it does. Essay figures have no menus. */
export function getAriaLabel({ node }: CachedSvgElement, kind: ElementKind, name: string): string {
  const figure = node.closest('svg')?.dataset['figure']
  if (kind === 'waitingMessage') return figure === undefined ? `${name}; open menu` : name
  if (figure === undefined) {
    if (kind === 'region') return `Region ${name}; open menu`
    return kind === 'message' ? `${name}; drop the message or open its menu` : `${name}; open menu`
  }
  if (figure === 'static' || kind === 'client') return name
  if (kind === 'server') return `${name}; kill or restart`
  return kind === 'message' ? `${name}; drop` : `${name}; cut or heal`
}

/** Completes an element's accessible name with its visible text, which depends on the room. Call it after drawing. */
export function addShownTextToLabel(element: SVGElement): void {
  const lines = [...element.querySelectorAll('text:not([visibility="hidden"])')]
  // Without a space, adjacent lines count as one word.
  for (const line of lines.slice(1)) if (line.previousSibling?.nodeName !== '#text') line.before(' ')

  const label = element.getAttribute('aria-label') ?? ''
  const texts = lines.map((line) => line.textContent)
  const completed = withShownText(label, texts)
  if (completed !== label) element.setAttribute('aria-label', completed)
}
