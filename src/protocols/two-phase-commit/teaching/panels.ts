import {
  getNotesEmittedInStep,
  microsToMs,
  type MessageCardField,
  type MessageComplexity,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateOf,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { findRecord, getRecentRecords, getTxnsInCurrentBlock, MAX_SHOWN_TXNS } from '../disk.ts'
import { formatChange, type Config, type Message, type NoteName, type On } from '../spec.ts'
import type { ThreePhaseCoordinatorState } from '../three-phase.ts'
import { getVoting, type Coordinator, type State } from '../two-phase.ts'

const only = 'only:algorithm=three-phase'

const threePhase = `# Phase 2: pre-commit
coordinator, on a vote                            @ do:recordYesVote | do:sendPreCommits | do:abortOnNoVote ${only}
  if all participants have voted yes              @ line:allVotedYes show:votes code:isLastYesVote
    log and send PRE-COMMIT to all
  if the vote is no, send Abort to all, an error to the client   @ do:abortOnNoVote
coordinator, on vote timeout, send Abort to all, an error to the client   @ do:abortOnVoteTimeout show:missingVotes ${only}
participant, on PRE-COMMIT                        @ on:preCommit do:acceptPreDecision ${only}
  become pre-committed, send ACK

# Phase 3: commit
coordinator, after PRE-COMMIT                     @ on:ack do:recordResponder | do:commitAfterAcks | do:commitOnAckTimeout | do:noteTooFewAcks ${only}
  wait for all ACKs or the timeout                @ show:acks rule:wait-for-acks
  if no majority has sent an ACK, ask the participants for the decision   @ do:noteTooFewAcks only:requireMajority
  log and send Commit to all, OK to the client    @ do:commitAfterAcks | do:commitOnAckTimeout
participant, on the decision                      @ do:applyDecision ${only}
  on Commit, apply the change, send Ack           @ note:obeysCommit show:applied
  on Abort, discard the change                    @ note:obeysAbort
  log the outcome, unlock the account

# Termination protocol
undecided participant, on timeout                 @ do:waitForNextCoordinator | do:requestStates ${only}
  if it is next in order, become the coordinator, ask all for their state   @ line:isNext
  otherwise wait for the next participant         @ do:waitForNextCoordinator
participant, on a state request                   @ on:stateRequest send:stateReport ${only}
  if it has not voted, abort                      @ note:abortsUnprepared
  reply with its state
new coordinator, record a state or an ACK         @ do:recordState ${only}
with all states, or on timeout                    @ if:hasAbortedParticipant | else:hasAbortedParticipant show:states ${only}
  if any aborted, abort, send Abort to all        @ if:hasAbortedParticipant
  else if any committed, commit, send Commit to all   @ if:hasCommittedParticipant
  else if no majority replied, block              @ if:lacksMajority only:requireMajority
  else if any is pre-committed, send PRE-COMMIT to the uncertain ones   @ do:preCommitUncertain only:!requireMajority
  else all are uncertain: abort, send Abort to all   @ do:abortBecauseAllUncertain only:!requireMajority
  else if any is pre-committed, and a majority is pre-committed or uncertain, send PRE-COMMIT   @ do:preCommitUncertain only:requireMajority
  else if at least half are pre-aborted or uncertain, send PRE-ABORT; else block   @ else:canAbortWithoutPreAbort only:requireMajority
uncertain participant, on PRE-ABORT, become pre-aborted, send ACK   @ on:preAbort do:acceptPreDecision ${only} only:requireMajority
with all ACKs, or on timeout                      @ do:decideAfterAcks | else:hasAckQuorum ${only}
  commit, send Commit to all                      @ do:decideAfterAcks show:quorum only:!requireMajority
  commit if a majority is pre-committed, abort if at least half are pre-aborted; send the decision to all   @ do:decideAfterAcks show:quorum only:requireMajority
  otherwise block                                 @ else:hasAckQuorum only:requireMajority`

const threePhaseRecovery = `coordinator, after a restart with PRE-COMMIT logged or without enough ACKs   @ do:askParticipants | do:adoptDecision | on:inquiry do:recordResponder ${only}
  ask the participants for the decision           @ do:askParticipants
  adopt the decision that one reports             @ do:adoptDecision
  commit if all have restarted without a decision @ do:commitAfterTotalFailure only:!requireMajority
participant, after a restart with a yes vote on disk, ask all for the decision and stay out of the termination protocol   @ do:recoverInDoubt | do:keepWaiting ${only} only:!requireMajority
participant, on restart, resume in the logged state   @ do:rejoin ${only} only:requireMajority
on a decision request, reply if the decision is known; a node with no record of the transaction aborts it   @ on:inquiry send:verdict ${only}`

/** Follows Bernstein, Hadzilacos and Goodman, §7.4, with presumed abort. */
const text = `
# Phase 1: voting
coordinator, on the next transfer                 @ do:startVoting show:transfer
  send Prepare to each participant
participant, on Prepare                           @ on:prepare set:disk code:voteYes
  if the account is unlocked and has the funds        @ line:canVoteYes show:account code:canVoteYes
    lock the account
    write the yes vote to disk                    @ rule:vote-is-durable only:algorithm=two-phase code:voteYes
    vote yes: it is now in doubt                  @ only:algorithm=two-phase code:voteYes
    log and send yes: it is now uncertain         @ only:algorithm=three-phase
  otherwise abort and vote no                     @ do:voteNo

# Phase 2: decision, with presumed abort
coordinator, on a vote                            @ do:recordYesVote | do:decideCommit | do:abortOnNoVote only:algorithm=two-phase
  if all participants have voted yes              @ line:allVotedYes show:votes code:isLastYesVote
    write a commit record to disk                 @ rule:verdict-is-durable code:commit
    send Commit to all, OK to the client
  if the vote is no, send Abort to all, an error to the client   @ do:abortOnNoVote
coordinator, on vote timeout                      @ do:abortOnVoteTimeout show:missingVotes only:algorithm=two-phase
  send Abort to all, an error to the client
participant in doubt, on the decision             @ do:applyDecision only:algorithm=two-phase
  on Commit, apply the change, send Ack           @ note:obeysCommit show:applied
  on Abort, discard the change                    @ note:obeysAbort
  write the outcome to disk, unlock the account, serve waiting reads

${threePhase}

# Missing decision
participant in doubt, on timeout                  @ on:doubtTimeout in:inDoubt show:waited only:algorithm=two-phase code:keepWaiting
  block: keep the lock and do not decide          @ show:blocked rule:yes-is-binding
  ask the coordinator for the decision            @ only:yes-is-binding code:askForDecision
  ask the other participants too                  @ only:yes-is-binding only:askOthers code:askForDecision
  abort and unlock the account                    @ only:!yes-is-binding
coordinator, on a decision request                @ do:answerInquiry only:algorithm=two-phase
  if votes are missing, do not reply yet          @ !send:verdict show:missingVotes
  if it has a commit record, reply Commit         @ send:verdict line:hasCommitRecord show:commitRecord
  otherwise reply Abort (presumed abort)          @ note:presumesAbort
participant, on a decision request                @ do:answerPeer only:askOthers only:algorithm=two-phase
  if also in doubt, do not reply                  @ !send:verdict
  if it has not voted, abort                      @ set:disk
  reply with its outcome                          @ send:verdict show:ownOutcome

## Recovery and retries
coordinator, on restart, read the commit records  @ note:comesBack show:commitRecords code:recover
coordinator, resend each Commit that lacks an Ack @ do:resendCommits send:verdict | do:recover send:verdict | do:recoverPreCommit send:verdict
coordinator, on Ack, stop resending to its sender @ do:recordDone routine
participant, on restart with a yes vote on disk, keep the lock and ask for the decision   @ do:recoverInDoubt only:algorithm=two-phase
participant, on Prepare after it has voted or aborted, vote accordingly   @ do:voteNo send:vote !set:disk
participant, on Commit for a transaction that is not prepared      @ do:handleLateDecision send:done
  send Ack, apply nothing                         @ show:lateCommit
${threePhaseRecovery}

## Client requests
coordinator, queue a transfer while it is busy    @ do:queueTransfer set:queue !do:startVoting
coordinator, respond at once to an invalid or already committed transfer   @ do:queueTransfer send:response !do:startVoting | do:redirectRead send:response
participant, on a read                            @ do:serveRead | do:blockRead set:blockedReaders
  if the account is locked, wait                  @ set:blockedReaders show:lockHolder
  otherwise respond with the balance              @ send:response
redirect a request that is for another server     @ send:redirect code:redirect
`

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>
type CoordinatorStep<Type = string> = PseudocodeHandledEvent<StateOf<Coordinator>, On<Type>>

const values = {
  // Coordinator
  transfer: ({ after: { voting } }: CoordinatorStep) =>
    `T${voting?.txn}: ${voting?.legs.map(({ bank, change }) => `${bank} ${formatChange(change)}`).join(', ')}`,
  votes({ before: { voting }, event: { from, message } }: CoordinatorStep<'vote'>) {
    function getVote(bank: string) {
      if (bank === from) return message.yes ? 'yes' : 'no'
      return voting?.yesVoters.includes(bank) ? 'yes' : 'no vote yet'
    }
    return voting?.legs.map(({ bank }) => `${bank}: ${getVote(bank)}`).join(', ')
  },
  missingVotes({ before: { voting } }: CoordinatorStep) {
    const missing = voting?.legs.flatMap(({ bank }) => (voting.yesVoters.includes(bank) ? [] : bank)) ?? []
    return `no vote on T${voting?.txn} from ${missing.join(' or ')}`
  },
  commitRecord: ({ event, has }: Step<'inquiry'>) =>
    `T${event.message.txn} has ${has('note:presumesAbort') ? 'no' : 'a'} commit record`,
  commitRecords: ({ after }: Step) => `commit records: ${after.disk.commits.length}`,

  // Participant
  account({ before, event }: Step<'prepare'>) {
    const { prepared, balance } = before.disk
    if (prepared) return `locked by T${prepared.txn}`
    return `not locked; the balance is ${balance}, the change is ${formatChange(event.message.change)}`
  },
  applied: ({ before, after }: Step) => `the balance goes from ${before.disk.balance} to ${after.disk.balance}`,
  waited({ before: { disk }, event: { mono } }: Step) {
    const waitedMs = Math.round(microsToMs(mono - (disk.prepared?.since ?? mono)))
    return `voted yes on T${disk.prepared?.txn} ${waitedMs} ms ago; no decision has arrived`
  },
  blocked: ({ node, before: { disk } }: Step) =>
    `${disk.prepared?.others.join(', ')} may have committed or aborted, and ${node} cannot tell which`,
  ownOutcome: ({ after, event: { message } }: Step<'inquiry'>) =>
    `T${message.txn}: ${findRecord(after.disk.outcomes, message.txn)?.committed ? 'Commit' : 'Abort'}`,
  lateCommit({ before, event: { message } }: Step<'verdict'>) {
    const outcome = findRecord(before.disk.outcomes, message.txn)
    if (!outcome) return `it has no record of T${message.txn}`
    return `it has already ${outcome.committed ? 'committed' : 'aborted'} T${message.txn}`
  },
  lockHolder: ({ before }: Step) => `locked by T${before.disk.prepared?.txn}, whose outcome decides the balance`,

  // Three-phase commit
  acks({ before: { voting, responders }, event }: PseudocodeHandledEvent<ThreePhaseCoordinatorState, On>) {
    const acked = new Set([...responders, ...(event.type === 'ack' ? [event.from] : [])])
    return `ACKs: ${acked.size} of ${voting?.legs.length}${event.type === 'votesTimeout' ? ' at the timeout' : ''}`
  },
  states(step: Step) {
    const names: readonly NoteName[] = [
      'adoptsDecision',
      'terminatesUncertain',
      'continuesCommit',
      'continuesAbort',
      'lacksMajority',
    ]
    return getNotesEmittedInStep(step, ...names)[0]?.['states']?.toString()
  },
  quorum(step: Step) {
    const [note] = getNotesEmittedInStep(step, 'terminates')
    return note && `${note['state']}: ${note['count']} of ${note['size']}`
  },
}

const getThreePhaseSystemModel = ({ requireMajority }: Config) =>
  requireMajority
    ? {
        timing: 'asynchronous',
        links: 'may lose, duplicate and reorder messages',
        failures: 'crash-recovery; a participant without a majority can block',
      }
    : {
        timing: 'synchronous; a timeout proves a crash',
        links: 'reliable; no partitions',
        failures: 'crashes; a restarted node must ask for the decision',
      }

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: (config: Config) =>
    config.algorithm === 'three-phase'
      ? getThreePhaseSystemModel(config)
      : {
          timing: 'asynchronous; a timeout can abort a transaction but never commit it',
          links: 'may lose, duplicate and reorder messages',
          failures: 'crash-recovery; a coordinator crash can block the participants',
        },
  text,
  values,
}

