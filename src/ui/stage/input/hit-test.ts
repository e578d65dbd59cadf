import type { StageTarget } from '../../state/stage-target.ts'

/** Maps SVG elements to the targets they represent. Pooled elements are remapped when they are reused. */
const targets = new WeakMap<Element, StageTarget>()

export function setElementTarget(element: Element, target: StageTarget): void {
  targets.set(element, target)
}

export function findClosestTarget(
  target: EventTarget | null,
): { readonly element: SVGElement; readonly target: StageTarget } | undefined {
  for (let element = target instanceof Element ? target : null; element; element = element.parentElement) {
    const found = targets.get(element)
    if (found) return { element: element as SVGElement, target: found }
  }
  return undefined
}

export const getElementTarget = (element: Element): StageTarget | undefined => targets.get(element)
