import { majorityOf, type Micros, type NodeState } from '#kit'
import {
  because,
  definePremises,
  describeLoss,
  explainWithLeader,
  findFailingElections,
  findUsualRequest,
  getDropped,
  getField,
  getNewNotes,
  getNotesUntil,
  ifDecided,
  ifInTime,
  ifResent,
  isRepeated,
  reviewWithLeader,
  withGuarantee,
  type LeaderAlgorithm,
  type OwnFinding,
  type Quorum,
  type ResultContext,
  type ResultRules,
  type Statement,
} from '#result-kit'
import type { Txn } from '../log.ts'
import type { State } from '../protocol.ts'
import { isLeader } from '../server.ts'
import type { Config, NoteName } from '../spec.ts'

type Context = ResultContext<State, Config, NoteName>

const ATTEMPT_NOTES: readonly NoteName[] = ['prepares']
const SIGNALS = ['heartbeat', 'accept']

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    becameLeader: { 'promises|promisesAndReports': ['ballot', 'from=node'], prepares: ['node', 'ballot'] },
    prepares: {},
  }),
  question: ({ config }) =>
    config.algorithm === 'multi-paxos'
      ? 'Can a leader get a majority to choose a value for each slot?'
      : 'Can each group keep a leader, and agree on commit or abort?',

  clocks(context) {
    const { config } = context
    if (config.algorithm !== 'multi-paxos')
      return withGuarantee(
        'the groups use clocks only for timeouts, so a wrong clock speed can cause an election or an abort',
        'but no partial commit',
        config.rules,
      )

    if (getNewNotes(context, ...ATTEMPT_NOTES).length === 0)
      return 'Multi-Paxos uses clocks only for timeouts, and the wrong clock starts no new ballot in this run'

    return withGuarantee(
      'Multi-Paxos uses clocks only for timeouts, so a wrong clock speed can start a new ballot',
      'but cannot change a chosen value',
      config.rules,
    )
  },

  find: (context) => [findFailingElections(context, describeMultiPaxos(context)), findLateSlot(context)],

  review: (finding, context) => reviewWithLeader(finding, context, describeMultiPaxos(context)),

  explain(statement, context) {
    const wording =
      explainTransfer(statement, context) ?? explainWithLeader(statement, context, describeMultiPaxos(context))
    const locks = statement.kind === 'blocked' && describeHeldLocks(statement.at, context)
    if (!wording || !locks) return wording
    return typeof wording === 'string' ? { text: wording, remark: locks } : { ...wording, remark: locks }
  },
}

/** Finds a slot whose majority is completed only after the dropped message has been resent. No request may show that. */
function findLateSlot(context: Context): OwnFinding | undefined {
  const { run, previous, second, names, formatDuration } = context
  const lost = getDropped(context)
  if (!lost) return undefined

  const slot = getField(lost.message, 'slot')
  const ends = [lost.from, lost.to]
  const [chosen, usual] = [run, previous].map((side) =>
    side.notes('chosen').find(({ node, values }) => values['slot'] === slot && ends.includes(node)),
  )
  if (!chosen || !usual || chosen.at - usual.at < second || !isRepeated(lost, 'slot', chosen.at, context))
    return undefined

  const lastReply = run.eventAt(chosen.cause)
  if (lastReply?.kind !== 'deliver' || !ends.includes(lastReply.messageId.from)) return undefined

  const subject = { type: 'slot', id: String(slot) }
  const wait = `slot ${subject.id} must wait ${formatDuration(chosen.at - usual.at)} for a retransmission`
  const describe = () =>
    because(wait, `${describeLoss(lost, context)} and the majority needs ${names(lastReply.messageId.from)}`)
  const labels = [{ text: `slot ${subject.id} delayed`, detail: `by ${formatDuration(chosen.at - usual.at)}` }]
  return { kind: 'delayed', at: usual.at, subject, nodes: [chosen.node], events: [lost.send], describe, labels }
}

/** Names the leaders that are in doubt at `at`, unless a lock is released. */
function describeHeldLocks(at: Micros, context: Context): string | undefined {
  const { run, names } = context
  if (run.notes('unlocks', 'logsOutcome').length > 0) return undefined

  const later = run.notes('votesYes', 'votesEarly', 'restoresLock').filter((note) => note.at > at)
  const inquiries = run.notes('inquires').filter(({ node }) => later.every((note) => note.node !== node))
  const nodes = [...new Set(inquiries.map(({ node }) => node))].toSorted()
  return nodes.length > 0 ? `${names(...nodes)} cannot release the locks without the coordinator’s decision` : undefined
}

