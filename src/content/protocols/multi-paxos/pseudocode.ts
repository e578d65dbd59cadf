import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { MultiPaxosConfig, MultiPaxosEvent, MultiPaxosEventOf } from './definitions.ts'
import { formatPaxosSlotValue, formatSlotsWithNoun, isSlotKnownChosen } from './log.ts'
import { findGroupLeaderTxn } from './rules/leader-transaction-helpers.ts'
import type { MultiPaxosServerState } from './server-state.ts'
import { formatPaxosGroupNames } from './bank-transaction-model.ts'

const LOG = 'only:algorithm=multi-paxos'
const COMMIT = 'only:algorithm=two-phase-commit'

/** Follows §4.2.1 of "Spanner" and §3 of "Paxos Made Simple". */
const text = `
# Coordinator: the first group’s leader
on a transfer, once the lock is free          @ ${COMMIT} note:coordinates | note:commitsAlone | note:abortsOverdraft
  if the balance is too low, log ABORT        @ note:abortsOverdraft eval:txn
  if no other group takes part, lock and log COMMIT   @ note:commitsAlone eval:txn
  otherwise lock, and send Prepare to the other groups’ leaders   @ note:coordinates eval:asked
on Vote                                       @ ${COMMIT} do:countParticipantGroupVote
  if all groups voted yes, log COMMIT         @ eval:allVotedYes
  if the vote is no, log ABORT                @ note:abortsRefused
on the vote timeout, log ABORT                @ ${COMMIT} note:abortsUnanswered eval:silent
after logging the decision                    @ ${COMMIT} note:announces | note:announcesEarly
  wait until the record is chosen             @ rule:replicate-before-announcing
  send it to the groups and the client        @ eval:decision
on a Decision request                         @ ${COMMIT} do:answerTxnDecisionRequest
  if the log has the decision, send it        @ note:findsDecision eval:decision
  if it is not being decided, log ABORT       @ note:abortsUnknown eval:txn

# Participant: another group’s leader
on Prepare, once the lock is free             @ ${COMMIT} note:locks | note:votesNo
  if the balance is too low, vote no          @ note:votesNo eval:txn
  otherwise lock and log PREPARE              @ note:locks eval:txn
after logging PREPARE                         @ ${COMMIT} note:votesYes | note:votesEarly
  wait until the record is chosen             @ rule:replicate-before-voting
  vote yes                                    @ eval:txn
on Decision, if prepared, log it              @ ${COMMIT} note:logsOutcome eval:decision
when it is chosen, unlock; Ack a commit       @ ${COMMIT} note:unlocks | on:accepted send:ack
while in doubt, send Decision requests        @ ${COMMIT} note:inquires eval:silent
a new leader, for each prepared transaction   @ ${COMMIT} note:restoresLock | note:forgetsLock
  lock its accounts again                     @ rule:restore-locks eval:txn

## Waiting and retrying
on a transfer                                 @ ${COMMIT} do:queueBankTransfer
  if it is already decided, respond           @ note:findsDecision
  if the lock is held, wait                   @ note:waitsForLock eval:holder
on Prepare                                    @ ${COMMIT} do:queueTxnPrepare
  if already prepared, vote yes again         @ send:vote !note:locks !note:votesNo
  if the lock is held, wait                   @ note:waitsForLock eval:holder
on any other Decision                         @ ${COMMIT} do:replicateTxnDecision !note:logsOutcome
  Ack a commit that is already logged         @ send:ack
resend Prepare or Commit to every server of a group that has not replied   @ ${COMMIT} do:retryOrAbortTransactions !note:inquires !note:abortsUnanswered
on Ack, stop resending to that group          @ ${COMMIT} do:countParticipantGroupAck
redirect a transfer to its first group        @ ${COMMIT} do:redirectToCoordinatorGroup
reject a malformed transfer                   @ ${COMMIT} do:rejectBankTransfer

# Phase 1: once for all slots
to become leader, such as on a timeout        @ do:startNewBallot
  pick a unique ballot b above all seen       @ eval:ballot
  send PREPARE(b, first unchosen slot)        @ eval:firstSlot
before each command, repeat PREPARE           @ ${LOG} only:!stableLeader do:repeatPhase1 eval:firstSlot
acceptor, on PREPARE(b, from)                 @ on:prepare
  if b ≥ promised                             @ eval:keepsPromise
    promised := b
    reply PROMISE(b, entries ≥ from)          @ eval:reported
  otherwise reply NACK                        @ send:nack
proposer, on a new PROMISE for b              @ do:recordPromise | do:recoverOpenSlots
  if a majority has promised, lead            @ eval:promiseMajority
    learn the slots reported as chosen        @ note:learns eval:learned
    give each other reported slot its highest-ballot value   @ rule:adopt-accepted eval:adopted
    give each gap a no-op                     @ ${LOG} rule:fill-gaps eval:gaps
    next := the last used slot + 1            @ eval:nextSlot

# Phase 2: once per slot
on a command, queue it for slot next          @ ${LOG} do:queuePaxosCommand
leader, for each slot < first unchosen + α    @ ${LOG} note:proposes | note:adopts | note:fillsGap
  accept its value v, and send ACCEPT(b, slot, v, chosen slots)   @ eval:proposed
leader, to log a record v in the next slot    @ ${COMMIT} note:proposes | note:adopts | note:fillsGap
  accept v, and send ACCEPT(b, slot, v, chosen slots)   @ eval:proposed
acceptor, on ACCEPT(b, slot, v, …)            @ on:accept
  if b ≥ promised                             @ eval:keepsPromise
    promised := b; log[slot] := (b, v)        @ eval:accepted
    reply ACCEPTED(b, slot)
  otherwise reply NACK                        @ send:nack
leader, on a new ACCEPTED(b, slot)            @ do:recordSlotAcceptance | note:chosen
  if a majority has accepted, v is chosen     @ eval:acceptMajority
acceptor, before sending anything             @ note:prepares | do:promiseBallot set:promised | note:accepts | note:proposes | note:adopts | note:fillsGap
  write promised and the log to disk          @ rule:promise-is-durable

# Learning and executing
for each slot announced as chosen             @ do:learnAnnouncedSlots note:learns | note:catchesUp
  if its value is from ballot b, learn it     @ note:learns eval:learned
  otherwise ask for it with CATCH-UP          @ note:catchesUp eval:missing
for each chosen slot                          @ ${LOG} note:executes | note:executesEarly | note:waitsForGap
  wait for all earlier slots                  @ rule:execute-in-order eval:gap
  execute it; the leader responds             @ eval:executed
  skip a repeated request                     @ note:skipsRepeated
apply the chosen records in order             @ ${COMMIT} note:executes eval:executed

## Heartbeats and recovery
on starting, wait for a leader                @ on:start !do:startNewBallot routine
an idle leader sends HEARTBEAT(b, chosen slots)   @ do:sendPaxosHeartbeats routine
on HEARTBEAT(b, …)                            @ on:heartbeat routine
  if b ≥ promised, restart the timer          @ do:handlePaxosHeartbeat routine
  otherwise reply NACK                        @ send:nack
on a higher ballot, become a follower         @ do:stepDownAsProposer eval:higher
resend an unanswered request                  @ do:resendAccepts send:accept | do:resendPaxosPrepare
on CATCH-UP, reply CHOSEN(entries)            @ do:answerPaxosCatchUp
on CHOSEN, learn the entries                  @ do:learnChosenValues
a follower redirects a client                 @ do:redirectToPaxosLeader
a leader needs no new ballot                  @ do:noteAlreadyLeader
`

