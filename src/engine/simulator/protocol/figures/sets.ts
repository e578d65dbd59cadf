import type { WorldSnapshot } from '../../world.ts'

/** Labeled outlines around sets of nodes, such as quorums or the replicas of a shard. */
export interface SetsFigureData {
  /** Tells how many members of a set have crashed, and whether a partition splits it. */
  readonly world: Pick<WorldSnapshot, 'nodes' | 'sides'>
  readonly sets: readonly OutlinedSet[]
  /** The idea in one sentence, and what it means for this moment. */
  readonly summary: readonly [idea?: string, now?: string]
  /** Where the servers go, unless the scenario places them. A row is below the clients. */
  readonly arrangement?: 'row' | 'circle'
  /** The members to emphasize, such as those that two sets share. */
  readonly marked?: readonly string[]
  /** The lines below each node, about what it stores. They replace the graph's cells. */
  readonly notes?: ReadonlyMap<string, readonly MemberNote[]>
  /** If given, they replace the graph's quiet links. */
  readonly links?: readonly SetLink[]
  /** Members that are not nodes, such as the machines that one node simulates, row by row. */
  readonly grid?: readonly (readonly GridMember[])[]
}

export interface OutlinedSet {
  /** Tells the sets apart. It stays the same while the set's members change. */
  readonly series: number
  readonly name: string
  readonly members: readonly string[]
  readonly details?: readonly string[]
  readonly queue?: SetQueue
}

/** The calls that a set has to execute, in order. */
export interface SetQueue {
  readonly running: readonly string[]
  readonly waiting: readonly string[]
}

export interface MemberNote {
  readonly text: string
  /** False for data that is outdated or not final yet. */
  readonly isCurrent: boolean
}

/** A lasting relation between two nodes, such as a vote. */
export interface SetLink {
  readonly from: string
  readonly to: string
  /** The series of the set that it belongs to, if any. */
  readonly series?: number
  readonly isArrow?: boolean
  readonly label?: string
}

export interface GridMember {
  readonly id: string
  readonly isDown: boolean
}
