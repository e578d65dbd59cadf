import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { MessageLossReason } from '#engine/simulator/trace.ts'

/**
 * The marks by which every figure shows the caption's result. A figure draws these, and chooses no subject of its own.
 * It has only marks that are true at the playhead, and that answer no open question. See `docs/results.md`.
 */
export interface Highlight {
  /** The marks of the result, most important first, or those of the chosen step of Why? */
  readonly marks: readonly Mark[]
  /** The marks of earlier harm. They are drawn quietly, and dim nothing. */
  readonly earlier: readonly Mark[]
}

export const NO_HIGHLIGHT: Highlight = { marks: [], earlier: [] }

export type Mark = LabelMark | LossMark | MessageMark | ConflictMark

/** The time in which a mark is true of the run. Without `until`, it stays true. */
interface Period {
  readonly since: Micros
  readonly until?: Micros | undefined
}

/**
 * - `wrong`: one half of a violation.
 * - `waiting`: a node that is blocked.
 * - `leader`: the new leader.
 * - `notice`: any other subject, such as a rejected request, or the node of a step.
 */
export type LabelLook = 'wrong' | 'waiting' | 'leader' | 'notice'

/** The theme's color for each look. */
export const LOOK_COLORS = { wrong: 'lost', waiting: 'warning', leader: 'accent', notice: 'ink' } as const

/** A few words at a node. A highlight has at most one label for each node. */
export interface LabelMark extends Period {
  readonly is: 'label'
  readonly look: LabelLook
  readonly node: NodeId
  /** The node's value, role or wait, in about 20 characters: `committed T2`, `waits for REPLY`. */
  readonly text: string
  /** A second line, which a small figure may leave out: `term 2`, `has 2 of 3`. */
  readonly detail?: string | undefined
  /** The trace id of the node's event that shows it. */
  readonly event?: number | undefined
  /** The transactions, keys, tasks or blocks that it is about, for a figure that draws those in place of nodes. */
  readonly items?: readonly string[] | undefined
}

/** An acknowledged write that no running server has. */
export interface LossMark extends Period {
  readonly is: 'loss'
  /** An unavailable write is still on a crashed server, so it is not struck out. */
  readonly status: 'lost' | 'unavailable'
  /** The id of the request. */
  readonly write: string
  /** `x = 1` */
  readonly text: string
  readonly client: NodeId
  /** The trace id of the client's OK. */
  readonly response: number | undefined
  /** The server that had the last copy, if any server stored the write. */
  readonly server: NodeId | undefined
  /** The trace id of the event that removed that copy. */
  readonly event: number | undefined
}

/** The message that a node waits for, or the message of a step. */
export interface MessageMark extends Period {
  readonly is: 'message'
  readonly from: NodeId
  readonly to: NodeId
  /** The name of its type: `COMMIT`. */
  readonly text: string
  /** `unsent`: its sender has not sent it. `waiting`: it is held. `sent`: nothing has stopped it. */
  readonly fate: MessageLossReason | 'unsent' | 'waiting' | 'sent'
  /** The reason for its fate, if the figure no longer shows it: `S1 was down`. */
  readonly reason?: string | undefined
  /** The trace id of its `send` event. */
  readonly send?: number | undefined
}

/** Two nodes that contradict each other, or a cycle in which each node waits for the next. */
export interface ConflictMark extends Period {
  readonly is: 'conflict'
  readonly nodes: readonly NodeId[]
  readonly isCycle: boolean
}

export const isTrueAt = ({ since, until = Infinity }: Mark, at: Micros): boolean => since <= at && at < until

export function getMarkedNodes(mark: Mark): readonly NodeId[] {
  switch (mark.is) {
    case 'label':
      return [mark.node]
    case 'loss':
      return mark.server === undefined ? [mark.client] : [mark.client, mark.server]
    case 'message':
      return [mark.from, mark.to]
    case 'conflict':
      return mark.nodes
  }
}

export const getMessageLook = ({ fate }: MessageMark): LabelLook => (fate === 'sent' ? 'notice' : 'waiting')

const FATE_LABELS: Readonly<Record<MessageMark['fate'], string>> = {
  blocked: 'blocked',
  dropped: 'dropped',
  lost: 'lost',
  refused: 'not received',
  unsent: 'not sent',
  waiting: 'held',
  sent: '',
}

/** Returns the words at the place where a message has ended: `COMMIT dropped`. */
export const formatMessageMark = ({ text, fate, reason }: MessageMark): string =>
  `${text} ${FATE_LABELS[fate]}`.trim() + (reason ? ` (${reason})` : '')
