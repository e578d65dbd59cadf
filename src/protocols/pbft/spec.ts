import {
  defineSpec,
  hashId,
  message,
  REPEATED_VOTE_SENTENCES,
  type ConfigOf,
  type EventOf,
  type MessageKind,
  type MessageOf,
  type NodeId,
  type NoteNameOf,
} from '#kit'

/**
 * The messages of PBFT. Signatures need no cryptography: `replica` names the signer, and a Byzantine replica can build
 * only the messages whose signatures it has (see `byzantine.ts`). The engine discards a message that was altered in flight.
 */

// Requests, votes and proofs

/** A request that its client has signed. In other messages, the request also stands for its digest. */
export interface Request {
  readonly client: NodeId
  readonly timestamp: number
  readonly operation: string
}

/** Fills a gap in a new view. Executing it changes nothing. */
export const NULL_REQUEST: Request = { client: '', timestamp: 0, operation: '∅' }

export const isNullRequest = ({ client }: Request): boolean => client === ''

export const isSameRequest = (a: Request, b: Request): boolean =>
  a.timestamp === b.timestamp && a.client === b.client && a.operation === b.operation

/** A request with a sequence number in a view. A PRE-PREPARE is a proposal that the view's primary has signed. */
export interface Proposal {
  readonly view: number
  readonly seq: number
  readonly request: Request
}

export const isSameProposal = (a: Proposal, b: Proposal): boolean =>
  a.view === b.view && a.seq === b.seq && isSameRequest(a.request, b.request)

export interface Vote extends Proposal {
  readonly replica: NodeId
}

/** The proof that a proposal was prepared: its PRE-PREPARE, and the matching PREPAREs of `backups`. */
export interface PreparedCertificate extends Proposal {
  readonly backups: readonly NodeId[]
}

/** The proof that a checkpoint is stable: the matching CHECKPOINT messages of `replicas`. */
export interface StableCheckpointProof {
  readonly seq: number
  readonly digest: string
  readonly replicas: readonly NodeId[]
}

/** The replicated service numbers the requests that it executes, and returns that number as the result. */
export interface ServiceState {
  /** The last sequence number that the state reflects. */
  readonly seq: number
  readonly requestCount: number
  /** A hash of all executed operations, in order. */
  readonly historyHash: number
  readonly lastReplies: Readonly<Record<NodeId, { readonly timestamp: number; readonly result: number }>>
}

/** Formats proposals as `#1 A, #2 B`. */
export const formatProposals = (proposals: readonly Proposal[]): string =>
  proposals.map(({ seq, request }) => `#${seq} ${request.operation}`).join(', ') || 'none'

/** Formats prepared certificates with their views, as `#1 A v0, #2 B v1`. */
export const formatCertificates = (certificates: readonly Proposal[]): string =>
  certificates.map(({ view, seq, request }) => `#${seq} ${request.operation} v${view}`).join(', ') || 'none'

// Messages

export interface Checkpoint {
  readonly type: 'checkpoint'
  readonly seq: number
  readonly digest: string
  readonly replica: NodeId
}

export interface ViewChange {
  readonly type: 'viewChange'
  readonly view: number
  readonly checkpoint: StableCheckpointProof
  readonly prepared: readonly PreparedCertificate[]
  readonly replica: NodeId
}

export interface NewView {
  readonly type: 'newView'
  readonly view: number
  /** The sets V and O of the paper. */
  readonly viewChanges: readonly ViewChange[]
  readonly prePrepares: readonly Proposal[]
  readonly replica: NodeId
}

export interface Reply {
  readonly type: 'reply'
  readonly view: number
  readonly timestamp: number
  readonly result: number
  readonly replica: NodeId
}

/** Summarizes what the sender has, so that the other replicas can resend what it lacks. */
export interface Status {
  readonly type: 'status'
  readonly view: number
  readonly isChangingView: boolean
  readonly checkpoint: StableCheckpointProof
  readonly lastExecuted: number
  /** The sequence numbers that the sender has committed in `view`. */
  readonly committed: readonly number[]
}

interface Resendable {
  readonly isResent?: true
}

/** Declares a message whose label shows its arguments, and whether it is a retransmission. */
const resendable = <Fields extends object>(
  name: string,
  formatArguments: (fields: Fields) => string | number,
): MessageKind<Fields & Resendable> =>
  message<Fields & Resendable>(name, (sent) => `${name}(${formatArguments(sent)})${sent.isResent ? ', resent' : ''}`)

const formatPhase = ({ view, seq, request }: Proposal) => `v${view}, #${seq}, ${request.operation}`

const DURATION = { kind: 'number', min: 1, max: 60_000, step: 1, unit: 'ms' } as const
const cite = (section: string) => `Castro & Liskov 1999, Practical Byzantine Fault Tolerance, ${section}`

