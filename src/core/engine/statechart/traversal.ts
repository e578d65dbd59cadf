import type { AnyStateNode, AnyTransitionDefinition } from 'xstate'

// Helpers that traverse an XState machine definition, starting from `machine.root`.

export type StateNodeDef = AnyStateNode
export type TransitionDef = AnyTransitionDefinition

/** Returns the state followed by its ancestors, ending with the root. */
function getAncestors(state: StateNodeDef): StateNodeDef[] {
  const chain: StateNodeDef[] = []
  for (let node: StateNodeDef | undefined = state; node; node = node.parent) chain.push(node)
  return chain
}

export const getDescendantStates = (state: StateNodeDef): StateNodeDef[] =>
  Object.values(state.states).flatMap((child) => [child, ...getDescendantStates(child)])

/** Returns the descendants that are entered by default when `state` is entered, outermost first. */
export function getInitialStates(state: StateNodeDef): StateNodeDef[] {
  if (state.type !== 'compound') return []
  const child = state.initial.target[0]
  return child ? [child, ...getInitialStates(child)] : []
}

/** Returns a leaf state's transitions for an event type, in priority order. Without `type`, the eventless ones. */
export const getCandidateTransitions = (leaf: StateNodeDef, type?: string): TransitionDef[] =>
  getAncestors(leaf).flatMap(({ always = [], transitions }) =>
    type === undefined ? always : [...(transitions.get(type) ?? []), ...(transitions.get('*') ?? [])],
  )

/** The states that a transition exits and enters, in order, and the resulting leaf state. */
export interface TransitionPath {
  readonly exited: readonly StateNodeDef[]
  readonly entered: readonly StateNodeDef[]
  readonly to: StateNodeDef
}

/**
 * Computes SCXML's exit and entry sets (https://www.w3.org/TR/scxml/#AlgorithmforSCXMLInterpretation) as XState does,
 * for machines without parallel states.
 */
export function getTransitionPath(
  leaf: StateNodeDef,
  { source, target: targets, reenter }: TransitionDef,
): TransitionPath {
  const target = targets?.[0]
  if (!target) return { exited: [], entered: [], to: leaf }
  const domain = getTransitionDomain(source, target, reenter)
  const isInside = (node: StateNodeDef) => node !== domain && (!domain || getAncestors(node).includes(domain))
  const initialStates = getInitialStates(target)
  return {
    exited: getAncestors(leaf).filter(isInside),
    entered: [...getAncestors(target).filter(isInside).toReversed(), ...initialStates],
    to: initialStates.at(-1) ?? target,
  }
}

/** Returns the innermost state that a transition neither exits nor enters, or undefined if it exits the root. */
function getTransitionDomain(source: StateNodeDef, target: StateNodeDef, reenter: boolean): StateNodeDef | undefined {
  if (!reenter && getAncestors(target).includes(source)) return source
  const enclosing = new Set(getAncestors(source).slice(1))
  const common = getAncestors(target)
    .slice(1)
    .find((node) => enclosing.has(node))
  return common ?? (reenter ? undefined : getAncestors(source).at(-1))
}
