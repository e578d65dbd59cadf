import type { AnyStateNode, AnyTransitionDefinition } from 'xstate'

// Helpers that traverse an XState machine definition, starting from `machine.root`.

export type XStateNodeDef = AnyStateNode
export type XStateTransitionDef = AnyTransitionDefinition

function getAncestors(state: XStateNodeDef): XStateNodeDef[] {
  const chain: XStateNodeDef[] = []
  for (let node: XStateNodeDef | undefined = state; node; node = node.parent) chain.push(node)
  return chain
}

export const getDescendantStates = (state: XStateNodeDef): XStateNodeDef[] =>
  Object.values(state.states).flatMap((child) => [child, ...getDescendantStates(child)])

/** Returns the descendants that are entered by default when `state` is entered, outermost first. */
export function getInitialDescendants(state: XStateNodeDef): XStateNodeDef[] {
  if (state.type !== 'compound') return []
  const child = state.initial.target[0]
  return child ? [child, ...getInitialDescendants(child)] : []
}

/** Returns a leaf state's transitions for an event type, in priority order. Without `type`, the eventless ones. */
export const getCandidateTransitions = (leaf: XStateNodeDef, type?: string): XStateTransitionDef[] =>
  getAncestors(leaf).flatMap(({ always = [], transitions }) =>
    type === undefined ? always : [...(transitions.get(type) ?? []), ...(transitions.get('*') ?? [])],
  )

/**
 * Computes SCXML's exit and entry sets (https://www.w3.org/TR/scxml/#AlgorithmforSCXMLInterpretation) as XState does,
 * for machines without parallel states. Also returns the resulting leaf state, `to`.
 */
export function getExitsAndEntries(
  leaf: XStateNodeDef,
  { source, target: targets, reenter }: XStateTransitionDef,
): { exited: readonly XStateNodeDef[]; entered: readonly XStateNodeDef[]; to: XStateNodeDef } {
  const target = targets?.[0]
  if (!target) return { exited: [], entered: [], to: leaf }
  const domain = getTransitionDomain(source, target, reenter)
  const isInside = (node: XStateNodeDef) => node !== domain && (!domain || getAncestors(node).includes(domain))
  const initialStates = getInitialDescendants(target)
  return {
    exited: getAncestors(leaf).filter(isInside),
    entered: [...getAncestors(target).filter(isInside).toReversed(), ...initialStates],
    to: initialStates.at(-1) ?? target,
  }
}

/** Returns the innermost state that a transition neither exits nor enters, or undefined if it exits the root. */
function getTransitionDomain(source: XStateNodeDef, target: XStateNodeDef, reenter: boolean) {
  if (!reenter && getAncestors(target).includes(source)) return source
  const enclosing = new Set(getAncestors(source).slice(1))
  const common = getAncestors(target)
    .slice(1)
    .find((node) => enclosing.has(node))
  return common ?? (reenter ? undefined : getAncestors(source).at(-1))
}
