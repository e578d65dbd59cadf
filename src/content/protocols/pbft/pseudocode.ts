import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { getMatchingPbftReplies, type PbftClientState } from './client.ts'
import type { PbftEvent, PbftEventOf, PbftReplicaState } from './definitions.ts'
import { formatPreparedCertificates, type PbftViewChangeMessage } from './messages.ts'
import {
  getHighWaterMark,
  getMatchingPbftVoters,
  getPbftFaultBound,
  getPbftLogSlot,
  getPbftQuorumSize,
  getPrimaryOfPbftView,
} from './replica-state-helpers.ts'

/** The names follow the paper: view v, sequence number n, request m, water marks h and H, and the sets P, V and O. */
const text = `
# Client
send REQUEST(m) to the primary              @ client on:op eval:clientPrimary
on a timeout, resend it to all replicas     @ client on:retryTimeout
on REPLY(result)                            @ client in:waiting on:reply
  wait for f + 1 matching replies           @ eval:replies rule:matching-replies
    accept the result                       @ return:ok

# Normal case
on REQUEST(m)                               @ on:request
  if m was executed, resend the last REPLY  @ note:repliesAgain
  otherwise wait for m to execute           @ do:trackPendingPbftRequest
    a backup relays m to the primary        @ note:relays
primary: for a new m, if the next n ≤ H     @ do:sendPrePrepare eval:assigned
  send PRE-PREPARE(v, n, m) to the backups
on PRE-PREPARE, PREPARE or COMMIT           @ on:prePrepare | on:prepare | on:commit
  check the signatures                      @ rule:unforgeable-signatures
  if v is not an old view, and h < n ≤ H    @ eval:isAcceptable
    log the message                         @ !note:conflicts
    but reject a second m for (v, n)        @ note:conflicts eval:conflict
backup: on logging PRE-PREPARE(v, n, m) in view v   @ do:sendPbftPrepare eval:accepted
  send PREPARE(v, n, D(m)) to all others
when it has the PRE-PREPARE and 2f matching PREPAREs from backups   @ do:sendPbftCommit | on:prepare do:recordPbftVote eval:prepares
  m is prepared                             @ do:sendPbftCommit
  the quorum is 2f + 1, with the primary    @ do:sendPbftCommit eval:quorum rule:large-quorums
  send COMMIT(v, n, D(m)) to all others     @ do:sendPbftCommit only:commit-phase
when m is prepared and has 2f + 1 matching COMMITs   @ do:markPbftRequestCommitted | on:commit do:recordPbftVote | note:preparedOnly eval:commits rule:commit-phase
  m is committed                            @ do:markPbftRequestCommitted | note:preparedOnly
when n is committed and n − 1 is executed   @ do:executeNextPbftRequest eval:executed
  execute m, unless it is null or a duplicate   @ note:executes
  send REPLY(result) to the client          @ note:executes eval:result

# View change
while waiting for a request, or with 2f + 1 VIEW-CHANGEs   @ do:startViewChangeTimer
  run a timer, doubled for each failed view change   @ eval:timeout
on a timeout, or on VIEW-CHANGEs for later views from f + 1 replicas   @ do:suspectPbftPrimary | do:joinPbftViewChange eval:whyLeaving
  leave the view; v := the later view       @ eval:view
  P := the prepared certificates above h    @ eval:certificates
  send VIEW-CHANGE(v, h, P) to all others
on VIEW-CHANGE, log it                      @ on:viewChange eval:viewChanges
primary of v: with 2f + 1 VIEW-CHANGEs V    @ do:sendNewView eval:signers
  O := for each n after V’s last checkpoint, the m prepared in the highest view, or null   @ eval:carried
  send NEW-VIEW(v, V, O); enter view v
on NEW-VIEW(v, V, O) for a new view         @ else:isOutdatedNewView
  if V has 2f + 1 VIEW-CHANGEs for v        @ eval:hasEnoughViewChanges
    and O follows from V                    @ eval:followsFromV rule:check-new-view
      enter view v; log the PRE-PREPAREs in O   @ eval:carried

## Checkpoints
after executing a multiple of K             @ do:takePbftCheckpoint eval:checkpoint
  send CHECKPOINT(n, digest) to all others
on CHECKPOINT, log it                       @ on:checkpoint
with proof from 2f + 1 matching CHECKPOINTs   @ note:stabilizes
  discard the log up to n; h := n; H := h + 2K   @ eval:waterMarks

## Retransmission and state transfer
after a restart, or if messages may be missing   @ do:sendPbftStatus
  send STATUS(v, h, last executed) to all others   @ eval:status
on STATUS                                   @ on:status routine
  resend the messages that the sender lacks   @ note:resends eval:resent
  if it lacks a stable checkpoint, send STATE   @ note:sendsState
on STATE(state, proof)                      @ on:state
  if the state has the digest in the proof  @ eval:matchesDigest
    install it, if it is newer              @ note:installsState
`

type Step<Type extends PbftEvent['type'] = PbftEvent['type']> = PseudocodeHandledEvent<
  PbftReplicaState,
  PbftEventOf<Type>
>
type NoteValues = ReturnType<typeof getNotesEmittedInStep>[number]

const formatNotes =
  (format: (values: NoteValues) => string, ...names: readonly string[]) =>
  (step: Step): string =>
    getNotesEmittedInStep(step, ...names)
      .map(format)
      .join('; ')

const formatSlot = ({ seq, request }: NoteValues) => `n = ${seq}, m = ${request}`