const ifPromised = ifDecided('becameLeader', 'ballot', 'a majority promises the ballot without that acceptor')
const ifChosen = ifDecided('chosen', 'slot', 'a majority accepts the value without that acceptor')
const ifAskedAgain = ifResent('the follower asks again for the chosen values that it lacks')

const ifRetried: typeof ifChosen = (lost, at, context) =>
  isRepeated(lost, 'txn', at, context)
    ? 'a group’s leader repeats its request until the other group responds'
    : undefined

function getMajority({ id, context: { members, groups, group } }: NodeState<State>, reply: string): Quorum {
  const noun = groups.length > 1 ? `servers of G${group}` : 'servers'
  return {
    node: id,
    voters: members,
    need: majorityOf(members.length),
    noun,
    isReply: ({ message }) => message.type === reply,
  }
}

function describeMultiPaxos(context: Context): LeaderAlgorithm<State, NoteName> {
  const { names } = context
  return {
    words: {
      leader: 'leader',
      epoch: 'ballot',
      quorum: 'a majority',
      election: 'an election',
      failure: 'elections keep failing',
      goal: 'to complete phase 1',
    },
    signals: SIGNALS,
    attemptNotes: ATTEMPT_NOTES,
    epochKey: 'ballot',
    shortFacts: {
      'one-value-per-slot': 'two values are chosen for one slot',
      'executed-prefixes-agree': 'servers execute different sequences of commands',
      'all-or-nothing': 'only some of the groups commit a transfer',
    },
    unsafeSteps: {
      ignoresAccepted: 'ignored the accepted values that phase 1 reported',
      executesEarly: 'executed a slot before an earlier one',
      forgetsLock: 'became leader without restoring the lock of a prepared transaction',
    },
    unsafeRules: {
      'replicate-before-announcing':
        'the coordinator announces a decision before a majority of its group has stored it',
      'replicate-before-voting': 'a leader votes yes before a majority of its group has stored the PREPARE record',
    },
    lost: {
      catchUp: ifAskedAgain,
      chosen: ifAskedAgain,
      heartbeat: ifInTime(
        SIGNALS,
        ATTEMPT_NOTES,
        'the next message from the leader arrives before the election timeout',
      ),
      prepare: ifPromised,
      promise: ifPromised,
      accept: ifChosen,
      accepted: ifChosen,
      ...Object.fromEntries(['txnPrepare', 'vote', 'decision', 'ack', 'inquiry'].map((type) => [type, ifRetried])),
    },
    duplicated: ({ message }) =>
      ['promise', 'accepted'].includes(message.type)
        ? 'the copy has the same ballot, and an acceptor counts only once'
        : undefined,

    isLeader,
    getEpoch: ({ context: { promised } }) => promised,
    getElectionQuorum: (server) => getMajority(server, 'promise'),
    getCommitQuorum: (server) => getMajority(server, 'accepted'),
    // Each of the sandbox's transfers involves G1, which therefore coordinates it.
    servesClients: ({ context: { group } }) => group === 1,

    describeElection(id, at) {
      const election = getNotesUntil(at, context, 'becameLeader').findLast(({ node }) => node === id)
      const { count, members, ballot } = election?.values ?? {}
      return election && `${names(id)} received ${count} of ${members} promises for ballot ${ballot}`
    },

    describeCatchUp(nodes, at) {
      const request = getNotesUntil(at, context, 'catchesUp').find(({ node }) => nodes.includes(node))
      return (
        request &&
        `${names(request.node)} asked its leader, ${names(String(request.values['from']))}, for the chosen values that it lacked`
      )
    },
  }
}

/** Explains a transfer by the decision of its coordinator. */
function explainTransfer({ kind, fact, at, request }: Statement, context: Context): string | undefined {
  const { history, from } = context
  if (!request || (kind !== 'rejected' && kind !== 'recovered')) return undefined

  const txn = history.events
    .flatMap((event) => (event.kind === 'send' ? ((getField(event.message, 'txn') as Txn | undefined) ?? []) : []))
    .find(({ id }) => id === request.op.id)
  const decision = history
    .notes('abortsUnanswered', 'abortsUnknown', 'abortsRefused', 'decidesCommit')
    .findLast((note) => note.at <= at && note.values['txn'] === txn?.name)
  if (!decision) return undefined

  if (request.outcome === 'ok') {
    const needsRepair = decision.at >= from && findUsualRequest(request, context)?.outcome !== 'ok'
    return needsRepair ? because(fact, 'the coordinator now has the vote of every group') : undefined
  }
  if (decision.note === 'abortsUnanswered')
    return because(
      fact,
      `a commit needs every group’s vote, and the coordinator timed out waiting for ${decision.values['groups']}`,
    )
  return decision.note === 'abortsUnknown'
    ? because(fact, 'the coordinator’s new leader found no decision in its log and aborted')
    : undefined
}
