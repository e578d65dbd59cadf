import type { StageClickTarget } from '../../state/stage-target.ts'

/** Maps SVG elements to the targets they represent. Pooled elements are remapped when they are reused. */
const targets = new WeakMap<Element, StageClickTarget>()

export function setElementStageTarget(element: Element, target: StageClickTarget): void {
  targets.set(element, target)
}

export function findClosestStageTarget(
  target: EventTarget | null,
): { readonly element: SVGElement; readonly target: StageClickTarget } | undefined {
  for (let element = target instanceof Element ? target : null; element; element = element.parentElement) {
    const found = targets.get(element)
    if (found) return { element: element as SVGElement, target: found }
  }
  return undefined
}

export const getElementStageTarget = (element: Element): StageClickTarget | undefined => targets.get(element)
