import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { getPrimaryOfVrView, type VrEvent, type VrEventOf, type VrReplicaState } from './definitions.ts'

/** Follows Liskov and Cowling 2012, §4.1 to §4.3 and §5.2. */
const text = `
# Normal operation
on REQUEST at the primary                   @ on:request in:normal.primary
  if the request is new for this client     @ eval:isNewRequest
    op-number += 1; append it to the log    @ eval:opNumber
    send PREPARE(v, request, n, k) to all   @ eval:numbers
  if it was executed, resend the REPLY      @ note:repeatsReply
on PREPARE(v, request, n, k) at a backup    @ do:sendPrepareOk
  if n = op-number + 1, append the request  @ eval:isNext
  send PREPARE-OK(v, op-number)             @ eval:opNumber
on PREPARE-OK(v, n) at the primary          @ do:recordPrepareOk
  if f backups acknowledged a new entry     @ eval:hasQuorum
    commit and execute the log up to it     @ eval:commitNumber
    send REPLY to the client                @ send:response
when the primary is idle                    @ on:commitTimeout routine
  send COMMIT(v, k) to the backups          @ send:commit routine
  resend a PREPARE that it still waits on   @ send:prepare
on PREPARE or COMMIT at a backup            @ do:learnCommitNumber routine
  restart the view change timer             @ routine
  execute the log up to commit-number k     @ note:learnsCommit eval:commitNumber

# View change
on a timeout or a later view change         @ do:suspectVrPrimary | do:abandonViewChange | do:joinVrViewChange
  advance view-number; write it to disk     @ eval:viewNumber
  status := view-change
  send START-VIEW-CHANGE(v) to all
on START-VIEW-CHANGE(v)                     @ do:recordStartViewChange
  once f other replicas have sent it        @ eval:hasJoined
    v′ := the latest normal view            @ eval:normalView
    send DO-VIEW-CHANGE(v, log, v′, n, k) to replica v mod (2f + 1)   @ eval:newPrimary
on DO-VIEW-CHANGE at the new primary        @ do:recordDoViewChange | note:countsOwnLog
  once it has f + 1, including its own      @ eval:hasLogs
    keep only the logs with the highest v′  @ rule:latest-normal-view-wins eval:normalViews
    log := the one with the highest n       @ eval:chosenLog
    execute it up to the highest k          @ eval:commitNumber
    status := normal
    send START-VIEW(v, log, n, k) to all    @ eval:numbers
on START-VIEW(v, log, n, k)                 @ do:handleStartView
  replace the log; status := normal         @ eval:numbers
  execute the log up to k
  if n > k, send PREPARE-OK(v, n)           @ send:prepareOk

# Recovery
after a restart, with an empty log          @ note:startsRecovery | note:skipsRecovery
  status := recovering; send RECOVERY(nonce) to all   @ rule:recover-first eval:nonce
on RECOVERY(nonce)                          @ on:recovery
  if status = normal                        @ eval:isNormal
    send RECOVERY-RESPONSE(v, nonce)
    the primary adds its log, n and k       @ in:normal.primary eval:numbers
on RECOVERY-RESPONSE(v, nonce)              @ do:recordRecoveryResponse
  ignore it if the nonce differs            @ rule:check-nonce note:rejectsNonce eval:nonces
  once it has f + 1, including one from the primary of the latest view   @ !note:rejectsNonce eval:hasResponses
    copy that primary’s state               @ eval:opNumber
    status := normal                        @ !do:resumeViewChange
    if the disk has a later view, resume that view change instead   @ do:resumeViewChange eval:viewNumber

## State transfer
if PREPARE or COMMIT shows a gap in the log   @ do:requestMissingEntries
  send GET-STATE(v, op-number)              @ eval:opNumber
if it is from a view that started without this replica   @ do:requestStateOfNewView
  view-number := v; write it to disk        @ eval:viewNumber
  status := view-change; keep the log
  send GET-STATE(v, commit-number)          @ eval:commitNumber
on GET-STATE(v, n) at the primary           @ do:sendVrNewState
  send NEW-STATE with the log after n
on NEW-STATE                                @ do:installVrNewState
  in a new view, truncate the log to commit-number   @ in:viewChange.stateTransfer
  append the entries; status := normal      @ eval:numbers
  execute the log up to k
  if n > k, send PREPARE-OK(v, n)           @ send:prepareOk

## Other cases
at the start, the primary of view v is replica v mod (2f + 1), counting from 0   @ do:skipRecoveryIfRestarted routine eval:newPrimary
ignore a message from an earlier view       @ do:ignoreEarlierVrView routine
a backup refers a client to the primary     @ do:redirectToVrPrimary eval:newPrimary
drop a REQUEST unless status = normal       @ do:dropRequestWhileUnavailable
while recovering, take part in nothing      @ do:ignoreWhileRecovering routine
on a timeout before f others have joined, resend START-VIEW-CHANGE   @ do:noteViewChangeLacksQuorum
on a timeout while recovering, resend RECOVERY   @ on:recoveryTimeout
`

