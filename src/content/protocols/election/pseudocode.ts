import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { ElectionConfig, ElectionEventOf, ElectionMessage, ElectionNodeState } from './definitions.ts'

const RING = 'only:algorithm=chang-roberts'
const BULLY = 'only:algorithm=bully'

/** Both algorithms follow Coulouris et al., §15.3. */
const text = `
# Ring election
to start an election                        @ ${RING} on:op
  if not a participant                      @ if:isElectCommand | note:alreadyElecting eval:mayStart
    participant := true; elected := ⊥
    send ELECTION(own id) to the successor  @ send:election eval:ringSend
on ELECTION(id)                             @ ${RING} on:election !do:discardAndRestartElection
  if id > own id                            @ eval:isLarger
    participant := true; elected := ⊥
    forward ELECTION(id)                    @ eval:ringSend
  if id < own id                            @ eval:isSmaller
    if not a participant                    @ !note:replacesInRestart eval:mayStart
      participant := true; elected := ⊥
      send ELECTION(own id) instead         @ eval:ringSend
    otherwise discard the message           @ do:discardSmallerCandidateId rule:discard-smaller-ids
    in a restarted election, always send ELECTION(own id)   @ note:replacesInRestart eval:ringSend only:discardSuspected
  if id = own id                            @ eval:isOwn
    no other node has this id, so it is the highest   @ rule:unique-ids
    participant := false; elected := id
    send ELECTED(id)                        @ eval:ringSend
on ELECTED(id)                              @ ${RING} on:elected !do:discardAndRestartElection
  if id ≠ own id                            @ eval:isOther
    participant := false; elected := id     @ eval:elected
    forward ELECTED(id)                     @ eval:ringSend

## Special cases
with no other node to send to, elect itself   @ ${RING} note:leadsAlone
acknowledge every message                   @ ${RING} only:skipCrashed send:ack routine
on ACK, stop waiting for it                 @ ${RING} only:skipCrashed on:ack routine
on an ACK timeout                           @ ${RING} only:skipCrashed on:ackTimeout
  suspect the successor and skip it         @ eval:skipped
  resend the message to the next node       @ do:skipCrashedSuccessor eval:ringSend
if a message has a skipped node’s id        @ ${RING} only:skipCrashed only:discardSuspected note:restartsRing
  discard it instead of sending it
  restart the election with own id          @ eval:ringSend
after a restart, send REJOIN to all         @ ${RING} only:skipCrashed send:rejoin
on REJOIN, stop skipping the sender         @ ${RING} only:skipCrashed note:stopsSkipping

# Bully election
on suspecting the coordinator               @ ${BULLY} do:suspectBullyCoordinator
  start an election that leaves it out      @ eval:suspect
on a restart or a command                   @ ${BULLY} do:noteElectionAfterRestart | do:noteManualElection | note:alreadyElecting
  start an election, unless one is running  @ eval:isIdle
on ELECTION from a lower id                 @ ${BULLY} on:election
  send ANSWER
  start an election, unless one is running or the ELECTION is late   @ eval:takesOver
to start an election                        @ ${BULLY} do:sendElectionToHigherIds
  elected := ⊥
  if there is a higher id to ask            @ eval:hasHigher
    send ELECTION to all higher ids
    start the answer timer                  @ eval:answerTimeout
if no higher id is left, or none answers    @ ${BULLY} do:announceBullyCoordinator eval:whyCoordinator
  elected := own id                         @ eval:elected
  send COORDINATOR to all lower ids         @ eval:lower
on ANSWER                                   @ ${BULLY} on:answer
  if the answer timer is running            @ eval:awaitsAnswer
    stop it and wait for COORDINATOR
    start the coordinator timer             @ eval:coordinatorTimeout rule:coordinator-timeout
on a coordinator timeout                    @ ${BULLY} on:coordinatorTimeout
  start the election again
on COORDINATOR(id)                          @ ${BULLY} on:coordinator
  elected := id; stop both timers           @ eval:elected

## Failure detection
the coordinator sends HEARTBEAT periodically   @ ${BULLY} only:detection=heartbeat on:heartbeatTimeout routine
on HEARTBEAT(id)                            @ ${BULLY} only:detection=heartbeat on:heartbeat routine
  if id > elected, set elected := id        @ do:acceptBullyCoordinator eval:elected
  restart the failure detection timer       @ timer:detector routine
if that timer expires, suspect the coordinator   @ ${BULLY} only:detection=heartbeat on:detectorTimeout
`

