import type { Micros, NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { assignElectionIds, getElectionIdInUse, type ElectionMember } from './assign-node-ids.ts'

/**
 * Identifies one round of COORDINATOR messages by its sending time. Unlike a term, it is only compared for equality.
 * It is null if the node knows of none, which is the case after a restart.
 */
type Announcement = Micros | null

/** The first coordinator counts as announced before the run begins. */
const INITIAL_ANNOUNCEMENT = -1

export type ElectionRingMessage =
  /** With `isRestart`, the message replaces an election whose candidate is suspected, so no node discards it. */
  | { readonly type: 'election'; readonly id: number; readonly isRestart?: true; readonly announcement?: Announcement }
  | { readonly type: 'elected'; readonly id: number }

export type ElectionMessage =
  | ElectionRingMessage
  | { readonly type: 'ack' }
  | { readonly type: 'rejoin' }
  | { readonly type: 'answer' }
  | { readonly type: 'coordinator'; readonly id: number; readonly announcement: Announcement }
  | { readonly type: 'heartbeat'; readonly id: number; readonly announcement: Announcement }

export interface ElectionNodeState {
  readonly self: NodeId
  readonly algorithm: 'chang-roberts' | 'bully'
  /** All nodes in ring order, with the ids that the settings give them. */
  readonly members: readonly ElectionMember[]
  readonly id: number
  /** The id of the leader. It is null during an election, and until the first one ends. */
  readonly elected: number | null
  /** The nodes that this node suspects. A ring skips them until they restart. The bully leaves them out of one election. */
  readonly suspects: readonly NodeId[]
  /** The ring messages whose ACK is missing, oldest first. */
  readonly unacknowledged: readonly { readonly to: NodeId; readonly message: ElectionRingMessage }[]
  /** The time at which the last bully election ended on this node. */
  readonly decidedAt: Micros | null
  /** The last announcement that this bully node has sent or received. */
  readonly announcement: Announcement
  readonly hasCrashed: boolean
}

/** A bully cluster starts with the highest id as its coordinator. A ring starts without a leader. */
export function initElectionNode(boot: NodeBootInfo<ElectionConfig>): ElectionNodeState {
  const { self, config, run, previousContext } = boot
  const members = assignElectionIds(boot.members, config, run.seed)
  const hasCrashed = previousContext !== undefined
  return {
    self,
    algorithm: config.algorithm,
    members,
    id: getElectionIdInUse({ self, members }, config),
    elected: config.algorithm === 'bully' && !hasCrashed ? Math.max(...members.map(({ id }) => id)) : null,
    suspects: [],
    unacknowledged: [],
    decidedAt: null,
    announcement: hasCrashed ? null : INITIAL_ANNOUNCEMENT,
    hasCrashed,
  }
}

const RING = { algorithm: ['chang-roberts'] } as const
const SKIPPING_RING = { ...RING, skipCrashed: [true] } as const
const BULLY = { algorithm: ['bully'] } as const
const DURATION = { kind: 'number', min: 1, max: 60_000, step: 1, unit: 'ms' } as const

export const electionSpec = defineProtocolSpec({
  types: {} as { state: ElectionNodeState; messages: ElectionMessage },
  timers: ['ack', 'answer', 'coordinator', 'heartbeat', 'detector'],
  settings: {
    algorithm: {
      kind: 'choice',
      default: 'chang-roberts',
      choices: ['chang-roberts', 'bully'],
      choiceLabels: { 'chang-roberts': 'Chang–Roberts', bully: 'Bully' },
      isFixed: true,
      label: 'Algorithm',
    },
    order: {
      kind: 'choice',
      default: 'ascending',
      choices: ['ascending', 'descending', 'random'],
      isFixed: true,
      label: 'Order of ids',
      help: 'Assigns the ids 1 to n along the list of nodes. On the ring, messages travel in the order of that list.',
    },
    ids: {
      kind: 'text',
      default: '',
      example: '3, 32, 5, 80, 6',
      isFixed: true,
      label: 'Custom ids',
      help: 'One number per node, in the order of the nodes. Replaces the order of ids.',
    },
    skipCrashed: {
      kind: 'flag',
      default: false,
      isFixed: true,
      only: RING,
      label: 'Skip crashed successors',
      help: 'Nodes acknowledge each message. If an ACK is missing, the sender suspects its successor and sends to the next node. A restarted node sends REJOIN to all. ACK and REJOIN are not part of Chang–Roberts.',
    },
    ackTimeoutMs: {
      ...DURATION,
      default: 20,
      only: SKIPPING_RING,
      label: 'ACK timeout',
      help: 'Must be at least the longest round trip. Otherwise a running node can be skipped.',
    },
    discardSuspected: {
      kind: 'flag',
      default: false,
      only: SKIPPING_RING,
      label: 'Discard the ids of suspected nodes',
      help: 'A node that would send an id past its suspected owner restarts the election instead. A false suspicion can then elect two leaders.',
    },
    answerTimeoutMs: {
      ...DURATION,
      default: 20,
      only: BULLY,
      label: 'Answer timeout',
      help: 'Must be at least the longest round trip, 2T. An ANSWER that arrives exactly at the timeout is in time.',
    },
    coordinatorTimeoutMs: {
      ...DURATION,
      default: 60,
      only: BULLY,
      label: 'Coordinator timeout',
      help: 'How long a node waits for COORDINATOR after the first ANSWER. Below twice the answer timeout, it may restart an election that would have succeeded.',
    },
    detection: {
      kind: 'choice',
      default: 'manual',
      choices: ['manual', 'heartbeat'],
      isFixed: true,
      only: BULLY,
      label: 'Failure detection',
      help: 'With manual detection, you choose the node that detects a crash, which makes messages easy to count. With heartbeats, every node detects it.',
    },
    heartbeatMs: {
      ...DURATION,
      default: 200,
      only: { ...BULLY, detection: ['heartbeat'] },
      label: 'Heartbeat interval',
      help: 'A node suspects the coordinator after this interval plus twice the answer timeout.',
    },
  },
  safety: {
    'unique-ids': {
      title: 'Every node has a unique id',
      why: 'The node opposite the highest one gets the same id. Each mistakes the other’s id for its own, so both can become the leader.',
      source: 'Chang & Roberts 1979, An Improved Algorithm for Decentralized Extrema-Finding',
      only: RING,
    },
    'discard-smaller-ids': {
      title: 'A participant discards an id that is smaller than its own',
      why: 'If all nodes start an election, each gets its own id back and becomes the leader.',
      source: 'Chang & Roberts 1979, An Improved Algorithm for Decentralized Extrema-Finding',
      only: RING,
    },
    'coordinator-timeout': {
      title: 'A node that gets an ANSWER but no COORDINATOR starts the election again',
      why: 'If a node answers and then crashes, the lower nodes wait forever.',
      source: 'Coulouris et al. 2011, Distributed Systems: Concepts and Design, §15.3',
      only: BULLY,
    },
  },
  sentences: {
    alreadyElecting: '{node} is already taking part in an election, so it does not start another one.',
    startsRing: '{node} starts an election. It becomes a participant and sends its id, {id}.',
    forwardsLarger: '{id} is larger than {node}’s id, {own}, so {node} forwards it.',
    replacesSmaller:
      '{id} is smaller than {node}’s id, and {node} was not a participant, so it sends its own id, {own}.',
    replacesInRestart:
      'The election was restarted, and {id} is smaller than {node}’s id, so {node} sends its own id, {own}.',
    discardsSmaller:
      '{id} is smaller than {node}’s id, {own}, and {node} is already a participant, so it discards {id}.',
    forwardsSmaller: '{id} is smaller than {node}’s id, {own}, but {node} forwards it anyway.',
    winsRing: '{node} receives its own id, {id}, so it becomes the leader and sends ELECTED({id}).',
    leadsAlone: '{node} has no other node to send to, so it becomes the leader.',
    learnsLeader: '{node} records {id} as the leader’s id, becomes a non-participant and forwards ELECTED({id}).',
    announcementReturns: '{node} receives ELECTED with its own id, {id}, so it does not forward the message.',
    skips: '{node} got no ACK from {suspect} within {timeoutMs} ms, so it suspects {suspect} and skips it.',
    stopsSkipping: '{from} has restarted, so {node} stops skipping it.',
    restartsRing:
      '{id} is the id of a suspected node, so {node} discards it and restarts the election with its own id, {own}.',
    ringHasNoDetector: 'Chang–Roberts has no failure detector for the leader, so {node} ignores the command.',
    startsBully: '{node} starts an election.',
    recovers: '{node} has restarted and does not know the coordinator, so it starts an election.',
    suspects:
      '{node} suspects that the coordinator, {coordinator}, has crashed, so it starts an election without {coordinator}.',
    isCoordinator: '{node} is the coordinator itself, so it has no coordinator to suspect.',
    callsHigher: '{node} sends ELECTION to the higher ids: {higher}.',
    takesOver: '{node} has a higher id than {from}, so it sends ANSWER and starts its own election.',
    onlyAnswers: '{node} sends ANSWER to {from}. It has already started its own election.',
    answersAfterDeciding:
      '{node} sends ANSWER to {from}. The ELECTION belongs to an election that has just ended, so {node} does not start another one.',
    standsDown: '{node} receives an ANSWER from {from}, so a higher node has taken over. {node} waits for COORDINATOR.',
    extraAnswer: '{node} is not waiting for an ANSWER, so the one from {from} changes nothing.',
    isHighest:
      '{node} has no higher node to ask, so it becomes the coordinator and sends COORDINATOR to all lower ids.',
    getsNoAnswer:
      '{node} got no ANSWER within {timeoutMs} ms, so it becomes the coordinator and sends COORDINATOR to all lower ids.',
    getsNoCoordinator:
      '{node} got an ANSWER but no COORDINATOR within {timeoutMs} ms, so it starts the election again.',
    accepts: '{node} receives COORDINATOR and records {from} as the coordinator.',
    acceptsHeartbeat:
      '{node} receives a heartbeat from {from}, whose id is higher than its coordinator’s, so it records {from} as the coordinator.',
  },
})

export type ElectionConfig = ProtocolConfigOf<typeof electionSpec>
export type ElectionEvent = ProtocolEventOf<typeof electionSpec>
export type ElectionEventOf<Type extends ElectionEvent['type']> = Extract<ElectionEvent, { readonly type: Type }>
export type ElectionHandlerResult = HandlerResult<ElectionNodeState>