/** Shows the quorums that the step completed, or else the count for the vote that it received. */
function countVotes(step: Step, phase: 'prepares' | 'commits', ...notes: readonly string[]): PseudocodeLineEvaluation {
  const reached = formatNotes((values) => `${formatSlot(values)}: ${values[phase]}`, ...notes)(step)
  if (reached) return [true, reached]
  const { after, event } = step
  if (event.type !== 'prepare' && event.type !== 'commit') return false
  const { message, config } = event
  const slot = getPbftLogSlot(after.log, message.seq)
  const isPreparing = phase === 'prepares'
  if ((isPreparing ? slot.prepared : slot.committed)?.view === message.view) return false
  const count = getMatchingPbftVoters(slot[phase], message).length
  const needed = getPbftQuorumSize(after, config) - (isPreparing ? 1 : 0)
  const lack = isPreparing ? ', but no matching PRE-PREPARE' : ', but m is not prepared'
  return [
    false,
    `n = ${message.seq}, m = ${message.request.operation}: ${count} of ${needed}${count < needed ? '' : lack}`,
  ]
}

const evaluators = {
  clientPrimary: ({ after }: PseudocodeHandledEvent<PbftClientState>) =>
    `m = ${after.request.operation}, to ${getPrimaryOfPbftView(after, after.view)}`,
  replies({
    before,
    event,
    has,
  }: PseudocodeHandledEvent<PbftClientState, PbftEventOf<'reply'>>): PseudocodeLineEvaluation {
    if (event.message.timestamp !== before.request.timestamp) return [false, 'this reply is for another request']
    const count = getMatchingPbftReplies(before, event.message).length
    const needed = getPbftFaultBound(before.members.length) + 1
    return [has('return:ok'), `${count} of ${needed} with the result ${event.message.result}`]
  },
  assigned: formatNotes(formatSlot, 'assigns'),
  isAcceptable({ before, event, has }: Step<'prePrepare' | 'prepare' | 'commit'>): PseudocodeLineEvaluation {
    const { view, seq } = event.message
    const low = before.stable.seq
    const values = `v = ${view}, own view ${before.view}; h = ${low}, n = ${seq}, H = ${getHighWaterMark(low, event.config)}`
    return [has('else:isOutsideWaterMarks'), values]
  },
  conflict: formatNotes(({ accepted, request }) => `it has ${accepted}, not ${request}`, 'conflicts'),
  accepted: formatNotes(formatSlot, 'acceptsPrePrepare'),
  prepares: (step: Step) => countVotes(step, 'prepares', 'prepared', 'preparedOnly'),
  quorum({ after, event }: Step) {
    const { length } = after.members
    const f = getPbftFaultBound(length)
    const size = getPbftQuorumSize(after, event.config)
    return size === 2 * f + 1 ? `f = ${f}, so ${size}` : `${length} replicas need ⌈(${length} + f + 1)/2⌉ = ${size}`
  },
  commits: (step: Step) => countVotes(step, 'commits', 'committed'),
  executed: formatNotes(formatSlot, 'executes', 'executesNull', 'skipsDuplicate'),
  result: formatNotes(({ result, client }) => `${result} to ${client}`, 'executes'),
  timeout({ effects }: Step) {
    const timer = effects.findLast((effect) => effect.type === 'startTimer' && effect.params.name === 'view')
    return timer?.type === 'startTimer' && `${microsToMs(timer.params.range[0])} ms`
  },
  whyLeaving: (step: Step) => formatNotes(({ replicas }) => `from ${replicas}`, 'joins')(step) || 'timeout',
  view: ({ after }: Step) => `v = ${after.view}`,
  certificates(step: Step) {
    const [sent] = getMessagesSentInStep<PbftViewChangeMessage>(step, 'viewChange')
    return !sent || `P = ${formatPreparedCertificates(sent.message.prepared)}`
  },
  viewChanges: ({ event: { message } }: Step<'viewChange'>) =>
    `v = ${message.view}, P = ${formatPreparedCertificates(message.prepared)}`,
  signers: formatNotes(({ replicas }) => `from ${replicas}`, 'startsView'),
  carried: formatNotes(({ proposals }) => `O = ${proposals}`, 'startsView', 'entersView'),
  hasEnoughViewChanges: ({ before, event, has }: Step<'newView'>): PseudocodeLineEvaluation => [
    !has('note:rejectsFewViewChanges'),
    `${event.message.viewChanges.length} of ${getPbftQuorumSize(before, event.config)}`,
  ],
  followsFromV(step: Step): PseudocodeLineEvaluation {
    const mismatch = formatNotes(
      ({ proposals, expected }) => `O = ${proposals}, not ${expected}`,
      'rejectsNewView',
    )(step)
    return [mismatch === '', mismatch || 'recomputing O gives the same']
  },
  checkpoint: formatNotes(({ seq }) => `n = ${seq}`, 'takesCheckpoint'),
  waterMarks: formatNotes(({ seq, high }) => `h = ${seq}, H = ${high}`, 'stabilizes'),
  status: ({ after }: Step) => `v = ${after.view}, h = ${after.stable.seq}, last executed ${after.service.seq}`,
  resent: formatNotes(({ messages }) => String(messages), 'resends'),
  matchesDigest: ({ event, has }: Step<'state'>): PseudocodeLineEvaluation => [
    has('do:installTransferredState'),
    `checkpoint ${event.message.checkpoint.seq}`,
  ],
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous for safety; partially synchronous for liveness',
    links: 'lose, duplicate and reorder messages; all messages are signed',
    failures:
      'at most f of 3f + 1 replicas are Byzantine; a replica that crashes counts as one of them, even after a restart',
  }),
  text,
  evaluators,
}