type Step = PseudocodeHandledEvent<ElectionNodeState, ElectionEventOf<'election'>>

const listNodes = (nodes: readonly string[]): string => (nodes.length > 6 ? `${nodes.length} nodes` : nodes.join(', '))
const getReceivers = (step: Step, type: ElectionMessage['type']) =>
  getMessagesSentInStep(step, type).map(({ to }) => to)

const compareIds =
  (isTrue: (step: Step) => boolean) =>
  (step: Step): PseudocodeLineEvaluation => [isTrue(step), `id is ${step.event.message.id}, own id is ${step.after.id}`]

const evaluators = {
  mayStart: ({ has }: Step): PseudocodeLineEvaluation =>
    has('in:changRoberts.participant') ? [false, 'participant is true'] : [true, 'participant was false'],
  isLarger: compareIds(({ has }) => has('if:isLargerCandidateId')),
  isSmaller: (step: Step) =>
    step.has('!if:isLargerCandidateId') && compareIds(({ has }) => has('else:isOwnCandidateId'))(step),
  isOwn: (step: Step) => step.has('if:isOwnCandidateId') && compareIds(() => true)(step),
  isOther: compareIds(({ has }) => has('else:isOwnCandidateId')),
  ringSend(step: Step) {
    const sends = (['election', 'elected'] as const).flatMap((type) =>
      getMessagesSentInStep<ElectionEventOf<typeof type>['message']>(step, type),
    )
    const texts = sends.map(({ to, message }) => `${message.type.toUpperCase()}(${message.id}) to ${to}`)
    return texts.length > 0 && texts.join(', ')
  },
  elected: ({ after }: Step) => `elected is ${after.elected}`,
  skipped: (step: Step) => getNotesEmittedInStep(step, 'skips').map(({ suspect }) => `no ACK from ${suspect}`)[0],
  suspect: (step: Step) =>
    getNotesEmittedInStep(step, 'suspects').map(({ coordinator }) => `it suspects ${coordinator}`)[0],
  isIdle: ({ has }: Step): PseudocodeLineEvaluation =>
    has('note:alreadyElecting') ? [false, 'its election is running'] : [true, 'it is not in an election'],
  takesOver({ has }: Step): PseudocodeLineEvaluation {
    if (has('note:takesOver')) return [true, 'it is not in an election']
    if (has('note:onlyAnswers')) return [false, 'its election is running']
    return [false, 'it belongs to an election that has just ended']
  },
  hasHigher(step: Step): PseudocodeLineEvaluation {
    const higher = getReceivers(step, 'election')
    return [higher.length > 0, listNodes(higher) || 'none']
  },
  answerTimeout: ({ event }: Step) => `${event.config.answerTimeoutMs} ms`,
  coordinatorTimeout: ({ event }: Step) => `${event.config.coordinatorTimeoutMs} ms`,
  whyCoordinator: ({ has, event }: Step) =>
    has('note:isHighest') ? 'no higher id to ask' : `no ANSWER within ${event.config.answerTimeoutMs} ms`,
  lower: (step: Step) => listNodes(getReceivers(step, 'coordinator')) || 'there is none',
  awaitsAnswer: ({ has, event }: Step): PseudocodeLineEvaluation =>
    has('note:standsDown')
      ? [true, `the first ANSWER, from ${event.from}`]
      : [false, 'it is not waiting for an ANSWER'],
}

export const pseudocode: Pseudocode = {
  model({ algorithm, skipCrashed, ackTimeoutMs, answerTimeoutMs }: ElectionConfig) {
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
  evaluators,
}
