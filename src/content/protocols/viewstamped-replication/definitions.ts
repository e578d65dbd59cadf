import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, NodeId, Value } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { parseInitialVrLogs, type VrLog, type VrLogEntry } from './log.ts'

interface LogSnapshot {
  readonly log: VrLog
  readonly commitNumber: number
}

export interface VrDoViewChangeMessage extends LogSnapshot {
  readonly type: 'doViewChange'
  readonly view: number
  readonly lastNormalView: number
}

interface RecoveryResponse {
  readonly type: 'recoveryResponse'
  readonly view: number
  readonly nonce: number
  /** Only a primary sends its log. */
  readonly state: LogSnapshot | null
}

export type VrMessage =
  | {
      readonly type: 'prepare'
      readonly view: number
      readonly entry: VrLogEntry
      readonly opNumber: number
      readonly commitNumber: number
    }
  | { readonly type: 'prepareOk'; readonly view: number; readonly opNumber: number }
  | { readonly type: 'commit'; readonly view: number; readonly commitNumber: number }
  | { readonly type: 'startViewChange'; readonly view: number }
  | VrDoViewChangeMessage
  | ({ readonly type: 'startView'; readonly view: number } & LogSnapshot)
  | { readonly type: 'recovery'; readonly nonce: number }
  | RecoveryResponse
  /** Asks for the entries after `opNumber`. */
  | { readonly type: 'getState'; readonly view: number; readonly opNumber: number }
  /** `entries` is the end of the sender's log, and `opNumber` is the length of that log. */
  | {
      readonly type: 'newState'
      readonly view: number
      readonly entries: readonly VrLogEntry[]
      readonly opNumber: number
      readonly commitNumber: number
    }

/** The state of §4, Figure 2. The status is the state of the statechart. */
export interface VrReplicaState extends LogSnapshot {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly viewNumber: number
  /** The latest view in which the status was normal. */
  readonly lastNormalView: number
  readonly store: Readonly<Record<string, Value>>
  /** Each client's latest executed request, with the result of a read. */
  readonly clientTable: Readonly<Record<string, { readonly serial: number; readonly value?: Value }>>
  /** On the primary, the number of each client's latest request that entered the log uncommitted. */
  readonly preparedRequests: Readonly<Record<string, number>>
  /** On the primary, the highest op-number that each member has acknowledged in this view. */
  readonly acknowledged: readonly number[]
  readonly startViewChangeSenders: readonly NodeId[]
  readonly doViewChanges: Readonly<Record<NodeId, VrDoViewChangeMessage>>
  readonly recoveryResponses: Readonly<Record<NodeId, RecoveryResponse>>
  /** True from a crash until the replica takes part again. */
  readonly hasLostState: boolean
  /** The log is never written to disk. `nonce` counts the recoveries, as §4.3 suggests. */
  readonly disk: { readonly viewNumber: number; readonly nonce: number }
}

export function initVrReplica({ self, members, config, ...boot }: NodeBootInfo<VrConfig>): VrReplicaState {
  const hasLostState = boot.previousContext !== undefined
  const initial = parseInitialVrLogs(config.initialLogs)?.[members.indexOf(self)]
  const disk = (boot.disk as VrReplicaState['disk'] | undefined) ?? { viewNumber: initial?.view ?? 0, nonce: 0 }
  return {
    self,
    members,
    viewNumber: disk.viewNumber,
    lastNormalView: disk.viewNumber,
    log: initial && !hasLostState ? initial.log : emptyChunkedList(),
    commitNumber: 0,
    store: {},
    clientTable: {},
    preparedRequests: {},
    acknowledged: [],
    startViewChangeSenders: [],
    doViewChanges: {},
    recoveryResponses: {},
    hasLostState,
    disk,
  }
}

/** The primary of view v is replica v mod n, counting from 0. */
export const getPrimaryOfVrView = ({ members, self }: VrReplicaState, view: number): NodeId =>
  members[view % members.length] ?? self

const DURATION = { kind: 'number', min: 1, max: 60_000, step: 1, unit: 'ms' } as const
const PAPER = 'Liskov & Cowling 2012, Viewstamped Replication Revisited'

