import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  PbftCheckpointMessage,
  PbftMessage,
  PbftNewViewMessage,
  PbftProposal,
  PbftRequest,
  PbftServiceState,
  PbftViewChangeMessage,
  PbftVote,
  PreparedCertificate,
  StableCheckpointProof,
} from './messages.ts'
import { INITIAL_PBFT_SERVICE_STATE, INITIAL_STABLE_CHECKPOINT } from './replicated-state-machine.ts'

/** The logged messages for one sequence number. */
export interface PbftLogSlot {
  readonly seq: number
  /** A PRE-PREPARE that has yet to be accepted. It waits here if it arrives before its NEW-VIEW. */
  readonly offered: PbftProposal | null
  readonly accepted: PbftProposal | null
  /** The votes of each replica in the latest view in which it has voted, including this replica's own. */
  readonly prepares: readonly PbftVote[]
  readonly commits: readonly PbftVote[]
  /** The certificate from the latest view in which a request prepared here. It outlives that view. */
  readonly prepared: PreparedCertificate | null
  readonly committed: PbftProposal | null
}

/** A replica has no disk. It forgets its votes in a crash, so a crashed replica counts as one of the f faulty ones. */
export interface PbftReplicaState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  /** The current view or, during a view change, the view that the replica is moving to. */
  readonly view: number
  /** The NEW-VIEW message of the last view that the replica entered. View 0 has none. */
  readonly newView: PbftNewViewMessage | null
  /** The slots between the water marks, in order. */
  readonly log: readonly PbftLogSlot[]
  /** The requests that the replica is waiting to execute, oldest first, and at most one per client. */
  readonly waiting: readonly PbftRequest[]
  readonly service: PbftServiceState
  /** The last stable checkpoint. Its sequence number is the low water mark h. */
  readonly stable: StableCheckpointProof
  /** The copies of the service state at the checkpoints from h on. */
  readonly snapshots: readonly PbftServiceState[]
  readonly checkpoints: readonly PbftCheckpointMessage[]
  /** The latest VIEW-CHANGE of each replica, for views that this replica has not entered. */
  readonly viewChanges: readonly PbftViewChangeMessage[]
  /** The number of view changes since the replica last executed a request. */
  readonly viewChangesInARow: number
  readonly isViewTimerRunning: boolean
  readonly isStatusTimerRunning: boolean
  readonly hasRestarted: boolean
}

export const initPbftReplica = ({ self, members, previousContext }: NodeBootInfo<unknown>): PbftReplicaState => ({
  self,
  members,
  view: 0,
  newView: null,
  log: [],
  waiting: [],
  service: INITIAL_PBFT_SERVICE_STATE,
  stable: INITIAL_STABLE_CHECKPOINT,
  snapshots: [],
  checkpoints: [],
  viewChanges: [],
  viewChangesInARow: 0,
  isViewTimerRunning: false,
  isStatusTimerRunning: false,
  hasRestarted: previousContext !== undefined,
})

const DURATION = { kind: 'number', min: 1, max: 60_000, step: 1, unit: 'ms' } as const
const cite = (section: string) => `Castro & Liskov 1999, Practical Byzantine Fault Tolerance, ${section}`