type Step<Type extends VrEvent['type'] = VrEvent['type']> = PseudocodeHandledEvent<VrReplicaState, VrEventOf<Type>>

const getQuorum = ({ after }: Pick<Step, 'after'>): number => majorityOf(after.members.length)

/** Returns the DO-VIEW-CHANGE messages that the new primary has after this step. Starting the view deletes them. */
function getOfferedLogs({ before, after, event, has }: Step) {
  if (!has('do:startViewWithBestLog')) return Object.entries(after.doViewChanges)
  const received = event.type === 'doViewChange' && { [event.from]: event.message }
  return Object.entries({ [before.self]: before, ...before.doViewChanges, ...received })
}

const evaluators = {
  isNewRequest({ before, event: { message }, has }: Step<'request'>): PseudocodeLineEvaluation {
    const { session, serial } = message
    const latest = Math.max(before.clientTable[session]?.serial ?? 0, before.preparedRequests[session] ?? 0)
    return [has('if:isNewClientRequest'), `request-number is ${serial}, the client’s latest was ${latest}`]
  },
  opNumber: ({ after }: Step) => `op-number is ${after.log.length}`,
  commitNumber: ({ after }: Step) => `commit-number is ${after.commitNumber}`,
  viewNumber: ({ after }: Step) => `view-number is ${after.viewNumber}`,
  numbers: ({ after }: Step) => `v = ${after.viewNumber}, n = ${after.log.length}, k = ${after.commitNumber}`,
  isNext: ({ before, event, has }: Step<'prepare'>): PseudocodeLineEvaluation => [
    has('note:appends'),
    `n is ${event.message.opNumber}, op-number was ${before.log.length}`,
  ],
  hasQuorum(step: Step<'prepareOk'>): PseudocodeLineEvaluation {
    const { before, after, event, has } = step
    if (event.message.opNumber <= before.commitNumber) {
      return [false, `operation ${event.message.opNumber} is already committed`]
    }
    const opNumber = has('note:commits') ? after.commitNumber : before.commitNumber + 1
    const backups = after.members.filter((id, i) => id !== after.self && (after.acknowledged[i] ?? 0) >= opNumber)
    return [has('note:commits'), `${backups.length} acknowledged operation ${opNumber}; f = ${getQuorum(step) - 1}`]
  },
  hasJoined(step: Step): PseudocodeLineEvaluation {
    if (step.has('do:sendDoViewChange')) {
      return [true, `from ${getNotesEmittedInStep(step, 'sendsLog', 'countsOwnLog')[0]?.['senders']}`]
    }
    const [count, needed] = [step.after.startViewChangeSenders.length, getQuorum(step) - 1]
    if (step.has('in:viewChange.stateTransfer') && step.has('!do:joinVrViewChange'))
      return [false, 'the view has started']
    return [false, count < needed ? `has ${count}, needs ${needed}` : 'it has already sent its log']
  },
  normalView: ({ before }: Step) => `v′ = ${before.lastNormalView}`,
  newPrimary({ after }: Step) {
    const primary = getPrimaryOfVrView(after, after.viewNumber)
    return `the primary of view ${after.viewNumber} is ${primary === after.self ? 'this replica' : primary}`
  },
  hasLogs(step: Step): PseudocodeLineEvaluation {
    const owners = getOfferedLogs(step).map(([owner]) => owner)
    return [step.has('do:startViewWithBestLog'), `from ${owners.join(', ')}; needs ${getQuorum(step)}`]
  },
  normalViews: (step: Step) =>
    getOfferedLogs(step)
      .map(([owner, { lastNormalView, log }]) => `${owner}: v′ = ${lastNormalView}, n = ${log.length}`)
      .join('; '),
  chosenLog: (step: Step) =>
    `${getNotesEmittedInStep(step, 'startsView', 'startsViewWithLongest')[0]?.['owner']}’s log, n = ${step.after.log.length}`,
  nonce: ({ after }: Step) => `nonce is ${after.disk.nonce}`,
  isNormal: ({ has }: Step): PseudocodeLineEvaluation =>
    has('do:answerRecoveryRequest')
      ? [true, 'status is normal']
      : [false, `status is ${has('in:recovering') ? 'recovering' : 'view-change'}`],
  nonces: ({ after, event }: Step<'recoveryResponse'>) => `it has ${event.message.nonce}, expected ${after.disk.nonce}`,
  hasResponses(step: Step): PseudocodeLineEvaluation {
    const [recovered] = getNotesEmittedInStep(step, 'recovers')
    if (recovered) return [true, `has ${recovered['count']}; the primary is ${recovered['primary']}`]
    const [count, needed] = [Object.keys(step.after.recoveryResponses).length, getQuorum(step)]
    return [false, count < needed ? `has ${count}, needs ${needed}` : 'none is from that primary']
  },
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous; progress needs a period of timely messages',
    links: 'lose, duplicate and reorder messages',
    failures:
      'crash-recovery with the log in memory; at most f of 2f + 1 replicas are crashed or recovering at once (with an even number, read f + 1 as a majority)',
  }),
  text,
  evaluators,
}