type Step<Type extends MultiPaxosEvent['type'] = MultiPaxosEvent['type']> = PseudocodeHandledEvent<
  MultiPaxosServerState,
  MultiPaxosEventOf<Type>
>
type NoteValues = ReturnType<typeof getNotesEmittedInStep>[number]

/** Returns an evaluator that lists the step's notes with these names. Its line runs only if there is one. */
const listNotes =
  (names: string, format: (values: NoteValues) => string) =>
  (step: Step): PseudocodeLineEvaluation => {
    const texts = [...new Set(getNotesEmittedInStep(step, ...names.split(' ')).map(format))]
    return texts.length > 0 && (texts.length > 6 ? [...texts.slice(0, 2), '…', texts.at(-1)] : texts).join('; ')
  }

const formatSlotValue = ({ slot, value }: NoteValues): string => `slot ${slot}: ${value}`

const testMajority = (
  count: number,
  { members: { length } }: MultiPaxosServerState,
  prefix = '',
): PseudocodeLineEvaluation => [
  count >= majorityOf(length),
  `${prefix}${count} of ${length}; a majority is ${majorityOf(length)}`,
]

/** Returns the slots to which phase 1 gave a value, whether or not the window let the leader propose them yet. */
function listRecoveredSlots(step: Step, areGaps: boolean): PseudocodeLineEvaluation {
  const slots = [
    ...getNotesEmittedInStep(step, areGaps ? 'fillsGap' : 'adopts').map(({ slot }) => Number(slot)),
    ...step.after.recovered.filter(({ isGap }) => isGap === areGaps).map(({ slot }) => slot),
  ]
  return slots.length > 0 && formatSlotsWithNoun(slots)
}