type Input = StateTableInput<State, Config>

/** Returns the numbers of the transactions that a server knows. */
function getKnownTxns(server: State): readonly number[] {
  const { commits, outcomes, lastTxn, prepared } = server.disk
  return [
    ...[...getRecentRecords(commits), ...getRecentRecords(outcomes)].map(({ txn }) => txn),
    ...getTxnsInCurrentBlock(lastTxn),
    ...[getVoting(server), prepared].flatMap((open) => open?.txn ?? []),
  ]
}

function getCoordinatorCell({ disk, voting }: StateOf<Coordinator>, txn: number): StateTableCell | null {
  if (disk.preCommitted?.txn === txn) return { text: 'pre-commit', status: 'open' }
  if (voting?.txn === txn) {
    return { text: 'voting', detail: `${voting.yesVoters.length} yes`, status: 'open' }
  }
  if (findRecord(disk.commits, txn)) return { text: 'commit', status: 'confirmed' }
  return getTxnsInCurrentBlock(disk.lastTxn).includes(txn) ? { text: 'abort', status: 'out' } : null
}

function getParticipantCell(
  { disk: { prepared, outcomes } }: State,
  txn: number,
  { algorithm }: Config,
): StateTableCell | null {
  if (prepared?.txn === txn && algorithm === 'three-phase') {
    const label = { 'pre-committed': 'pre-commit', 'pre-aborted': 'pre-abort', uncertain: 'uncertain' }[
      prepared.state ?? 'uncertain'
    ]
    return { text: label, status: prepared.state ? 'open' : 'uncertain' }
  }
  if (prepared?.txn === txn) return { text: 'in doubt', detail: 'voted yes', status: 'uncertain' }
  const outcome = findRecord(outcomes, txn)
  if (!outcome) return null
  return outcome.committed
    ? { text: 'commit', detail: formatChange(outcome.change), status: 'confirmed' }
    : { text: 'abort', status: 'out' }
}

