import type { CachedSvgElement } from './cached-svg-element.ts'
import { strings } from './strings.ts'

type ElementKind = 'server' | 'client' | 'link' | 'message' | 'waitingMessage' | 'region'

/** Returns the accessible name of a stage element, including what pressing it does. Essay figures have no menus. */
export function getStageElementAriaLabel({ node }: CachedSvgElement, kind: ElementKind, name: string): string {
  const figure = node.closest('svg')?.dataset['figure']
  if (kind === 'waitingMessage') return figure === undefined ? strings.nodeOrLink({ name }) : name
  if (figure === undefined) {
    if (kind === 'region') return strings.region({ name })
    return kind === 'message' ? strings.message({ message: name }) : strings.nodeOrLink({ name })
  }
  if (figure === 'static' || kind === 'client') return name
  if (kind === 'server') return strings.figureServer({ name })
  return kind === 'message' ? strings.figureMessage({ name }) : strings.figureLink({ name })
}
