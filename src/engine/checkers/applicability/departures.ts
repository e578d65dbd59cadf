import type { RunPlan } from '#engine/simulator/plan.ts'
import type { Config, Micros, NodeId, Protocol } from '#engine/simulator/protocol.ts'
import type { SystemAssumptions } from '#engine/simulator/protocol/system-model.ts'

/** The part of a run that is judged: the events up to the time `at` and, if it is known, the engine `step`. */
export interface Horizon {
  readonly at: Micros
  readonly step: number
}

/** An event that the system model does not allow. */
export interface Departure extends Horizon {
  /** An explanation names only the first departure of each kind. */
  readonly kind: string
  /** A clause that says who did what, and when: `n1 crashed at 35 ms`. */
  readonly text: string
  /** Set if the model allows the event, but a guarantee can need this further assumption. */
  readonly breaks?: 'durability' | 'progress' | 'settings' | 'start' | undefined
  /** For a lost disk, the time since which its node had been down. */
  readonly downSince?: Micros | undefined
  /** Returns true if a later event has made it legal, as a crash does with the loss of the last messages. */
  readonly isExcused?: (until: Micros) => boolean
}

interface Outage {
  readonly at: Micros
  endsAt: Micros
  /** The last step in which the node handled an event. */
  readonly lastStep: number
}

/** The facts of a run up to the event that is being judged. */
export interface RunFacts {
  readonly protocol: Protocol
  readonly plan: Pick<RunPlan, 'script' | 'nodes'>
  /** The initial servers, to which the model's bounds apply. */
  readonly servers: ReadonlySet<NodeId>
  config: Config
  model: SystemAssumptions
  readonly outages: Map<NodeId, Outage[]>
  readonly byzantineSince: Map<NodeId, Micros>
  readonly departures: Departure[]
}

export const tolerates = ({ tolerates: kinds }: SystemAssumptions, kind: (typeof kinds)[number]): boolean =>
  kinds.includes(kind)

export const isDown = ({ outages }: RunFacts, node: NodeId): boolean => outages.get(node)?.at(-1)?.endsAt === Infinity

/** A model with Byzantine faults assumes nothing about a node that is Byzantine or has crashed for good. */
export const isTraitor = ({ model, byzantineSince, outages }: RunFacts, node: NodeId, until: Micros): boolean =>
  tolerates(model, 'byzantine') &&
  ((byzantineSince.get(node) ?? Infinity) <= until ||
    (outages.get(node) ?? []).some(({ at, endsAt }) => at <= until && until < endsAt))