/** Explains why a participant holds its lock, if one does. */
function explainDoubt({ servers, selected, config }: Input): string | undefined {
  const inDoubt = servers.filter(({ context, up }) => context.disk.prepared && up !== 'down')
  const bank = inDoubt.find(({ id }) => id === selected) ?? inDoubt[0]
  if (!bank || config.algorithm === 'three-phase') return undefined
  const consequence = config.rules['yes-is-binding'] ? ', so it may neither commit nor abort' : ''
  return `${bank.id} voted yes on T${bank.context.disk.prepared?.txn} and does not know the decision${consequence}.`
}

function getTransactionTable(input: Input): StateTable {
  const known = new Set(input.servers.flatMap(({ context }) => getKnownTxns(context)))
  const txns = known.size === 0 ? [1] : [...known].toSorted((a, b) => a - b).slice(-MAX_SHOWN_TXNS)
  return {
    title: 'Transactions',
    columns: [
      ...txns.map((txn) => ({ label: `T${txn}`, isSeries: true as const })),
      { label: 'balance' },
      { label: 'locked by' },
    ],
    rows: input.servers.map(({ id, context }) => {
      const { balance, prepared } = context.disk
      const cells =
        context.kind === 'coordinator'
          ? [...txns.map((txn) => getCoordinatorCell(context, txn)), null, null]
          : [
              ...txns.map((txn) => getParticipantCell(context, txn, input.config)),
              String(balance),
              prepared ? `T${prepared.txn}` : '–',
            ]
      return { label: id, cells }
    }),
    legend: { open: 'undecided', uncertain: 'decision unknown', confirmed: 'committed', out: 'aborted' },
    footnote: explainDoubt(input) ?? `${input.servers[0]?.id} is the coordinator.`,
  }
}

