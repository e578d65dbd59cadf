import type { Micros, NodeId } from '../../protocol.ts'

/** The steps of some transactions, one column for each, and the graph of the conflicts between them. */
export interface Schedule {
  readonly title: string
  readonly columns: readonly ScheduleColumn[]
  /** In the order in which they happened. Each has a row of its own. */
  readonly steps: readonly ScheduleStep[]
  readonly locks: readonly ScheduleLock[]
  readonly footnote?: string | undefined
  readonly graph: Digraph
}

export interface ScheduleColumn {
  readonly txn: string
  readonly heading: string
  readonly node: NodeId
  readonly isSelected: boolean
  /** The statements of a transaction that has not begun. */
  readonly program?: readonly string[] | undefined
}

export interface ScheduleStep {
  readonly txn: string
  readonly kind: 'done' | 'requested' | 'blocked' | 'wasBlocked' | 'commit' | 'abort' | 'restart'
  readonly text: string
  /** A second line, which is left out if there is no room. */
  readonly detail?: string | undefined
}

export interface ScheduleLock {
  readonly txn: string
  readonly key: string
  readonly isShared: boolean
  /** The indexes of the steps that acquire and release the lock. The first is negative if it is no longer listed. */
  readonly from: number
  readonly to: number | undefined
}

/** A small directed graph, such as a wait-for graph. */
export interface Digraph {
  readonly title: string
  readonly vertices: readonly DigraphVertex[]
  /** At most one for each ordered pair of vertices. */
  readonly edges: readonly DigraphEdge[]
  /** Puts the vertices on a line instead of a circle, and names its ends, such as `oldest` and `youngest`. */
  readonly order?: readonly [first: string, last: string] | undefined
  /** The conclusion from the graph, in short lines. */
  readonly verdict?: readonly string[] | undefined
  /** True if the graph shows the violation of a guarantee. */
  readonly isViolation?: boolean
  /** Short lines that explain the edges. */
  readonly legend?: readonly string[]
}

export interface DigraphVertex {
  readonly id: string
  readonly text: string
  readonly detail?: string | undefined
  readonly hasEnded?: boolean
  readonly node?: NodeId
}

export interface DigraphEdge {
  readonly from: string
  readonly to: string
  /** Short lines, the most important first. */
  readonly label: readonly string[]
  /** An algorithm's last action on the edge, such as `reported by S1`. It is emphasized. */
  readonly action?: string | undefined
  /** True if the edge no longer exists. */
  readonly isPast?: boolean
  /** True if an abort has removed the edge. */
  readonly isBroken?: boolean
  readonly isDashed?: boolean
  readonly isInCycle?: boolean
  readonly timesOutAt?: Micros | undefined
  /** The messages that travel along the edge. One that is held stays where it was at `heldAt`. */
  readonly probes?: readonly {
    readonly label: string
    readonly sentAt: Micros
    readonly arrivesAt: Micros
    readonly heldAt: Micros | undefined
  }[]
}
