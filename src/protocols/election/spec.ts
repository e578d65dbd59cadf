import {
  createKeyedRng,
  defineSpec,
  message,
  ProtocolNode,
  type ConfigOf,
  type EventOf,
  type InvalidKnobReason,
  type MessageOf,
  type Micros,
  type NodeBootInfo,
  type NodeId,
  type NoteNameOf,
} from '#kit'

/**
 * Identifies one round of COORDINATOR messages by its sending time. Unlike a term, it is only compared for equality.
 * It is null if the node knows of none, which is the case after a restart.
 */
export type Announcement = Micros | null

const RING = { algorithm: ['chang-roberts'] } as const
const SKIPPING_RING = { ...RING, skipCrashed: [true] } as const
const BULLY = { algorithm: ['bully'] } as const
const DURATION = { kind: 'number', min: 1, max: 60_000, step: 1, unit: 'ms' } as const

export const spec = defineSpec({
  messages: {
    /** With `isRestart`, the message replaces an election whose candidate is suspected, so no node discards it. */
    election: message<{ id: number; isRestart?: true; announcement?: Announcement }>(
      'ELECTION',
      ({ id }) => `ELECTION(${id})`,
    ),
    elected: message<{ id: number }>('ELECTED'),
    ack: message('ACK', () => ({ text: 'ACK', routine: true })),
    rejoin: message('REJOIN'),
    answer: message('ANSWER'),
    coordinator: message<{ id: number; announcement: Announcement }>('COORDINATOR', ({ id }) => `COORDINATOR(${id})`),
    heartbeat: message<{ id: number; announcement: Announcement }>('HEARTBEAT', () => ({
      text: 'HEARTBEAT',
      routine: true,
    })),
  },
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

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type RingMessage = MessageOf<typeof spec, 'election' | 'elected'>
export type On<Type> = EventOf<typeof spec, Type>

interface Member {
  readonly node: NodeId
  readonly id: number
}

const splitIds = (text: string): readonly string[] => text.split(/[\s,]+/).filter((word) => word !== '')

export function validateIds({ ids }: Config, servers: readonly NodeId[]): InvalidKnobReason | undefined {
  const words = splitIds(ids)
  const areValid = words.every((word) => /^\d{1,4}$/.test(word)) && new Set(words.map(Number)).size === words.length
  if (words.length === 0 || (areValid && words.length === servers.length)) return undefined
  return {
    knob: 'ids',
    found: JSON.stringify(ids),
    expected: `one id per node (${servers.length} in all), each a different whole number from 0 to 9999`,
  }
}

function assignIds({ members: nodes, config: { ids, order }, run: { seed } }: NodeBootInfo<Config>): readonly Member[] {
  const typed = splitIds(ids).map(Number)
  const { fraction } = createKeyedRng(seed >>> 0, 'ids/')
  const keys = nodes.map((node, i) => (order === 'random' ? fraction(node) : order === 'ascending' ? i : -i))
  const sorted = keys.toSorted((a, b) => a - b)
  return nodes.map((node, i) => ({ node, id: typed[i] ?? sorted.indexOf(keys[i] ?? 0) + 1 }))
}

/** The base of a node in both algorithms. */
export class ElectionNode extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  /** All nodes in ring order, with the ids that the settings give them. */
  readonly members = assignIds(this.boot)
  readonly hasCrashed = this.boot.previousContext !== undefined
  id = this.members.find(({ node }) => node === this.self)?.id ?? 0
  /** The id of the leader. It is null during an election, and until the first one ends. */
  elected: number | null = null
  /** The nodes that this node suspects. A ring skips them until they restart. The bully leaves them out of one election. */
  suspects: readonly NodeId[] = []

  isElectCommand({ op }: On<'op'>) {
    return op.op === 'elect'
  }

  refuseSecondElection() {
    this.note('alreadyElecting')
  }
}
