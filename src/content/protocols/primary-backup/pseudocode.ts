import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { chunkedListAt, chunkedListLast } from '../../../core/engine/chunked-list.ts'
import type { Message } from '../../../core/engine/protocol.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type {
  PrimaryBackupConfig,
  PrimaryBackupEventOf,
  PrimaryBackupInputEvent,
  PrimaryBackupServer,
} from './definitions.ts'
import { getLogEndPosition, getLogEntryEpoch, isLogUpToDate, type LogEndPosition } from './replicated-log.ts'
import { getMsSincePrimaryContact } from './rules/backup.ts'
import { getAckableLogLength, isActingAsPrimary } from './rules/primary.ts'

const AUTOMATIC = 'only:failover=automatic'

/** Log shipping as in MySQL and PostgreSQL, and elections as in MongoDB. The code's `epoch` is called the term. */
const text = `
# Primary
on write(x, v), append it to the log           @ do:serveRequestAsPrimary set:disk eval:appended
  send the entry to all backups                @ send:ship
  keep it for the next batch                   @ only:ack=async only:shipEveryMs
periodically send the new entries              @ do:shipLogBatch send:ship only:shipEveryMs
on ack(n) from a backup                        @ do:handleLogShippingAck routine
  acked[backup] := n                           @ eval:acked
  on a mismatch, go back and resend            @ note:goesBack eval:rewound
reply OK to a write                            @ eval:hasWaitingWrite
  at once, without waiting for a backup        @ only:ack=async
  once one backup has it                       @ eval:isReplicated only:ack=semi-sync
  once a majority of the servers has it        @ eval:isReplicated only:ack=majority
  once all synchronous backups have it         @ eval:isReplicated only:ack=sync
on read(x), reply with its last value, even if it is not committed   @ do:serveRequestAsPrimary eval:read
periodically send a heartbeat                  @ do:sendHeartbeatsToBackups | do:shipLogBatch !send:ship routine

# Backup
on entries or a heartbeat                      @ do:appendEntriesOnBackup | do:rejectStalePrimary routine
  if its term is older, reject it              @ note:fenced eval:staleTerm rule:fencing
  follow the sender as the new primary         @ note:follows eval:followed
  reset the failure timer                      @ do:appendEntriesOnBackup routine
  if earlier entries differ, report it         @ do:appendEntriesOnBackup eval:mismatch
  roll back conflicting writes                 @ note:rolledBack eval:rolledBack
  append the new entries                       @ eval:stored
  reply ack(last matching index)               @ do:appendEntriesOnBackup eval:ackSent routine
on a client request, redirect it               @ do:redirectToPrimary

# Failover
on failure timeout                             @ on:detectTimeout eval:silence
  wait for an operator                         @ only:failover=manual
  hold a pre-vote, then an election            @ ${AUTOMATIC} rule:majority-to-promote
  take over at once                            @ ${AUTOMATIC} only:!majority-to-promote
on an operator’s promote, take over            @ do:promoteByOperator only:failover=manual
on a vote request, grant it if                 @ on:requestVote eval:isRealVote ${AUTOMATIC}
  the vote for that term is still free         @ eval:voteIsFree
  and its log is at least as up to date        @ !note:refusesOld !note:refusesTaken eval:logIsUpToDate rule:up-to-date-log-wins
with votes from a majority, take over          @ in:candidate.election do:recordFailoverVote | do:winFailoverElection eval:votes ${AUTOMATIC}
to take over, in a new term                    @ to:primary !on:start eval:newTerm
  apply the log, append a no-op, send it
on a higher term, become a backup              @ if:hasHigherEpoch eval:higherTerm

## Pre-vote and step-down
on a pre-vote request, grant it unless a primary is alive or this server is the better candidate   @ on:requestVote eval:preVote ${AUTOMATIC}
  withdraw from its own pre-vote               @ do:withdrawCandidacy
with pre-votes from a majority                 @ in:candidate.dryRun do:recordFailoverVote | do:startFailoverElection eval:preVotes ${AUTOMATIC}
  term += 1, vote for self, request votes
on an operator’s promote, start an election    @ do:forceFailoverElection ${AUTOMATIC} only:majority-to-promote
on an operator’s promote, take over            @ do:promoteByOperator ${AUTOMATIC} only:!majority-to-promote
as primary, step down if no majority responds  @ do:stepDownAsPrimary eval:steppedDown ${AUTOMATIC}

## Restarts, retries and other requests
at first, one server is the primary            @ do:startAsInitialPrimary routine
on start, become a backup                      @ do:startAsStandby routine
a restarted primary resumes its role           @ do:resumeAsPrimary only:failover=manual
on a retried write, do not append it again     @ note:recognised
on insert(v), write to the highest id + 1      @ note:firstRow | note:nextRow eval:rowId
if no backup acknowledges in time, stop waiting for backups   @ note:fellBack only:ack=semi-sync
wait again once a backup has caught up         @ note:waitsAgain
an operator sets the synchronous backups       @ do:setSyncStandbys
periodically save a snapshot                   @ do:takePrimaryBackupSnapshot only:snapshotEveryMs routine
on restore(x), load x from the snapshot        @ do:startSnapshotRestore
  fail if the snapshot has no x                @ note:noSnapshot
while restoring, serve no other request        @ do:rejectWhileRestoring
when x is loaded, reply with its value         @ do:finishKeyRestoreOnPrimary
`

