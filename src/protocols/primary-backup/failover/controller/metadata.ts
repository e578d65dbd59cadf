import type { Micros, NodeId } from '#kit'

/** The controller's record of the cluster. Every change increases `version`. */
export interface Metadata {
  readonly version: number
  readonly epoch: number
  readonly primary: NodeId | null
  /** Never empty: its last member stays, even if it is fenced. */
  readonly isr: readonly NodeId[]
  /** The brokers whose session has expired. */
  readonly fenced: readonly NodeId[]
  /** The start time of each broker's registered process. It tells a restarted broker from the one that crashed. */
  readonly incarnations: Readonly<Record<NodeId, Micros>>
}

export const getInitialMetadata = (brokers: readonly NodeId[]): Metadata => ({
  version: 0,
  epoch: 1,
  primary: brokers[0] ?? null,
  isr: brokers,
  fenced: [],
  incarnations: Object.fromEntries(brokers.map((id) => [id, 0])),
})
