import {
  getMessagesSentInStep,
  getNotesEmittedInStep,
  type MessageCardField,
  type MessageComplexity,
  type NodeState,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { findSuccessor } from '../chang-roberts.ts'
import { isInElection, type State } from '../protocol.ts'
import type { Config, Message, NoteName, On, RingMessage } from '../spec.ts'

const RING = 'only:algorithm=chang-roberts'
const BULLY = 'only:algorithm=bully'

/** Both algorithms follow Coulouris et al., §15.3. */
const text = `
# Ring election
to start an election                        @ ${RING} on:op
  if not a participant                      @ if:isElectCommand holds:!in:participant show:participant
    participant := true; elected := ⊥
    send ELECTION(own id) to the successor  @ send:election show:sent
on ELECTION(id)                             @ ${RING} on:election !do:discardAndRestart
  if id > own id                            @ holds:if:isLargerId show:ids
    participant := true; elected := ⊥
    forward ELECTION(id)                    @ send:election show:sent
  if id < own id                            @ !if:isLargerId holds:else:isOwnId show:ids
    if not a participant                    @ !note:replacesInRestart holds:!in:participant show:participant
      participant := true; elected := ⊥
      send ELECTION(own id) instead         @ send:election show:sent
    otherwise discard the message           @ do:discardSmallerId rule:discard-smaller-ids
    in a restarted election, always send ELECTION(own id)   @ note:replacesInRestart send:election show:sent only:discardSuspected
  if id = own id                            @ if:isOwnId holds:if:isOwnId show:ids
    no other node has this id, so it is the highest   @ rule:unique-ids
    participant := false; elected := id
    send ELECTED(id)                        @ send:elected show:sent
on ELECTED(id)                              @ ${RING} on:elected !do:discardAndRestart
  if id ≠ own id                            @ holds:else:isOwnId show:ids
    participant := false; elected := id     @ show:elected
    forward ELECTED(id)                     @ send:elected show:sent

## Special cases
with no other node to send to, elect itself   @ ${RING} note:leadsAlone
acknowledge every message                   @ ${RING} only:skipCrashed send:ack routine
on ACK, stop waiting for it                 @ ${RING} only:skipCrashed on:ack routine
on an ACK timeout                           @ ${RING} only:skipCrashed on:ackTimeout
  suspect the successor and skip it         @ note:skips show:skipped
  resend the message to the next node       @ do:skipAndResend send:election | do:skipAndResend send:elected show:sent
if a message has a skipped node’s id        @ ${RING} only:skipCrashed only:discardSuspected note:restartsRing
  discard it instead of sending it
  restart the election with own id          @ send:election show:sent
after a restart, send REJOIN to all         @ ${RING} only:skipCrashed send:rejoin
on REJOIN, stop skipping the sender         @ ${RING} only:skipCrashed note:stopsSkipping

# Bully election
on suspecting the coordinator               @ ${BULLY} do:suspectCoordinator
  start an election that leaves it out      @ note:suspects show:suspect
on a restart or a command                   @ ${BULLY} do:onRestart | do:onElectCommand | note:alreadyElecting
  start an election, unless one is running  @ holds:!do:refuseSecondElection show:ownElection
on ELECTION from a lower id                 @ ${BULLY} on:election
  send ANSWER
  start an election, unless one is running or the ELECTION is late   @ holds:do:answerAndElect show:ownElection
to start an election                        @ ${BULLY} do:startElection
  elected := ⊥
  if there is a higher id to ask            @ holds:!if:hasNoHigherId show:higher
    send ELECTION to all higher ids that it does not suspect
    start the answer timer                  @ show:answerTimeout
if no higher id is left, or none answers    @ ${BULLY} do:becomeCoordinator show:whyCoordinator
  elected := own id                         @ show:elected
  send COORDINATOR to all lower ids         @ show:lower
on ANSWER                                   @ ${BULLY} on:answer
  if the answer timer is running            @ holds:in:awaitingAnswer show:answer
    stop it and wait for COORDINATOR
    start the coordinator timer             @ show:coordinatorTimeout rule:coordinator-timeout
on a coordinator timeout                    @ ${BULLY} on:coordinatorTimeout
  start the election again
on COORDINATOR(id)                          @ ${BULLY} on:coordinator
  elected := id; stop both timers           @ show:elected

## Failure detection
the coordinator sends HEARTBEAT periodically   @ ${BULLY} only:detection=heartbeat on:heartbeatTimeout routine
on HEARTBEAT(id)                            @ ${BULLY} only:detection=heartbeat on:heartbeat routine
  if id > elected, set elected := id        @ do:acceptHigherCoordinator show:elected
  restart the failure detection timer       @ timer:detector routine
if that timer expires, suspect the coordinator   @ ${BULLY} only:detection=heartbeat on:detectorTimeout
`

type Step = PseudocodeHandledEvent<State, On<'election'>, NoteName>

const listNodes = (nodes: readonly string[]): string => (nodes.length > 6 ? `${nodes.length} nodes` : nodes.join(', '))
const getReceivers = (step: Step, type: Message['type']) => getMessagesSentInStep(step, type).map(({ to }) => to)

const values = {
  participant: ({ has }: Step) => (has('in:participant') ? 'participant is true' : 'participant was false'),
  ids: ({ event, after }: Step) => `id is ${event.message.id}, own id is ${after.id}`,
  sent: (step: Step) =>
    (['election', 'elected'] as const)
      .flatMap((type) => getMessagesSentInStep<RingMessage>(step, type))
      .map(({ to, message }) => `${message.type.toUpperCase()}(${message.id}) to ${to}`)
      .join(', '),
  elected: ({ after }: Step) => `elected is ${after.elected}`,
  skipped: (step: Step) => getNotesEmittedInStep(step, 'skips').map(({ suspect }) => `no ACK from ${suspect}`)[0],
  suspect: (step: Step) =>
    getNotesEmittedInStep(step, 'suspects').map(({ coordinator }) => `it suspects ${coordinator}`)[0],
  ownElection({ has }: Step) {
    if (has('note:answersAfterDeciding')) return 'it belongs to an election that has just ended'
    return has('do:startElection') ? 'it is not in an election' : 'its election is running'
  },
  higher: (step: Step) => listNodes(getReceivers(step, 'election')) || 'none',
  answerTimeout: ({ event }: Step) => `${event.config.answerTimeoutMs} ms`,
  coordinatorTimeout: ({ event }: Step) => `${event.config.coordinatorTimeoutMs} ms`,
  whyCoordinator: ({ has, event }: Step) =>
    has('note:isHighest') ? 'no higher id to ask' : `no ANSWER within ${event.config.answerTimeoutMs} ms`,
  lower: (step: Step) => listNodes(getReceivers(step, 'coordinator')) || 'there is none',
  answer: ({ has, event }: Step) =>
    has('in:awaitingAnswer') ? `the first ANSWER, from ${event.from}` : 'it is not waiting for an ANSWER',
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model({ algorithm, skipCrashed, ackTimeoutMs, answerTimeoutMs }: Config) {
    const synchronous = (roundTripMs: number) => `synchronous: a message takes at most T = ${roundTripMs / 2} ms`
    if (algorithm === 'bully') {
      return {
        timing: synchronous(answerTimeoutMs),
        links: 'reliable, between every pair of nodes',
        failures:
          'crash-recovery, and only crashed nodes are suspected; while a restarted node rejoins, there can be two coordinators',
      }
    }
    return {
      timing: skipCrashed ? synchronous(ackTimeoutMs) : 'asynchronous',
      links: 'reliable FIFO links that form a one-way ring',
      failures: skipCrashed ? 'none; crashed nodes are skipped, but a crash can still stop an election' : 'none',
    }
  },
  text,
  values,
}

type Input = StateTableInput<State, Config>
type Node = NodeState<State>

const formatElected = ({ context }: Node): string => String(context.elected ?? '⊥')

const AWAITED: Readonly<Record<string, string>> = {
  awaitingAnswer: 'ANSWER',
  awaitingCoordinator: 'COORDINATOR',
}

function getTable({ servers, config }: Input): StateTable {
  const isRing = config.algorithm === 'chang-roberts'
  const getCells = (node: Node) =>
    isRing
      ? [isInElection(node) ? 'yes' : 'no', formatElected(node), findSuccessor(node.context) ?? null]
      : [formatElected(node), AWAITED[node.leaf.path] ?? null]
  const labels = isRing ? ['participant', 'elected', 'next'] : ['elected', 'waits for']
  return {
    title: 'Election',
    columns: ['id', ...labels].map((label) => ({ label })),
    rows: servers.map((node) => ({
      label: node.id,
      cells: [String(node.context.id), ...(node.up === 'down' ? labels.map(() => null) : getCells(node))],
    })),
    footnote: `elected is the id of the ${isRing ? 'leader' : 'coordinator'}, or ⊥ if the node knows none.`,
  }
}

const getRingCost = (n: number, { formula }: Notation): MessageComplexity => ({
  per: 'per election',
  byType: { election: formula('≤ n(n + 1)/2', (n * (n + 1)) / 2), elected: formula('n', n) },
  total: formula('≤ n(n + 3)/2', (n * (n + 3)) / 2),
  footnote: `Without crashes or ACKs. One initiator needs ${formula('2n', 2 * n)} to ${formula('3n − 1', 3 * n - 1)} messages. If all start, there are at least ${formula('2n − 1', 2 * n - 1)} ELECTION messages.`,
})

function getBullyCost(servers: Input['servers'], { formula }: Notation): MessageComplexity {
  const n = servers.length
  const bestAfterCrash = formula('n − 2', n - 2)
  const worstAfterCrash = formula('n(n − 1) − 2', n * (n - 1) - 2)
  if (servers.every(({ up }) => up !== 'down')) {
    const pairs = formula('n(n − 1)/2', (n * (n - 1)) / 2)
    return {
      per: 'per election',
      byType: { election: pairs, answer: pairs, coordinator: formula('n − 1', n - 1) },
      total: formula('n² − 1', n * n - 1),
      footnote: `If all nodes are running and the lowest starts the election. After the highest has crashed, an election takes ${bestAfterCrash} messages if the second highest detects the crash, and ${worstAfterCrash} if the lowest does.`,
    }
  }
  return {
    per: 'per election',
    byType: {
      election: formula('(n−2)(n+1)/2', ((n - 2) * (n + 1)) / 2),
      answer: formula('(n−1)(n−2)/2', ((n - 1) * (n - 2)) / 2),
      coordinator: bestAfterCrash,
    },
    total: worstAfterCrash,
    footnote: `If only the highest node has crashed and the lowest detects it. Add one ELECTION if the lowest also sends to the crashed node, as “Start an election” does. The best case is ${bestAfterCrash}.`,
  }
}

function getMessageFields(message: Message): readonly MessageCardField[] {
  if (!('id' in message)) return []
  const id = ['id', String(message.id)] as const
  return 'isRestart' in message ? [id, ['restart', 'yes']] : [id]
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getTable(input)],
  messageFields: getMessageFields,
  messageCost({ servers, config }: Input, notation: Notation) {
    if (servers.length < 2) return undefined
    return config.algorithm === 'bully' ? getBullyCost(servers, notation) : getRingCost(servers.length, notation)
  },
}