function getMessageFields(message: Message): readonly MessageCardField[] | undefined {
  if (!('txn' in message)) return undefined
  const transaction = ['transaction', `T${message.txn}`] as const
  switch (message.type) {
    case 'prepare':
      return [transaction, ['change', formatChange(message.change)], ['participants', message.banks.join(', ')]]
    case 'vote':
      return [transaction, ['vote', message.yes ? 'yes' : 'no']]
    case 'verdict':
      return [transaction, ['decision', message.commit ? 'Commit' : 'Abort']]
    case 'ack':
    case 'stateReport':
      return [transaction, ['state', message.state]]
    default:
      return [transaction]
  }
}

function getMessageCost({ config }: Input, { formula, here }: Notation): MessageComplexity {
  const types = [
    'prepare',
    'vote',
    ...(config.algorithm === 'three-phase' ? ['preCommit', 'ack'] : []),
    'verdict',
    'done',
  ]
  return {
    per: 'per commit',
    byType: Object.fromEntries(types.map((type) => [type, formula('N')])),
    total: formula(`${types.length}N`),
    footnote: `For ${here('a transfer between N banks', `${formula('N')} participants`)}, without faults. Textbooks that omit the final Ack count ${formula(`${types.length - 1}N`)}.`,
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getTransactionTable(input)],
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
