import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { MutexConfig, MutexEventOf, MutexNodeState, MutexRequest } from './definitions.ts'
import { formatMutexRequest, formatNodeList } from './request-and-phase-helpers.ts'
import { getMaekawaVotingSet } from './setup.ts'

/** Restricts every handler in `lines` to some algorithms. */
const onlyFor = (algorithms: string, lines: string): string =>
  lines.replaceAll(/^[^#\s].*$/gm, (line) => `${line} only:algorithm=${algorithms}`)

const central = `
# Process
to enter the critical section                     @ do:requestLockFromCoordinator
  state := WANTED
  send REQUEST to the coordinator
on GRANT                                          @ to:central.held
  state := HELD                                   @ eval:duration
to exit the critical section                      @ do:releaseLockToCoordinator
  state := RELEASED
  send RELEASE to the coordinator

# Coordinator
on REQUEST from j                                 @ do:grantMutexRequest | do:queueMutexRequest
  if there is no holder                           @ eval:isFree
    holder := j; send GRANT to j
  otherwise append j to the queue                 @ do:queueMutexRequest eval:coordinatorQueue
on RELEASE from the holder                        @ do:grantNextMutexRequest
  if the queue is not empty                       @ eval:hasQueuedNode
    holder := dequeue(); send it GRANT            @ eval:holder
  otherwise holder := none                        @ note:becomesFree
on restart                                        @ note:recovers | note:forgets
  read holder and queue from disk                 @ eval:recovered rule:durable-coordinator
`

const tokenRing = `
# Token ring
at the start, one node has the token              @ note:startsWithToken
to enter the critical section                     @ do:noteWaitingForToken
  state := WANTED; wait for the token
when it has the token                             @ do:receiveToken | do:createRingToken | do:noteWaitingForToken to:tokenRing.held routine
  if state = WANTED                               @ eval:wantsToken
    state := HELD; keep the token                 @ eval:duration
    write to the shared resource                  @ send:write only:resource
  otherwise pass it to the successor              @ send:token eval:successor routine
to exit the critical section                      @ note:exits
  state := RELEASED
  pass the token to the successor                 @ send:token eval:successor

# Token regeneration
initial holder, if the token does not return in time   @ note:regenerates only:regenerate
  create a token with the next generation         @ eval:newGeneration
on a token with a lower generation than one seen before   @ do:discardStaleToken eval:generations only:fencing only:regenerate
  discard it

# Shared resource
on WRITE with a token’s generation                @ on:write only:resource
  reject it if a higher one was seen              @ eval:isStaleWrite only:fencing only:regenerate
  apply the write                                 @ do:acceptResourceWrite

## Several tokens
on a token while it holds another one             @ do:passDuplicateToken
  pass the second token on
`

const lamport = `
# Requesting
to enter the critical section                     @ do:multicastMutexRequest
  state := WANTED; T := clock + 1                 @ eval:ownRequest
  put (T, i) in its own queue                     @ eval:queue
  send REQUEST(T) to all other nodes
while WANTED, enter as soon as                    @ if:canEnterLamportMutex | else:canEnterLamportMutex
  (T, i) is the head of its queue                 @ eval:isHead
  and every other node has sent a message later than (T, i)   @ eval:hasLaterMessages
  state := HELD                                   @ to:lamport.held eval:duration
to exit the critical section                      @ note:exits
  state := RELEASED
  remove (T, i) from its queue                    @ eval:queue
  send RELEASE to all other nodes

# Receiving
on REQUEST(t) from j                              @ on:request
  put (t, j) in the queue, ordered by t           @ eval:queue
  if t is equal, the lower id goes first          @ eval:queueTie rule:tie-break
  send ACK to j
on ACK(t) from j                                  @ on:ack
  record t as j’s latest timestamp                @ eval:latest
  j’s earlier messages have arrived (FIFO)        @ rule:fifo-links
on RELEASE from j                                 @ on:release
  remove j’s request from the queue               @ eval:queue
`

const ricartAgrawala = `
# Requesting
to enter the critical section                     @ do:multicastMutexRequest
  state := WANTED; T := clock + 1                 @ eval:ownRequest
  send REQUEST(T) to all other nodes
on REPLY from j to the request T                  @ do:recordMutexReply | on:op to:ricartAgrawala.held
  if all other nodes have replied                 @ eval:hasAllReplies
    state := HELD                                 @ eval:duration
to exit the critical section                      @ note:exits
  state := RELEASED
  send REPLY to every deferred request            @ send:reply eval:deferredBefore

# Receiving a request
on REQUEST(t) from j, defer the reply if          @ on:request
  state = HELD                                    @ eval:isHeld
  or state = WANTED and T < t                     @ !in:ricartAgrawala.held eval:hasLowerTimestamp
  or state = WANTED, T = t and i < j              @ in:ricartAgrawala.wanted eval:winsTie rule:tie-break
  otherwise send REPLY to j                       @ send:reply
`

const lamportClock = `
# Lamport clock
on sending, or on a multicast                     @ eval:sentClock
  clock := clock + 1; attach the clock
on a message with timestamp t                     @ do:advanceLamportClock
  clock := max(clock, t) + 1                      @ eval:receivedClock rule:advance-clock
`

const maekawa = `
# Requester
to enter the critical section                     @ do:requestMaekawaVotes
  state := WANTED
  T := clock + 1                                  @ eval:ownRequest only:deadlockHandling
  send REQUEST to its voting set Vᵢ               @ eval:votingSet
  Vᵢ intersects every other voting set            @ eval:setsIntersect rule:sets-intersect
on GRANT from j                                   @ note:getsVote
  if it has the votes of all of Vᵢ                @ eval:hasAllVotes
    state := HELD                                 @ eval:duration
on INQUIRE from j                                 @ note:keepsVote | note:answersWithRelease | note:relinquishes !note:getsFailed only:deadlockHandling
  if it has entered, RELEASE is the answer        @ note:answersWithRelease
  else if a voter has sent FAILED or got its vote back, and has not voted for it since   @ eval:hasFailed
    send RELINQUISH to j
  otherwise postpone the answer                   @ note:keepsVote
on FAILED from j                                  @ note:getsFailed only:deadlockHandling
  send RELINQUISH for every postponed INQUIRE     @ eval:relinquished
to exit the critical section                      @ note:exits
  state := RELEASED; send RELEASE to Vᵢ           @ eval:votingSet

# Voter
on REQUEST from j                                 @ note:votes | note:votesAgain | note:queuesCandidate
  clock := max(clock, j’s T) + 1                  @ on:request eval:receivedClock only:deadlockHandling
  if it has voted, queue the request              @ eval:hasVoted rule:one-vote
    if an older request has the vote or is queued, send FAILED to j   @ note:fails eval:olderRequest only:deadlockHandling
    else if it has not inquired yet, send INQUIRE to the vote’s holder   @ note:inquires eval:inquiry only:deadlockHandling
    otherwise send FAILED to the request that j displaces from the head   @ note:displaces eval:olderRequest only:deadlockHandling
  otherwise vote: send GRANT to j                 @ note:votes | note:votesAgain
on RELEASE from the vote’s holder                 @ note:getsVoteBack
  if the queue is not empty                       @ eval:hasNextCandidate
    send GRANT to the first to arrive             @ eval:nextCandidate only:!deadlockHandling
    send GRANT to the oldest request              @ eval:nextCandidate only:deadlockHandling
  otherwise its vote is free                      @ !note:votesNext
on RELINQUISH from j                              @ note:requeues only:deadlockHandling
  put j’s request back in the queue
  send GRANT to the oldest request                @ eval:nextCandidate
`

const otherEvents = `
## Other events
send an application message                       @ note:sendsApp
receive an application message                    @ on:app
refuse an operation that is not possible now      @ do:rejectMutexCommand | note:badRecipient
ignore an unexpected message                      @ note:ignores
`

type Step = PseudocodeHandledEvent<MutexNodeState, MutexEventOf<'request'>>
type GenerationStep = PseudocodeHandledEvent<MutexNodeState, MutexEventOf<'token' | 'write'>>

const listRequests = (queue: readonly MutexRequest[]): string => formatNodeList(queue.map(formatMutexRequest))

function countPermissions({ permissions }: MutexNodeState, needed: readonly string[]): PseudocodeLineEvaluation {
  const missing = needed.filter((id) => !permissions.includes(id))
  const waitingFor = missing.length > 0 ? `; waiting for ${formatNodeList(missing)}` : ''
  return [missing.length === 0, `${permissions.length} of ${needed.length}${waitingFor}`]
}

const describeGenerations = ({ before, event }: GenerationStep): string =>
  `generation ${event.message.generation}; highest seen: ${before.highestGeneration || 'none'}`

const centralEvaluators = {
  isFree: ({ before: { disk } }: Step) => [disk.holder === null, `holder: ${disk.holder ?? 'none'}`] as const,
  coordinatorQueue: ({ after }: Step) => `queue: ${formatNodeList(after.disk.queue)}`,
  hasQueuedNode: ({ before: { disk } }: Step) =>
    [disk.queue.length > 0, `queue: ${formatNodeList(disk.queue)}`] as const,
  holder: ({ after }: Step) => `holder: ${after.disk.holder}`,
  recovered: ({ after: { disk } }: Step) => `holder: ${disk.holder ?? 'none'}; queue: ${formatNodeList(disk.queue)}`,
}

const tokenRingEvaluators = {
  wantsToken: ({ has }: Step) => [has('note:enters'), `state = ${has('note:enters') ? 'WANTED' : 'RELEASED'}`] as const,
  successor: ({ after }: Step) => `to ${after.successor}`,
  newGeneration: ({ after }: Step) => `generation ${after.highestGeneration}`,
  generations: describeGenerations,
  isStaleWrite: (step: GenerationStep) => [step.has('do:rejectFencedWrite'), describeGenerations(step)] as const,
}

const timestampEvaluators = {
  ownRequest: ({ before, after }: Step) =>
    `T = ${after.clock}${after.clock > before.clock + 1 ? ', as given in the request' : ''}`,
  queue: ({ after }: Step) => `queue: ${listRequests(after.queue)}`,
  isHead: ({ after: { queue, self } }: Step) => [queue[0]?.node === self, `queue: ${listRequests(queue)}`] as const,
  hasLaterMessages: ({ after }: Step) => countPermissions(after, after.others),
  queueTie({ after, event }: Step) {
    const tied = after.queue.filter(({ timestamp }) => timestamp === event.message.timestamp)
    return tied.length > 1 && listRequests(tied)
  },
  latest: ({ event }: Step) => `t = ${event.message.timestamp}`,
  hasAllReplies: ({ after }: Step) => countPermissions(after, after.others),
  deferredBefore: ({ before }: Step) => listRequests(before.queue),
  isHeld({ before, has }: Step): PseudocodeLineEvaluation {
    const isHeld = has('in:ricartAgrawala.held')
    return [isHeld, `state = ${isHeld ? 'HELD' : before.request ? 'WANTED' : 'RELEASED'}`]
  },
  hasLowerTimestamp: ({ before: { request }, event: { message } }: Step): PseudocodeLineEvaluation =>
    request
      ? [request.timestamp < (message.timestamp ?? 0), `T = ${request.timestamp}, t = ${message.timestamp}`]
      : [false, 'state = RELEASED'],
  winsTie: ({ before, event, has }: Step): PseudocodeLineEvaluation =>
    before.request?.timestamp === event.message.timestamp && [
      has('do:deferMutexReply'),
      `i = ${before.self}, j = ${event.from}`,
    ],
  sentClock: ({ after, effects }: Step) => effects.some(({ type }) => type === 'send') && `timestamp ${after.clock}`,
  receivedClock: ({
    before: { clock },
    event: {
      message: { timestamp = 0 },
    },
  }: Step) => `max(${clock}, ${timestamp}) + 1 = ${Math.max(clock, timestamp) + 1}`,
}

/** A Maekawa node handles its messages to itself in the same step, so these read the notes and not the event. */
const maekawaEvaluators = {
  votingSet: ({ after }: Step) => formatNodeList(after.votingSet),
  setsIntersect({ after: { members, votingSet }, event }: Step): PseudocodeLineEvaluation {
    const disjoint = members.find(
      (id) => !getMaekawaVotingSet(id, members, event.config).some((voter) => votingSet.includes(voter)),
    )
    return disjoint === undefined || [false, `it has no common member with ${disjoint}’s set`]
  },
  hasAllVotes: ({ after }: Step) => countPermissions(after, after.votingSet),
  hasFailed(step: Step): PseudocodeLineEvaluation {
    const [answer] = getNotesEmittedInStep(step, 'keepsVote', 'relinquishes')
    return answer && (answer['note'] === 'keepsVote' ? [false, 'no such voter'] : [true, `${answer['failedAt']}`])
  },
  relinquished(step: Step) {
    const voters = getNotesEmittedInStep(step, 'relinquishes').map(({ voter }) => String(voter))
    return voters.length > 0 && `to ${formatNodeList(voters)}`
  },
  hasVoted(step: Step): PseudocodeLineEvaluation {
    const [queued] = getNotesEmittedInStep(step, 'queuesCandidate')
    if (!queued) return [false, 'its vote is free']
    return [true, `voted for ${queued['holder']}; queued in position ${queued['position']}`]
  },
  olderRequest: (step: Step) =>
    getNotesEmittedInStep(step, 'fails', 'displaces').map(({ older, request }) => `${older} < ${request}`)[0],
  inquiry: (step: Step) =>
    getNotesEmittedInStep(step, 'inquires').map(({ request, current }) => `${request} < ${current}`)[0],
  hasNextCandidate: ({ before: { queue } }: Step) => [queue.length > 0, `queue: ${listRequests(queue)}`] as const,
  nextCandidate: (step: Step) => getNotesEmittedInStep(step, 'votesNext').map(({ candidate }) => `to ${candidate}`)[0],
}

export const pseudocode: Pseudocode = {
  model: ({ algorithm, rules }: MutexConfig) => ({
    timing: 'asynchronous',
    links:
      algorithm === 'maekawa' || (algorithm === 'lamport' && rules['fifo-links'])
        ? 'reliable and FIFO'
        : 'reliable, but may reorder messages',
    failures: 'none',
  }),
  text: [
    onlyFor('central', central),
    onlyFor('token-ring', tokenRing),
    onlyFor('lamport', lamport),
    onlyFor('ricart-agrawala', ricartAgrawala),
    onlyFor('lamport,ricart-agrawala', lamportClock),
    onlyFor('maekawa', maekawa),
    otherEvents,
  ].join(''),
  evaluators: {
    duration: ({ after }: Step) => `for ${after.durationMs} ms`,
    ...centralEvaluators,
    ...tokenRingEvaluators,
    ...timestampEvaluators,
    ...maekawaEvaluators,
  },
}