const paxosEvaluators = {
  ballot: ({ before, after }: Step) =>
    `b = ${after.promised}; the highest seen was ${Math.max(before.promised, before.highestSeen)}`,
  firstSlot: listNotes('prepares preparesAgain', ({ slot }) => `every slot from ${slot} on`),
  keepsPromise: ({ before, event: { message } }: Step<'prepare' | 'accept'>): PseudocodeLineEvaluation => [
    message.ballot >= before.promised,
    `b is ${message.ballot}, promised is ${before.promised}`,
  ],
  reported: (step: Step) => String(getNotesEmittedInStep(step, 'promisesAndReports')[0]?.['slots'] ?? 'no entries'),
  promiseMajority: ({ before, after, event }: Step) =>
    testMajority(event.type === 'promise' ? before.promises.length + 1 : after.promises.length, after),
  learned: listNotes('learns', ({ slots }) => String(slots)),
  adopted: (step: Step) => listRecoveredSlots(step, false),
  gaps: (step: Step) => listRecoveredSlots(step, true),
  nextSlot: (step: Step) => `next = ${step.after.nextSlot - getNotesEmittedInStep(step, 'proposes').length}`,
  proposed: listNotes('proposes adopts fillsGap', formatSlotValue),
  accepted: ({ before, event: { message } }: Step<'accept'>) =>
    isSlotKnownChosen(before.log, message.slot)
      ? `slot ${message.slot} is known to be chosen, so its entry stays`
      : `log[${message.slot}] = (${message.ballot}, ${formatPaxosSlotValue(message.value)})`,
  acceptMajority({ before, after, event }: Step) {
    if (event.type !== 'accepted') return testMajority(1, after)
    const { slot } = event.message
    const earlier = before.proposals.find((proposal) => proposal.slot === slot)?.acceptedBy.length ?? 0
    return testMajority(earlier + 1, after, `slot ${slot}: `)
  },
  missing: listNotes('catchesUp', ({ slots }) => String(slots)),
  gap: listNotes('waitsForGap', ({ slot, open }) => `slot ${slot} waits for slot ${open}`),
  executed: listNotes('executes executesEarly', formatSlotValue),
  higher: listNotes('stepsDown', ({ higher, ballot }) => `${higher} > ${ballot}`),
}

const txnEvaluators = {
  txn: listNotes(
    'abortsOverdraft commitsAlone abortsUnknown votesNo locks votesYes votesEarly restoresLock',
    ({ txn, accounts }) => `${txn}, which uses ${accounts}`,
  ),
  asked: listNotes('coordinates', ({ txn, groups }) => `${txn}: ${groups}`),
  allVotedYes({ after, event: { message }, has }: Step<'vote'>): PseudocodeLineEvaluation {
    if (has('note:decidesCommit')) return [true, `${formatPaxosGroupNames(message.txn.groups.slice(1))} voted yes`]
    const entry = findGroupLeaderTxn(after, message.txn)
    return entry?.phase === 'voting' && [false, `no vote from ${formatPaxosGroupNames(entry.waitingFor)} yet`]
  },
  silent: listNotes('abortsUnanswered inquires', ({ txn, groups }) => `${txn}: no reply from ${groups}`),
  decision: listNotes('announces announcesEarly findsDecision logsOutcome', ({ txn, record }) => `${record} ${txn}`),
  holder: listNotes('waitsForLock', ({ txn, holder }) => `${txn} waits for ${holder}`),
}

export const pseudocode: Pseudocode = {
  model: ({ algorithm }: MultiPaxosConfig) => ({
    timing: 'asynchronous; progress needs a period with only one leader',
    links: 'may lose, duplicate and reorder messages',
    failures: `crash-recovery; progress needs a majority${algorithm === 'multi-paxos' ? '' : ' of every group'}`,
  }),
  text,
  evaluators: { ...paxosEvaluators, ...txnEvaluators },
}