export const vrSpec = defineProtocolSpec({
  types: {} as { state: VrReplicaState; messages: VrMessage },
  timers: ['commit', 'viewChange', 'recovery'],
  settings: {
    commitIntervalMs: {
      ...DURATION,
      default: 50,
      label: 'COMMIT interval',
      help: 'An idle primary sends COMMIT this often, which also shows that it is running. It resends an unanswered PREPARE instead.',
    },
    viewChangeTimeoutMs: {
      ...DURATION,
      default: 200,
      label: 'View change timeout',
      help: 'How long a replica waits for the primary, for a view change or for recovery. It need not be random, because the view-number determines the next primary.',
    },
    initialLogs: {
      kind: 'text',
      default: '',
      example: '0: a b c; 1: a d; 1: a',
      isFixed: true,
      label: 'Initial views and logs',
      help: 'For each replica, its latest normal view and its operations. All commit-numbers start at 0. Logs that no run can produce may violate the guarantees.',
    },
  },
  safety: {
    'latest-normal-view-wins': {
      title: 'The new primary prefers the latest normal view to the longest log',
      why: 'A long log of uncommitted operations from an old view replaces operations that a later view committed.',
      source: `${PAPER}, §4.2`,
    },
    'recover-first': {
      title: 'A restarted replica recovers before it takes part',
      why: 'The replica has forgotten the operations that it acknowledged, so a view change can lose them.',
      source: `${PAPER}, §4.3`,
    },
    'check-nonce': {
      title: 'A recovering replica accepts only responses with its nonce',
      why: 'Delayed responses to an earlier recovery restore an old log, without the operations that the replica has acknowledged since.',
      source: `${PAPER}, §4.3`,
    },
  },
  sentences: {
    prepares: '{node} gives “{request}” op-number {opNumber} and sends PREPARE to the backups.',
    repeatsReply: '{node} finds {client}’s request in its client table, so it resends the REPLY without executing it.',
    dropsDuplicate: '{node} already has this request or a later one from {client} in its log, so it drops the request.',
    redirects: '{node} is a backup, so it refers {client} to {primary}, the primary of view {view}.',
    dropsRequest: '{node}’s status is not normal, so it drops {client}’s request.',
    appends: '{node} appends “{request}” as operation {opNumber} and sends PREPARE-OK.',
    commits: '{count} of {total} replicas have operation {opNumber}, so {node} commits it.',
    learnsCommit: '{node} learns that the log is committed up to operation {opNumber}, and executes it up to there.',
    resendsPrepare: 'Operation {opNumber} is not committed yet, so {node} resends PREPARE to {backups}.',
    ignoresOldView: '{node} is in view {view}, so it ignores {from}’s message from view {old}.',
    suspectsPrimary:
      '{node} gets no message from the primary, {primary}, in time, so it starts a view change to view {view}.',
    abandonsView: 'View {old} did not start in time, so {node} starts a view change to view {view}.',
    joinsViewChange: '{from} is changing to the later view {view}, so {node} joins the view change.',
    repeatsViewChange:
      'The view change needs {needed} replicas, but {node} knows of only {count}, including itself. It resends START-VIEW-CHANGE.',
    sendsLog:
      '{node} has START-VIEW-CHANGE from {senders}, so it sends its log in DO-VIEW-CHANGE to {primary}, the primary of view {view}.',
    countsOwnLog:
      '{node} has START-VIEW-CHANGE from {senders}. It is the primary of view {view}, so it counts its own log as a DO-VIEW-CHANGE.',
    startsView:
      '{node} has {count} logs, so it starts view {view}. It takes {owner}’s log, the longest from the latest normal view (view {normalView}, op-number {opNumber}).',
    startsViewWithLongest:
      '{node} starts view {view} with {owner}’s log because it is the longest, although its latest normal view is only {normalView}.',
    entersView: '{node} replaces its log with the one in START-VIEW and becomes a backup in view {view}.',
    discards:
      'The new log does not have “{request}” at op-number {opNumber}, so {node} discards its log from there on.',
    findsGap: '{node}’s log ends at op-number {own}, but {from} has reached {opNumber}, so {node} sends GET-STATE.',
    missedViewChange:
      'View {view} has started without {node}, so it sends GET-STATE. It keeps its log until the response arrives.',
    catchesUp: '{node} receives NEW-STATE and is now a backup in view {view} with op-number {opNumber}.',
    startsRecovery: '{node} lost its log in the crash, so it sends RECOVERY with nonce {nonce} and waits.',
    skipsRecovery: '{node} lost its log in the crash, but it takes part in view {view} anyway.',
    repeatsRecovery:
      '{node} needs {needed} responses (it has {count}), and one must be from the primary of the latest view. It resends RECOVERY.',
    ignoresWhileRecovering: '{node} is recovering, so it takes no part in view {view}.',
    cannotHelpRecovery: '{node}’s status is not normal, so it does not respond to {from}’s RECOVERY.',
    rejectsNonce: '{from}’s response has nonce {old} instead of {nonce}, so {node} ignores it.',
    acceptsOldNonce: '{from}’s response has nonce {old} instead of {nonce}, but {node} accepts it anyway.',
    recovers:
      '{node} has {count} responses, including one from {primary}, the primary of view {view}. It copies that log, up to op-number {opNumber}.',
    resumesViewChange: '{node}’s disk shows that it had already moved to view {view}, so it resumes that view change.',
  },
})

export type VrConfig = ProtocolConfigOf<typeof vrSpec>
export type VrEvent = ProtocolEventOf<typeof vrSpec>
export type VrEventOf<Type extends VrEvent['type']> = Extract<VrEvent, { readonly type: Type }>
/** The event for a message that carries a view-number. */
export type VrViewMessageEvent = VrEventOf<Exclude<VrMessage['type'], 'recovery'>>
export type VrHandlerResult = HandlerResult<VrReplicaState>
