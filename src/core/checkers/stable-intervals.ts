import { msToMicros, type Micros, type NodeId } from '../engine/protocol.ts'
import { getInterventionTraits, type Intervention } from '../engine/interventions.ts'
import type { Plan } from '../engine/plan.ts'
import { after, NO_FAULTS, groupsIn, withFault } from './active-faults.ts'
import { atMs } from './strings.ts'

/**
 * Nobody can promise that something happens while faults go on (Fischer, Lynch and Paterson 1985), only that it does once they have left the
 * servers alone for a while (Dwork, Lynch and Stockmeyer 1988). These are those whiles.
 */
export interface StableInterval {
  readonly from: Micros
  /** Infinity: to the end. */
  readonly to: Micros
  /** The running servers, by who reaches whom: see `groupsIn`. */
  readonly groups: readonly (readonly NodeId[])[]
}

/** When the checks of what happens "in the end" may ask for it. */
export interface StableIntervals {
  readonly servers: readonly NodeId[]
  readonly stretches: readonly StableInterval[]
  /** What the servers may take, from the beginning of a stretch. */
  readonly patience: Micros
}

/**
 * Requests of clients end no stretch, nor does a single message that is lost, late or copied. `regroups`: an operator's order may change
 * who belongs to the cluster.
 */
export function getStableIntervals(
  { script, nodes }: Pick<Plan, 'script' | 'nodes'>,
  patience: Micros,
  { regroups = false } = {},
): StableIntervals {
  const servers = nodes.flatMap(({ id, client }) => (client ? [] : [id]))
  let weather = NO_FAULTS
  const turns = [{ from: 0, groups: groupsIn(weather, servers) }]
  for (const line of script.filter(endsStretch)) {
    weather = regroups && line.do === 'op' ? withFault(weather, line) : after(line, weather)
    turns.push({ from: msToMicros(line.atMs), groups: groupsIn(weather, servers) })
  }
  const stretches = turns.map((turn, i) => ({ ...turn, to: turns[i + 1]?.from ?? Infinity }))
  return { servers, patience, stretches: stretches.filter(({ from, to }) => from < to) }
}

const endsStretch = (line: Intervention): boolean =>
  line.do === 'op'
    ? line.node !== undefined
    : line.do === 'tamper' || getInterventionTraits(line.do).target !== 'message'

/** Those in which all servers run and reach each other. */
export const wholeIn = ({ stretches, servers }: StableIntervals): readonly StableInterval[] =>
  stretches.filter(({ groups }) => groups.some(({ length }) => length === servers.length))

export const majorityIn = ({ groups }: StableInterval, { servers }: StableIntervals): readonly NodeId[] | undefined =>
  groups.find(({ length }) => length > servers.length / 2)

export const isWithin = ({ from, to }: StableInterval, start: Micros, end: Micros): boolean => from <= start && end < to

/** Why nothing was owed up to `at`; undefined if one of these stretches had lasted for `length` by then. */
export const unlessCalm = (stretches: readonly StableInterval[], length: Micros, at: Micros): string | undefined =>
  stretches.some(({ from, to }) => Math.min(to, at) - from >= length)
    ? undefined
    : `The servers have not been left alone for ${atMs(length)} on end.`
