import { chunkedListSlice, majorityOf, type Micros, type NodeId, type NodeState } from '#kit'
import {
  because,
  definePremises,
  explainRuleOff,
  explainToleratedMessage,
  explainUnsafeStep,
  explainWithLeader,
  findFailingElections,
  findNextArrival,
  findReadAt,
  getArrivals,
  getField,
  getNewNotes,
  getNextActionTime,
  getNotesUntil,
  ifDecided,
  ifInTime,
  ifResent,
  reviewWithLeader,
  withGuarantee,
  type LeaderAlgorithm,
  type MessageReasons,
  type OwnFinding,
  type Quorum,
  type ResultContext,
  type ResultRules,
  type Statement,
  type UnsafeSteps,
  type Wording,
} from '#result-kit'
import { getEntriesAfterSnapshot, getLastIncludedIndex } from '../log.ts'
import type { State } from '../server.ts'
import type { Config, NoteName, On } from '../spec.ts'

const ATTEMPT_NOTES: readonly NoteName[] = ['electionStarted', 'electionForced', 'preVoteStarted', 'preVoteForced']
const SIGNALS = ['appendEntries', 'installSnapshot']

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    becameLeader: {
      'voteGranted|votedTwice|votedForOlderLog': ['term', 'candidate=node'],
      'electionStarted|electionForced|preVoteWon': ['node', 'term'],
    },
    electionStarted: {},
    preVoteStarted: {},
  }),
  question: ({ actionIsRepair }) =>
    actionIsRepair
      ? 'Do all servers follow one leader and catch up with its log?'
      : 'Can a leader reach a majority and commit entries?',

  clocks(context) {
    const { config } = context
    if (config.readMode === 'lease')
      return 'Raft uses clocks for timeouts and for the leader’s read lease, and this fault changes no read in this run'

    if (getNewNotes(context, ...ATTEMPT_NOTES).length === 0)
      return 'Raft uses clocks only for timeouts, and the wrong clock starts no election in this run'

    return withGuarantee(
      'Raft uses clocks only for timeouts, so a wrong clock speed can start an election',
      'but cannot corrupt the log',
      config.rules,
    )
  },

  find: (context) => [findFailingElections(context, describeRaft(context)), findUnsafeCommit(context)],

  review: (finding, context) => reviewWithLeader(finding, context, describeRaft(context)),

  explain(statement, context) {
    if (statement.kind === 'lost-write' || statement.kind === 'violation') return explainUnsafe(statement, context)
    return explainDuplicatedReply(statement, context) ?? explainWithLeader(statement, context, describeRaft(context))
  },
}

type Context = ResultContext<State, Config, NoteName>

const getEntries = ({ context: { log } }: NodeState<State>) => chunkedListSlice(getEntriesAfterSnapshot(log))

/** Finds a write that is acknowledged although the action keeps it from a majority. */
function findUnsafeCommit(context: Context): OwnFinding | undefined {
  const { run, previous, from, actionIsRepair, names, formatRequest } = context
  if (actionIsRepair || context.history.notes('committedAlone').length === 0) return undefined

  for (const request of run.worldAt(run.to).operations) {
    const { op, outcome, client, returnedAt: at = 0 } = request
    if (outcome !== 'ok' || op.op === 'read' || at < from) continue

    const getHolders = (side: Context['run']) =>
      side
        .serversAt(getNextActionTime(at, context))
        .filter((server) => getEntries(server).some(({ command }) => command?.id === op.id))
    const holders = getHolders(run)
    const need = majorityOf(holders[0]?.context.members.length ?? 0)
    if (holders.length === 0 || holders.length >= need || getHolders(previous).length < need) continue

    const nodes = holders.map(({ id }) => id)
    const describe = () => ({
      text: `${names(client)}’s ${formatRequest(request)} gets an OK but is at risk, because it reaches only ${names(...nodes)}`,
      remark: 'The leader commits without waiting for a majority, so the next leader can overwrite the entry',
    })
    return { kind: 'side-effect', at, subject: { type: 'write', id: op.id }, nodes, request, describe }
  }
  return undefined
}

/** The sentences of these checks leave no room for a reason. */
const SHORT_FACTS: Readonly<Record<string, string>> = {
  'leader-completeness': 'the new leader lacks a committed entry',
  'log-matching': 'two logs differ despite a matching index and term',
  'state-machine-safety': 'different entries are applied at the same index',
  'no-duplicate-effects': 'a request takes effect twice',
}