type Step<Type extends PrimaryBackupInputEvent['type'] = PrimaryBackupInputEvent['type']> = PseudocodeHandledEvent<
  PrimaryBackupServer,
  PrimaryBackupEventOf<Type>
>
type AppendStep = Step<'ship' | 'heartbeat'>

const getNoteValue = (step: Step, name: string, ...notes: readonly string[]): string =>
  String(getNotesEmittedInStep(step, ...notes)[0]?.[name])

const getAckedLength = ({ primaryState }: PrimaryBackupServer, id: string): number =>
  primaryState?.backups[id]?.ackedLength ?? 0

/** Returns the log index of the write that this step appends, or of the oldest waiting write that it affects. */
function getWaitingIndex({ before, after, event, has }: Step): number | undefined {
  if (has('do:serveRequestAsPrimary')) return has('set:disk') ? after.disk.log.length : undefined
  const oldest = before.primaryState?.unacked[0]?.length
  if (oldest === undefined || !after.primaryState) return undefined
  if (event.type !== 'shipAck') return has('do:setSyncStandbys') ? oldest : undefined
  return getAckedLength(before, event.from) < oldest && getAckedLength(after, event.from) >= oldest ? oldest : undefined
}

const isLogMatching = ({ before, event: { message } }: AppendStep): boolean =>
  getLogEntryEpoch(before.disk.log, message.length) === message.lastEpoch

const formatLogEnd = ({ length, lastEpoch }: LogEndPosition): string =>
  length === 0 ? 'empty log' : `last term ${lastEpoch}, index ${length}`

/** Returns an evaluator for a count of votes. `won` is the note that is emitted when they reach a majority. */
const countVotes =
  (won: string) =>
  (step: Step): PseudocodeLineEvaluation => {
    const { members, votes } = step.after
    const hasWon = step.has(`note:${won}`)
    const count = hasWon ? getNoteValue(step, 'votes', won) : votes.length
    return [hasWon, `${count} of ${members.length}; a majority is ${majorityOf(members.length)}`]
  }

const primaryEvaluators = {
  appended({ after: { disk } }: Step) {
    const write = chunkedListLast(disk.log)?.write
    return `entry ${disk.log.length}: ${write?.key} = ${String(write?.value)}`
  },
  acked({ before, after, event: { from } }: Step<'shipAck'>) {
    const [old, current] = [getAckedLength(before, from), getAckedLength(after, from)]
    return current > old && `acked[${from}] goes from ${old} to ${current}`
  },
  rewound: (step: Step) => `from entry ${getNoteValue(step, 'next', 'goesBack')}`,
  hasWaitingWrite: (step: Step) => getWaitingIndex(step) !== undefined,
  isReplicated(step: Step): PseudocodeLineEvaluation {
    const { after, event, node } = step
    const index = getWaitingIndex(step) ?? 0
    if (!isActingAsPrimary(after)) return undefined
    if (event.config.ack === 'semi-sync' && after.primaryState.isAsyncFallback)
      return 'not waiting, because an earlier wait timed out'
    const holders = after.members.filter((id) => id === node || getAckedLength(after, id) >= index)
    const names = holders.length > 5 ? '' : `${holders.join(', ')}: `
    const isOld =
      event.config.ack === 'majority' && chunkedListAt(after.disk.log, index - 1)?.epoch !== after.disk.epoch
    const values = `entry ${index} is on ${names}${holders.length} of ${after.members.length}`
    return [index <= getAckableLogLength(after, event.config), isOld ? `${values}; it is from an older term` : values]
  },
  read(step: Step<'request'>) {
    const { op, key = 'x' } = step.event.message
    const [response] = getMessagesSentInStep<ClientResponseMessage & Message>(step, 'response')
    return op === 'read' && `${key} = ${String(response?.message.value ?? 'nothing')}`
  },
  rowId: (step: Step) => `id ${getNoteValue(step, 'id', 'firstRow', 'nextRow')}`,
}

