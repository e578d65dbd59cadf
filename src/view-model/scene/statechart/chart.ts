import type { Role } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import { getInitialStates, getDescendantStates } from '../../../core/engine/statechart/traversal.ts'
import type { TransitionDef, StateNodeDef } from '../../../core/engine/statechart/traversal.ts'
import { timerText } from '../display-names.ts'
import { strings } from './texts.ts'

/** A machine's definition as people read it: its states, and what leads from one to another. */
export interface Chart {
  /** Without the machine itself; what encloses a state stands before it. */
  readonly states: readonly ChartState[]
  readonly transitions: readonly ChartTransition[]
  /** For the machine itself and each state with states inside: where it begins. */
  readonly initials: readonly { readonly parent: string | null; readonly target: string }[]
}

export interface ChartState {
  readonly id: string
  /** `dry run`. */
  readonly name: string
  readonly parent: string | null
  readonly inside: readonly string[]
}

export interface Way {
  /** Its place in the chart. */
  readonly id: number
  /** null: the machine itself, so it is taken from any state. */
  readonly from: string | null
  /** null: the machine stays where it is. */
  readonly to: string | null
  /** null: it is taken as soon as its guard holds. */
  readonly event: string | null
  readonly guard: string | null
  /** It comes after others for the same event, which are tried first. */
  readonly otherwise: boolean
}

export interface ChartTransition extends Way {
  readonly edge: TransitionDef
}

/** As much of a chart as its picture needs. Whatever leads from one thing to another can be drawn so. */
export interface Drawable extends Pick<Chart, 'states' | 'initials'> {
  readonly transitions: readonly Way[]
}

export const chartOf = memoizeWeak(({ root }: Role['machine']): Chart => {
  const all = getDescendantStates(root)
  const idOf = (state: StateNodeDef | undefined) => (!state || state === root ? null : state.id)
  const transitions = [root, ...all].flatMap((state) =>
    groupsOf(state).flatMap(([event, edges]) =>
      edges.map((edge, place) => ({
        from: idOf(state),
        to: edge.target?.[0] ? edge.target[0].id : null,
        event: event === null ? null : timerText(event),
        guard: edge.guard === undefined ? null : timerText(edge.guard as string),
        otherwise: place > 0,
        edge,
      })),
    ),
  )
  return {
    states: all.map((state) => ({
      id: state.id,
      name: nameOf(state),
      parent: idOf(state.parent),
      inside: Object.values(state.states).map(({ id }) => id),
    })),
    transitions: transitions.map((transition, id) => ({ id, ...transition })),
    initials: [root, ...all].flatMap((state) => {
      const [target] = getInitialStates(state)
      return target ? [{ parent: idOf(state), target: target.id }] : []
    }),
  }
})

const nameOf = (state: StateNodeDef): string => timerText(state.path.at(-1) ?? state.id)

/** A state's own transitions by event; null for those that wait for none. */
const groupsOf = (state: StateNodeDef): readonly (readonly [string | null, readonly TransitionDef[]])[] => [
  ...(state.always ? [[null, state.always] as const] : []),
  ...state.transitions,
]

/** The states that a leaf is in: itself first, then what encloses it. */
export const enclosing = (chart: Pick<Chart, 'states'>, leaf: string): readonly string[] => {
  const state = chart.states.find(({ id }) => id === leaf)
  if (!state) return []
  return [state.id, ...(state.parent === null ? [] : enclosing(chart, state.parent))]
}

/** `vote [votes for me]`, `[has majority]`, `heartbeat, otherwise`. */
export function conditionText({ event, guard, otherwise }: ChartTransition): string {
  const what = event ?? ''
  if (guard !== null) return `${what} [${guard}]`.trim()
  if (what === '') return strings.atOnce()
  return otherwise ? strings.otherwise({ event: what }) : what
}

/** Is this transition of the chart the one the definition means? Edges are shared by all who read one machine. */
export const transitionOf = (chart: Chart, edge: TransitionDef): ChartTransition | undefined =>
  chart.transitions.find((transition) => transition.edge === edge)