function explainUnsafe(statement: Statement, context: Context): Wording | undefined {
  const { kind, check = '', at } = statement
  const { names, formatRequest } = context
  const read = check === 'linearizable' ? findReadAt(at, context) : undefined
  const staleness = read && `${names(read.client)}’s ${formatRequest(read)} is not linearizable`
  const fact = kind === 'violation' ? (staleness ?? SHORT_FACTS[check]) : undefined

  const short = { ...statement, fact: fact ?? statement.fact, ...(check === 'leader-completeness' && { nodes: [] }) }
  const text =
    explainUnsafeStep(short, getUnsafeSteps(statement, context), context) ??
    explainUnsyncedWrite(short, context) ??
    explainForgottenVote(short, context) ??
    explainRuleOff(short, { 'vote-is-durable': 'a server restarted without its term and its vote' }, context) ??
    fact
  return text && { text, remark: fact && statement.fact }
}

/** Explains two leaders in one term by a server that voted in that term before and after its disk was wiped. */
function explainForgottenVote({ check, fact, at }: Statement, { run, history, names }: Context) {
  if (check !== 'one-leader-per-term') return undefined

  const term = history.notes('becameLeader').findLast((note) => note.at <= at)?.values['term']
  const hasVoted = (id: NodeId, time: Micros) =>
    run
      .serversAt(time)
      .some((server) => server.id === id && server.context.currentTerm === term && server.context.votedFor !== null)
  const [voter] = run.actions
    .filter((action) => action.entry.do === 'wipe' && action.at <= at)
    .flatMap((wipe) => wipe.nodes.filter((id) => hasVoted(id, wipe.at - 1) && hasVoted(id, at)))
  return voter && because(fact, `${names(voter)} lost its vote with its disk and voted again`)
}

function getUnsafeSteps(statement: Statement, { config: { rules }, needsRuleOff }: Context): UnsafeSteps<NoteName> {
  const { check } = statement
  const lacks = (rule: string) => needsRuleOff(rule, statement)

  if (check === 'no-duplicate-effects') {
    const forgets =
      lacks('snapshot-has-sessions') && 'loaded a snapshot without the client sessions and did not recognize the retry'
    return {
      snapshotInstalled: forgets,
      snapshotRecovered: forgets,
      appliedAgain: !rules['apply-once'] && 'does not check for retries',
    }
  }

  const isRead = check === 'linearizable'
  const isLog = check !== 'one-leader-per-term'
  return {
    readLocally: isRead && 'served it without confirming that it is still the leader',
    readUnderLease:
      isRead && Object.values(rules).every(Boolean) && 'served it under a lease that was valid only by its own clock',
    committedAlone: isLog && lacks('majority-to-commit') && 'committed an entry without waiting for a majority',
    committedOlder: isLog && 'committed an entry from an older term by counting its replicas',
    votedForOlderLog: isLog && 'voted for a candidate whose log was less up to date',
    votedTwice: 'voted twice in one term',
    membersChanged: lacks('one-at-a-time') && 'changed several members at once, so two majorities need not overlap',
  }
}

/** Names the servers that had entries in their log, but not on their disk, when they crashed. */
function explainUnsyncedWrite({ fact, request, at }: Statement, context: Context) {
  const { config, history, names } = context
  if (!request && config.rules['log-is-durable']) return undefined

  function losesEntry(id: string, faultAt: number): boolean {
    const before = history.serversAt(faultAt - 1).find((server) => server.id === id)
    const after = history.worldAt(faultAt).nodes.find(({ state }) => state.id === id)
    if (!before || before.up === 'down' || after?.state.up !== 'down') return false
    // A disk that is wiped at the time of the crash loses synced entries too.
    if (after.disk === undefined) return false

    const { log } = before.context
    const entries = getEntries(before)
    const offset = request ? entries.findIndex(({ command }) => command?.id === request.op.id) : entries.length - 1
    const syncedLength = (after.disk as State['disk']).log.length
    return offset >= 0 && getLastIncludedIndex(log) + offset >= syncedLength
  }

  const crashed = history.events.flatMap((event) =>
    event.kind === 'script' && event.at <= at ? event.nodes.filter((id) => losesEntry(id, event.at)) : [],
  )
  if (crashed.length === 0) return undefined
  return because(
    fact,
    `${names(...new Set(crashed))} stored ${request ? 'it' : 'entries'} without fsync and then crashed`,
  )
}

const ifElected = ifDecided('becameLeader', 'term', 'the candidate wins a majority without that vote')
const ifHeartbeatFollows = ifInTime(
  SIGNALS,
  ATTEMPT_NOTES,
  'the leader’s next one arrives before the follower’s election timeout',
)