const backupEvaluators = {
  staleTerm: ({ before, event }: AppendStep) => `term ${event.message.epoch} < own term ${before.disk.epoch}`,
  followed: ({ event }: AppendStep) => `${event.from}, term ${event.message.epoch}`,
  mismatch(step: AppendStep) {
    const { length, lastEpoch } = step.event.message
    const { log } = step.before.disk
    if (isLogMatching(step)) return false
    return length > log.length
      ? `entry ${length} is missing`
      : `entry ${length} has term ${getLogEntryEpoch(log, length)}, not ${lastEpoch}`
  },
  rolledBack: (step: Step) => getNoteValue(step, 'writes', 'rolledBack'),
  stored: ({ before, after }: Step) =>
    before.disk.log !== after.disk.log && `the log now ends at index ${after.disk.log.length}`,
  ackSent(step: AppendStep) {
    const { message } = step.event
    return isLogMatching(step) && `ack(${message.length + (message.type === 'ship' ? message.entries.length : 0)})`
  },
}

const PRE_VOTE_REFUSALS = {
  refusesAsPrimary: 'this server is the primary',
  refusesNeedless: 'a primary was heard recently',
  refusesOld: 'the term is not higher',
  refusesRival: 'this server has priority',
  refusesBehind: 'the candidate’s log is behind',
}

const failoverEvaluators = {
  silence: ({ before, event }: Step) => `no primary heard for ${getMsSincePrimaryContact(before, event)} ms`,
  isRealVote: ({ event }: Step<'requestVote'>) => !event.message.dryRun,
  voteIsFree({ before: { disk }, event: { from, message } }: Step<'requestVote'>): PseudocodeLineEvaluation {
    if (message.epoch < disk.epoch) return [false, `term ${message.epoch} is over; own term is ${disk.epoch}`]
    const vote = message.epoch > disk.epoch ? null : disk.votedFor
    return [vote === null || vote === from, `vote in term ${message.epoch}: ${vote ?? 'none yet'}`]
  },
  logIsUpToDate: ({
    before: { disk },
    event: { from, message },
    node,
  }: Step<'requestVote'>): PseudocodeLineEvaluation => [
    isLogUpToDate(message, disk.log),
    `${from}: ${formatLogEnd(message)}; ${node}: ${formatLogEnd(getLogEndPosition(disk.log))}`,
  ],
  preVote({ event, has }: Step<'requestVote'>) {
    const refusal = Object.entries(PRE_VOTE_REFUSALS).find(([note]) => has(`note:${note}`))
    return event.message.dryRun && (refusal ? `refused: ${refusal[1]}` : `granted to ${event.from}`)
  },
  votes: countVotes('elected'),
  preVotes: countVotes('stands'),
  newTerm: ({ after }: Step) => `term ${after.disk.epoch}`,
  higherTerm: ({ before, after }: Step) => `term ${after.disk.epoch} > own term ${before.disk.epoch}`,
  steppedDown: (step: Step) => `no majority for ${getNoteValue(step, 'silentMs', 'steppedDown')} ms`,
}

function describeFailureLimit(ack: PrimaryBackupConfig['ack'], failover: PrimaryBackupConfig['failover']): string {
  if (ack === 'sync') return 'writes need all synchronous backups'
  return ack === 'majority' && failover === 'automatic'
    ? 'progress needs a majority'
    : 'a failover can lose acknowledged writes'
}

export const pseudocode: Pseudocode = {
  model: ({ ack, failover }: PrimaryBackupConfig) => ({
    timing:
      failover === 'automatic'
        ? 'partially synchronous'
        : 'asynchronous; an operator must promote a backup only if the primary is down',
    links: 'may lose, duplicate and reorder messages',
    failures: `crash-recovery; ${describeFailureLimit(ack, failover)}`,
  }),
  text,
  evaluators: { ...primaryEvaluators, ...backupEvaluators, ...failoverEvaluators },
}
