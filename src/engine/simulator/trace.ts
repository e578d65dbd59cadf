import type { ClockAdjustment } from './nodes/clock.ts'
import type { Message, Micros, NodeId, NoteSignificance, Op, OpOutcome, Value } from './protocol.ts'

/**
 * Fields of every trace event. `id` is its index in the trace. `cause` is the id of the event that caused it, or -1 for
 * the workload, the script and the first boot. One engine `step` can produce several events.
 */
interface TraceEventBase {
  readonly id: number
  readonly at: Micros
  readonly step: number
  readonly cause: number
}

/**
 * A message's identity, which is stable across edits of the scenario. `k` numbers the messages
 * of one type that are sent on one link at the same instant.
 */
export interface MessageId {
  readonly from: NodeId
  readonly to: NodeId
  readonly type: string
  readonly sentAt: Micros
  readonly k: number
  /** 0 for the original message, 1 and up for duplicates. */
  readonly copy: number
}

/**
 * Reasons for non-delivery: `blocked` (cut or partition), `lost` (random loss), `dropped` (by an intervention) and
 * `refused` (the receiver is down).
 */
export const messageLossReasons = ['blocked', 'lost', 'dropped', 'refused'] as const
export type MessageLossReason = (typeof messageLossReasons)[number]

/** `sim --trace --json` prints these keys. `N` is the name of a note. */
export type TraceEvent<N extends string = string> = TraceEventBase &
  (
    | { readonly kind: 'start'; readonly node: NodeId; readonly isRestart: boolean }
    | {
        readonly kind: 'send'
        readonly node: NodeId
        readonly messageId: MessageId
        readonly message: Message
        readonly arrivesAt: Micros
      }
    | {
        readonly kind: 'deliver'
        readonly node: NodeId
        readonly messageId: MessageId
        readonly message: Message
        readonly send: number
      }
    /** A message that was not delivered. `progress` is the fraction of the link that it travelled. */
    | {
        readonly kind: 'undelivered'
        readonly node: NodeId
        readonly messageId: MessageId
        readonly message: Message
        readonly send: number
        readonly why: MessageLossReason
        readonly progress: number
      }
    /** A message stopped in flight to `node`, for one of the reasons in `MessageWaitReason`. */
    | { readonly kind: 'stall'; readonly node: NodeId; readonly send: number; readonly messageId: MessageId }
    | { readonly kind: 'timer'; readonly node: NodeId; readonly name: string; readonly forced: boolean }
    | { readonly kind: 'call'; readonly node: NodeId; readonly op: Op; readonly operator: boolean }
    | {
        readonly kind: 'return'
        readonly node: NodeId
        readonly op: string
        readonly outcome: OpOutcome
        readonly value?: Value
        readonly key?: string
        readonly late: boolean
      }
    | {
        readonly kind: 'note'
        readonly node: NodeId
        readonly note: N
        readonly values: Readonly<Record<string, string | number>>
        readonly significance: NoteSignificance
      }
    | {
        readonly kind: 'state'
        readonly node: NodeId
        readonly from: string
        readonly to: string
        /** The machine that a starting node runs, if its role has several. `from` and `to` may then be equal. */
        readonly machine?: string
      }
    | { readonly kind: 'persist'; readonly node: NodeId }
    | ({ readonly kind: 'clock'; readonly node: NodeId } & ClockAdjustment)
    /** An intervention that was applied, or skipped for a `reason`. `line` is its index in the script. */
    | {
        readonly kind: 'script'
        readonly line: number
        readonly applied: boolean
        readonly reason?: string
        readonly nodes: readonly NodeId[]
      }
  )

/** Failures that the engine records. Only `invalidMessage` and `outOfDisk` crash the node. */
export const engineNoteNames = [
  'invalidMessage',
  'outOfDisk',
  'notStored',
  'discardsAltered',
  'byzantineLie',
  'byzantineSilence',
  'byzantineTurn',
] as const
export type EngineNoteName = (typeof engineNoteNames)[number]

/** Returns true if the event is a crash caused by bad input or a full disk, not by a `crash` intervention. */
export const isUnscriptedCrash = (event: TraceEvent): boolean =>
  event.kind === 'note' && (event.note === 'invalidMessage' || event.note === 'outOfDisk')

export type TraceEventKind = TraceEvent['kind']
export type TraceEventOf<K extends TraceEventKind> = Extract<TraceEvent, { kind: K }>
export type NoteEvent<N extends string> = Extract<TraceEvent<N>, { kind: 'note' }>

/** A table with entries for some of the notes `N`. */
export type ByNote<N extends string, Entry> = { readonly [Name in N]?: Entry }

/** Returns the keys of a table by note. */
export const getNoteNames = <N extends string>(table: ByNote<N, unknown>) => Object.keys(table) as N[]

/** An argument that names a note. `N` comes from the other types of the call, and must be a protocol's `NoteName`. */
export type KnownNote<N extends string> = NoInfer<string extends N ? 'a NoteName, which the types here must pass' : N>

/** Returns true if the event is a note with one of these names. */
export const isNote = <N extends string>(event: TraceEvent, ...names: readonly KnownNote<N>[]): event is NoteEvent<N> =>
  event.kind === 'note' && names.some((name) => name === event.note)

/** Returns true for requests, responses, interventions, restarts, state changes and non-routine notes. */
export function isSignificantEvent(event: TraceEvent): boolean {
  if (event.kind === 'note') return event.significance !== 'routine'
  if (event.kind === 'start') return event.isRestart
  return event.kind === 'state' || event.kind === 'script' || event.kind === 'call' || event.kind === 'return'
}

/** Whether an event gets a caption: a response, restart, scripted action, command or non-routine decision. */
export function isCaptionWorthy(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'note':
      return event.significance !== 'routine'
    case 'return':
    case 'script':
      return true
    case 'start':
      return event.isRestart
    case 'call':
      // A scripted operator command already has a caption from its `script` event.
      return event.operator && event.cause < 0
    default:
      return false
  }
}