const LOSS_REASONS: NonNullable<MessageReasons<NoteName>['lost']> = {
  appendEntries(lost, at, context) {
    const { entries, prevLogIndex } = lost.message as On<'appendEntries'>['message']
    if (entries.length === 0) return ifHeartbeatFollows(lost, at, context)

    const index = prevLogIndex + entries.length
    const isStored = getArrivals(lost.from, { since: context.from, until: at }, context)
      .filter(({ message, messageId }) => messageId.from === lost.to && getField(message, 'success') === true)
      .some(({ message }) => Number(getField(message, 'index')) >= index)
    return isStored ? `the leader sends the entries until ${context.names(lost.to)} acknowledges them` : undefined
  },
  appendEntriesReply(lost, at, context) {
    const next = findNextArrival(lost, context)
    return next && next.at <= at && getField(next.message, 'success')
      ? 'the follower’s next reply acknowledges all earlier entries too'
      : undefined
  },
  installSnapshot: ifResent('the leader sends its snapshot again'),
  requestVote: ifElected,
  requestVoteReply: ifElected,
}

function explainDuplicatedReply(statement: Statement, context: Context): Wording | undefined {
  const duplicated: MessageReasons<NoteName>['duplicated'] = ({ message }) =>
    getField(message, 'success') === true
      ? 'the reply carries the matched index, so the copy does not raise matchIndex again'
      : undefined
  const wording = statement.kind === 'tolerated' && explainToleratedMessage(statement, context, { duplicated })
  const remark = 'The paper’s reply carries no index, so there the leader must know which request a reply answers'
  return wording ? { ...wording, remark } : undefined
}

function getMajority({ id, context: { members } }: NodeState<State>, isReply: Quorum['isReply']): Quorum {
  return { node: id, voters: members, need: majorityOf(members.length), isReply }
}

function describeRaft(context: Context): LeaderAlgorithm<State, NoteName> {
  const { names } = context
  return {
    words: {
      leader: 'leader',
      epoch: 'term',
      quorum: 'a majority',
      election: 'an election',
      failure: 'elections keep failing',
      goal: 'to be elected',
    },
    signals: SIGNALS,
    attemptNotes: ATTEMPT_NOTES,
    epochKey: 'term',
    resignationNote: 'lostTouch',
    lost: LOSS_REASONS,
    duplicated: ({ message }) =>
      [...SIGNALS, 'requestVote'].includes(message.type)
        ? 'Raft’s RPCs are idempotent, so the copy changes nothing'
        : undefined,

    isLeader: ({ leaf }) => leaf.path === 'leader',
    getEpoch: ({ context: { currentTerm } }) => currentTerm,
    getElectionQuorum: (server) => getMajority(server, ({ message }) => message.type === 'requestVoteReply'),
    getCommitQuorum: (server) => getMajority(server, ({ message }) => getField(message, 'success') === true),

    describeElection(id, at) {
      const election = getNotesUntil(at, context, 'becameLeader').findLast(({ node }) => node === id)
      const { granted, size, term } = election?.values ?? {}
      return election && `${names(id)} received ${granted} of ${size} votes in term ${term}`
    },

    describeSetback: ({ since, until }) => describeSplitVote(since, until, context),

    describeCatchUp(nodes, at) {
      const findNote = (name: NoteName) => getNotesUntil(at, context, name).find(({ node }) => nodes.includes(node))

      const installed = findNote('snapshotInstalled')
      if (installed)
        return `the leader sent ${names(installed.node)} a snapshot in place of the entries that it had discarded`

      const erased = findNote('conflictErased')
      if (erased) return `${names(erased.node)} replaced its conflicting entries with those of the leader`

      const stored = findNote('stored')
      return (
        stored &&
        `the leader, ${names(String(stored.values['leader']))}, sent ${names(stored.node)} the entries that it lacked`
      )
    },
  }
}

/** Names candidates that have refused each other in a term without a winner, and whose votes add up to a majority. */
function describeSplitVote(since: Micros, until: Micros, { run, history, names }: Context): string | undefined {
  const getNotes = (name: NoteName, term: unknown) =>
    history.notes(name).filter(({ at, values }) => at <= until && values['term'] === term)

  for (const { at, node, values } of history.notes('rivalRefused')) {
    const { term } = values
    if (at < since || at > until || getNotes('becameLeader', term).length > 0) continue

    const rivals = [...new Set(getNotes('rivalRefused', term).map((refusal) => refusal.node))]
    const votes = rivals.length + getNotes('voteGranted', term).length
    const members = run.serversAt(at).find(({ id }) => id === node)?.context.members ?? []
    if (rivals.length > 1 && votes >= majorityOf(members.length)) return `${names(...rivals)} split the vote`
  }
  return undefined
}