export const spec = defineSpec({
  messages: {
    request: resendable<{ request: Request }>('REQUEST', ({ request }) => request.operation),
    prePrepare: resendable<Proposal>('PRE-PREPARE', formatPhase),
    prepare: resendable<Vote>('PREPARE', formatPhase),
    commit: resendable<Vote>('COMMIT', formatPhase),
    reply: resendable<Reply>('REPLY', ({ result }) => result),
    checkpoint: resendable<Checkpoint>('CHECKPOINT', ({ seq }) => `#${seq}`),
    viewChange: resendable<ViewChange>('VIEW-CHANGE', ({ view }) => `v${view}`),
    newView: resendable<NewView>('NEW-VIEW', ({ view }) => `v${view}`),
    status: message<Status & Resendable>('STATUS', ({ view }) => ({ text: `STATUS(v${view})`, routine: true })),
    state: resendable<{ checkpoint: StableCheckpointProof; state: ServiceState }>(
      'STATE',
      ({ checkpoint }) => `#${checkpoint.seq}`,
    ),
  },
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
      title: 'A quorum has at least 2f + 1 replicas, not f + 1',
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
    'quorums-grow-with-n': {
      title: 'If N > 3f + 1, a quorum has more than 2f + 1 replicas',
      why: 'Two quorums of 2f + 1 need not share a correct replica, so two requests can commit with the same sequence number. This needs a cluster such as N = 5.',
      source: cite('§3, which assumes N = 3f + 1'),
    },
    'count-votes-once': {
      title: 'Count each replica’s PREPARE, COMMIT and REPLY only once',
      why: 'A faulty replica can repeat its message until it counts as several replicas.',
      source: cite('§4.1 and §4.2'),
    },
  },
  sentences: {
    ...REPEATED_VOTE_SENTENCES,
    retries: '{node} has no result for request {request} after {timeoutMs} ms, so it resends it to all replicas.',
    acceptsResult:
      '{node} has the result {result} for {request} from {replicas}. That is f + 1 = {needed}, so it accepts the result.',
    acceptsFirstResult: '{node} accepts the result {result} for {request} from {replica} alone.',
    repliesAgain: '{node} has already executed {request}, so it only resends its reply.',
    relays: '{node} relays {request} to the primary, {primary}, and waits to execute it.',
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
    usesSmallQuorum:
      '{node} treats 2f + 1 = {size} of {total} replicas as a quorum, although two such quorums need not share a correct replica.',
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
    suspects:
      '{node} times out waiting to execute {request}, so it asks for a new primary: it sends VIEW-CHANGE for view {view}.',
    abandonsViewChange: '{node}’s timer expires before view {failed} starts, so it sends VIEW-CHANGE for view {view}.',
    joins:
      '{node} has VIEW-CHANGE messages for later views from {replicas}. That is more than f = {f}, so it also sends VIEW-CHANGE for view {view}.',
    startsView:
      '{node} is next in turn and has VIEW-CHANGE from {replicas}, so it sends NEW-VIEW as the primary of view {view}. Requests carried over: {proposals}.',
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

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type = string> = EventOf<typeof spec, Type>

// Quorums, primaries and water marks

interface Cluster {
  readonly members: readonly NodeId[]
}

/** Returns f, the largest number with N ≥ 3f + 1. */
export const getFaultBound = (replicaCount: number): number => Math.floor((replicaCount - 1) / 3)

/** Returns the smallest size at which two quorums share a correct replica. If N = 3f + 1, that is 2f + 1. */
export const getSafeQuorumSize = (replicaCount: number): number =>
  Math.ceil((replicaCount + getFaultBound(replicaCount) + 1) / 2)

/** Returns the size that the replicas use, which is too small if a safety rule is off. */
export function getQuorumSize({ members: { length } }: Cluster, { rules }: Config): number {
  const f = getFaultBound(length)
  if (!rules['large-quorums']) return f + 1
  return rules['quorums-grow-with-n'] ? getSafeQuorumSize(length) : 2 * f + 1
}

export const getPrimary = ({ members }: Cluster, view: number): NodeId => members[view % members.length] ?? ''

export const getHighWaterMark = (lowWaterMark: number, config: Config): number =>
  lowWaterMark + 2 * config.checkpointInterval

export const isBetweenWaterMarks = (seq: number, { seq: low }: StableCheckpointProof, config: Config): boolean =>
  seq > low && seq <= getHighWaterMark(low, config)

// The replicated service

export const INITIAL_SERVICE_STATE: ServiceState = { seq: 0, requestCount: 0, historyHash: 0, lastReplies: {} }

export const getDigest = (state: ServiceState): string =>
  (hashId(JSON.stringify(state)) >>> 0).toString(16).padStart(8, '0')

/** All replicas start in the same state, so this checkpoint needs no signatures. */
export const INITIAL_CHECKPOINT: StableCheckpointProof = {
  seq: 0,
  digest: getDigest(INITIAL_SERVICE_STATE),
  replicas: [],
}

/** Returns false for the null request, and for a request that is not newer than its client's last executed one. */
export const isUnexecuted = ({ lastReplies }: ServiceState, request: Request): boolean =>
  request.timestamp > (lastReplies[request.client]?.timestamp ?? 0)

/** Returns the state after the next sequence number, which holds `request`. */
export function applyRequest(state: ServiceState, request: Request): ServiceState {
  const seq = state.seq + 1
  if (!isUnexecuted(state, request)) return { ...state, seq }
  const { client, timestamp, operation } = request
  const result = state.requestCount + 1
  return {
    seq,
    requestCount: result,
    historyHash: hashId(`${state.historyHash} ${client} ${operation}`) >>> 0,
    lastReplies: { ...state.lastReplies, [client]: { timestamp, result } },
  }
}