export const pbftSpec = defineProtocolSpec({
  types: {} as { state: PbftReplicaState; messages: PbftMessage },
  timers: ['view', 'status', 'retry'],
  settings: {
    viewTimeoutMs: {
      ...DURATION,
      default: 800,
      label: 'View-change timeout',
      help: 'How long a replica waits to execute a request before it suspects the primary. The timeout doubles whenever a view change fails.',
    },
    clientTimeoutMs: {
      ...DURATION,
      default: 600,
      label: 'Client timeout',
      help: 'How long a client waits for its result before it resends the request to all replicas. A request takes five message delays.',
    },
    statusMs: {
      ...DURATION,
      default: 400,
      label: 'Retransmission timeout',
      help: 'How long a replica waits before it sends STATUS to ask for the messages that it lacks. Below the view-change timeout, this can prevent a view change.',
    },
    checkpointInterval: {
      kind: 'number',
      default: 4,
      min: 1,
      max: 100,
      step: 1,
      isFixed: true,
      label: 'Checkpoint interval',
      help: 'Replicas take a checkpoint after every K sequence numbers. The high water mark is 2K above the last stable checkpoint.',
    },
  },
  safety: {
    'large-quorums': {
      title: 'A quorum has 2f + 1 replicas, not f + 1',
      why: 'Two quorums of f + 1 need not share a correct replica, so two requests can commit with the same sequence number.',
      source: cite('§4.2'),
    },
    'commit-phase': {
      title: 'A replica executes a request only after a quorum of COMMITs',
      why: 'A request that only one replica has prepared and executed can be missing from the next view.',
      source: cite('§4.2'),
    },
    'check-new-view': {
      title: 'Backups recompute the PRE-PREPAREs in NEW-VIEW',
      why: 'A faulty new primary can leave out a committed request and reuse its sequence number.',
      source: cite('§4.4'),
    },
    'matching-replies': {
      title: 'A client waits for f + 1 matching replies',
      why: 'The client accepts the first reply, which a faulty replica may have made up.',
      source: cite('§4.1'),
    },
    'unforgeable-signatures': {
      title: 'Signatures cannot be forged',
      why: 'One faulty replica can invent a client’s request, and vote in the name of other replicas.',
      source: cite('§2'),
    },
  },
  sentences: {
    retries: '{node} has no result for {request} after {timeoutMs} ms, so it sends the request to all replicas.',
    acceptsResult:
      '{node} has the result {result} for {request} from {replicas}. That is f + 1 = {needed}, so it accepts the result.',
    acceptsFirstResult: '{node} accepts the result {result} for {request} from {replica} alone.',
    repliesAgain: '{node} has already executed {request}, so it only resends its reply.',
    relays: '{node} is a backup, so it relays {request} to the primary, {primary}.',
    assigns: '{node} is the primary of view {view}, so it assigns sequence number {seq} to {request}.',
    acceptsPrePrepare:
      '{node} has accepted no other request as number {seq} in view {view}, so it accepts {request} and sends PREPARE.',
    conflicts: '{node} already has {accepted} as number {seq} in view {view}, so it rejects {request}.',
    keepsEarly: '{node} has not entered view {view} yet, so it keeps the PRE-PREPARE for {request} until then.',
    ignoresOldView: '{node} has left view {view}, so it ignores the {message}.',
    outsideWaterMarks:
      '{node} accepts only the sequence numbers {low} to {high}, so it ignores the {message} for number {seq}.',
    prepared:
      '{node} has {prepares} and the PRE-PREPARE for {request} as number {seq}, so {request} is prepared. {node} sends COMMIT.',
    preparedOnly:
      '{node} has {prepares} and the PRE-PREPARE for {request} as number {seq}, so {request} is prepared. {node} skips the commit phase.',
    committed: '{node} has {commits} for {request} as number {seq}, so {request} is committed.',
    executes: '{node} executes {request} as number {seq} and sends the result {result} to {client}.',
    executesNull: '{node} executes the null request as number {seq}, which changes nothing.',
    skipsDuplicate:
      '{node} has already executed {request} or a later request from {client}, so number {seq} changes nothing.',
    takesCheckpoint: '{node} has executed number {seq}, so it takes a checkpoint and sends CHECKPOINT.',
    stabilizes:
      '{node} has proof that checkpoint {seq} is stable, so it discards its log up to {seq}. The water marks are now {seq} and {high}.',
    installsState:
      'The state from {from} matches the digest of stable checkpoint {seq}, so {node} installs it and skips ahead from number {lastExecuted}.',
    rejectsState: 'The state from {from} does not match the digest of checkpoint {seq}, so {node} rejects it.',
    suspects: '{node}’s timer expires before it executes {request}, so it sends VIEW-CHANGE for view {view}.',
    abandonsViewChange: '{node}’s timer expires before view {failed} starts, so it sends VIEW-CHANGE for view {view}.',
    joins:
      '{node} has VIEW-CHANGE messages for later views from {replicas}. That is more than f = {f}, so it also sends VIEW-CHANGE for view {view}.',
    startsView:
      '{node} is the primary of view {view} and has VIEW-CHANGE messages from {replicas}, so it sends NEW-VIEW. Requests carried over: {proposals}.',
    entersView: '{node} accepts NEW-VIEW and enters view {view}. Requests carried over: {proposals}.',
    rejectsFewViewChanges:
      'NEW-VIEW for view {view} has only {count} of the {needed} VIEW-CHANGE messages that it needs, so {node} rejects it.',
    rejectsNewView:
      'NEW-VIEW for view {view} carries over {proposals}, but its VIEW-CHANGE messages require {expected}, so {node} rejects it.',
    asksAfterRestart: '{node} has restarted with an empty log, so it sends STATUS to catch up.',
    asksForMissing: '{node} may have missed messages, so it sends STATUS. It has executed up to number {seq}.',
    resends: '{from}’s STATUS shows that it may lack {messages}, so {node} sends it a copy.',
    sendsState: '{from}’s STATUS shows that it lacks stable checkpoint {seq}, so {node} sends the state and its proof.',
  },
})

export type PbftConfig = ProtocolConfigOf<typeof pbftSpec>
export type PbftEvent = ProtocolEventOf<typeof pbftSpec>
export type PbftEventOf<Type extends PbftEvent['type']> = Extract<PbftEvent, { readonly type: Type }>
export type PbftHandlerResult = HandlerResult<PbftReplicaState>
