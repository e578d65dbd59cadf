import {
  describeDelay,
  describeLossCause,
  describeObstacle,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  describeWipe,
  explainRuleOff,
  explainUnmetNeed,
  findLasting,
  findNewHarm,
  findNextArrival,
  findNoteAtArrival,
  getDriftPpm,
  getDropped,
  getField,
  getNewNotes,
  isClockFault,
  measureLateness,
  plural,
  type ComparedResult,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { findRecord } from './disk.ts'
import type { Config } from './spec.ts'
import type { State } from './two-phase.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Do all participants reach the same decision?',

  clocks({ config }) {
    if (config.algorithm !== 'two-phase')
      return 'three-phase commit uses clocks for timeouts, which it treats as crashes, and no timeout has changed an outcome so far'
    return config.rules['yes-is-binding']
      ? 'two-phase commit uses clocks only for timeouts, so a wrong clock can abort a transaction but cannot split the decision'
      : 'two-phase commit uses clocks only for timeouts, and the wrong clock changes no decision'
  },

  find(context) {
    const finders = [findTakeover, findLateDecision, findDelayedDecision, findResentCommit, findLateCrash]
    return [findNewHarm(context, findInDoubt), ...finders.map((find) => find(context))].flatMap(
      (result) => result ?? [],
    )
  },

  explain(result, context) {
    switch (result.kind) {
      case 'violation':
        return explainViolation(result, context)
      case 'blocked':
        return findInDoubt(context) ? null : explainMissingResponse(result, context)
      case 'outcome-unknown': {
        const slowLink = describeSlowLink(result.at, context)
        return slowLink && `${result.fact}, because ${slowLink}`
      }
      case 'rejected':
        return explainAbort(result, context)
      case 'tolerated':
        if (findLateCrash(context) ?? findDelayedDecision(context) ?? findResentCommit(context)) return null
        return explainCommit(result, context)
      case 'recovered':
        return isReadAnyway(result, context) ? null : explainCommit(result, context)
      case 'delayed':
        return explainCommit(result, context)
      case 'unchanged':
        return isClockFault(context) ? undefined : explainUnchanged(context)
      default:
        return undefined
    }
  },
}

const getCoordinator = (at: Micros, { run }: Context) =>
  run.serversAt(at).find(({ context }) => context.kind === 'coordinator')

const RULE_REASONS = {
  'vote-is-durable': 'a participant forgot its yes vote in a crash',
  'verdict-is-durable': 'the coordinator forgot its decision in a crash, and presumed an abort',
  'wait-for-acks': 'the coordinator commits without waiting for the ACKs of PRE-COMMIT',
}

function explainViolation({ check, fact, nodes, at }: ComparedResult, context: Context): string | undefined {
  const { run, history, names } = context
  const [committer = '', other = ''] = nodes
  const findNote = (...notes: readonly string[]) => history.notes(...notes).findLast((note) => note.at <= at)

  if (check === 'no-commit-while-uncertain') {
    const obstacle = describeObstacle(committer, [other], at, context)
    const reason = `it took ${names(other)}’s silence for a crash${obstacle ? `: ${obstacle}` : ''}`
    const hasTimedOut = !findNote('commitsEarly') && !context.config.requireMajority
    return hasTimedOut ? `${fact}, because ${reason}` : explainRuleOff(fact, RULE_REASONS, context)
  }

  const abort = findNote('givesUp', 'terminatesUncertain')
  if (abort?.note === 'givesUp')
    return `${fact}, because ${names(abort.node)} timed out in doubt and decided on its own, although it had voted yes`
  if (abort)
    return `${fact}, because no participant that ${names(abort.node)} reached had seen PRE-COMMIT, and it took the silence of the others for a crash`

  const wipe = describeWipe(
    run.serversAt(at).map(({ id }) => id),
    context,
  )
  return wipe ? `${fact}, because ${wipe}, with its log` : explainRuleOff(fact, RULE_REASONS, context)
}

function explainUnchanged(context: Context): string | undefined {
  const { run, action, from, names } = context
  const inDoubt = findInDoubt(context)?.nodes
  if (inDoubt) return `only a decision can unblock ${names(...inDoubt)}, and none arrives anyway`
  if (action.do === 'duplicate') return 'messages name their transaction, so a duplicate cannot apply it twice'

  const isOpen = run.serversAt(from).some(({ up, context: { disk } }) => up === 'up' && disk.prepared)
  if (isOpen) return 'the participants that have voted yes learn the decision anyway'
  return run.notes('asks').length > 0
    ? undefined
    : 'no running participant is waiting for a decision, and a decision is final'
}

/** A read that succeeds without the repair too shows no recovery. */
const isReadAnyway = ({ request }: ComparedResult, { previous }: Context): boolean =>
  request?.op.op === 'read' &&
  previous.worldAt(previous.to).operations.some(({ op, outcome }) => op.id === request.op.id && outcome === 'ok')

/** Returns the notes that the run does not have without the latest action. */
const getOwnNotes = (context: Context, ...names: readonly string[]) =>
  getNewNotes({ ...context, baseline: context.previous }, ...names)

/** In atomic commit, “blocked” means that a participant cannot decide. A transfer that only lacks its response is not. */
function explainMissingResponse(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { fact, request, at } = result
  if (request?.op.op !== 'transfer')
    return explainUnmetNeed(result, { request: 'only one bank has the account' }, context)

  const kind = 'outcome-unknown'
  const doubt = `${context.names(request.client)} cannot tell whether it took effect`
  const unstarted = explainUnmetNeed(result, { request: 'only the coordinator can start a transaction' }, context)
  if (unstarted) return { kind, text: unstarted, detail: `This transfer blocks no participant, but ${doubt}.` }

  const coordinator = getCoordinator(at, context)
  const stopped = coordinator && describeStopped([coordinator.id], at, context)
  const text = stopped ? `${fact}: only the coordinator responds to the client, but ${stopped}` : result.text
  return { kind, text, detail: `${doubt}.` }
}

/** A participant that is still prepared at the end is blocked. */
function findInDoubt(context: Context): Result | undefined {
  const { run, from, config, names } = context
  const servers = run.serversAt(run.to)
  const prepared = servers.filter(({ up, context: { disk } }) => up === 'up' && disk.prepared)
  const [first] = prepared
  const coordinator = getCoordinator(run.to, context)
  if (!first || !coordinator) return undefined

  const txn = first.context.disk.prepared?.txn
  const banks = prepared.flatMap(({ id, context: { disk } }) => (disk.prepared?.txn === txn ? id : []))
  const votes = run
    .notes('promises', 'promisesLightly')
    .filter(({ node, values }) => banks.includes(node) && values['txn'] === txn)
  const at = Math.max(from, ...votes.map((note) => note.at))
  const state = `${names(...banks)} voted yes on T${txn} and must keep ${plural(banks.length, 'its lock', 'their locks')}`

  const minority = run.notes('lacksMajority').find(({ node }) => banks.includes(node))
  if (minority) {
    const text = `${state}, because ${names(minority.node)} reaches too few of the ${minority.values['size']} participants to decide`
    return { kind: 'blocked', at: Math.max(at, minority.at), nodes: banks, text }
  }
  const obstacle = describeUnreachable(first.id, [coordinator.id], at, context)
  const detail =
    config.algorithm === 'two-phase'
      ? 'A participant that is in doubt can neither commit nor abort on its own.'
      : 'A participant that restarts without a decision must learn it from another node.'
  const text = `${state} until the coordinator’s decision arrives${obstacle ? `, but ${obstacle}` : ''}`
  return { kind: 'blocked', at, nodes: banks, text, detail }
}

function findTakeover(context: Context): Result | undefined {
  const [note] = getOwnNotes(context, 'terminatesUncertain', 'terminates', 'adoptsDecision')
  if (!note) return undefined
  // An earlier fault has made this participant's clock fast, and that is why it times out.
  if (!isClockFault(context) && getDriftPpm(note.node, note.at, context) > 0) return undefined

  const { txn, outcome = 'aborted', count, size, state } = note.values
  const reason = {
    terminatesUncertain: 'no participant that it reached was pre-committed',
    terminates: `${count} of ${size} participants were ${state} by the end of it`,
    adoptsDecision: `another participant had already ${outcome}`,
  }[note.note]
  const text = `${context.names(note.node)} timed out, ran the termination protocol and ${outcome} T${txn}, because ${reason}`
  return { kind: context.isRepair ? 'recovered' : 'failover', at: note.at, nodes: [note.node], text }
}

/** Finds a participant that was in doubt at a repair, or that missed the decision and learned it later. */
function findLateDecision(context: Context): Result | undefined {
  const { run, from, isRepair, names } = context
  const wasInDoubt = (id: NodeId, txn: unknown) =>
    run.serversAt(from).some((server) => server.id === id && server.context.disk.prepared?.txn === txn)
  const hasMissed = (id: NodeId, txn: unknown) =>
    run.undelivered.some(
      ({ to, message }) => to === id && message.type === 'verdict' && getField(message, 'txn') === txn,
    )
  const note = getOwnNotes(context, 'obeysCommit', 'obeysAbort').find(({ node, values }) =>
    (isRepair ? wasInDoubt : hasMissed)(node, values['txn']),
  )
  if (!note) return undefined

  const { txn, waitedMs, from: sender } = note.values
  const decision = `${names(String(sender))}’s ${note.note === 'obeysCommit' ? 'Commit' : 'Abort'}`
  const text = isRepair
    ? `${names(note.node)} receives ${decision} for T${txn}, so it is no longer in doubt and releases its lock`
    : `${names(note.node)} missed the decision on T${txn}, so it held its lock for ${waitedMs} ms, until ${decision} arrived`
  return { kind: isRepair ? 'recovered' : 'delayed', at: note.at, nodes: [note.node], text }
}

/** Finds a participant that stays in doubt for longer because the decision is delayed, or a delayed acknowledgement. */
function findDelayedDecision(context: Context): Result | undefined {
  const { delayed, names } = context
  if (delayed?.message.type === 'done') {
    const text = `the decision was already made, so a late acknowledgement from ${names(delayed.from)} cannot change it`
    return { kind: 'tolerated', at: delayed.at, nodes: [delayed.from], text }
  }

  const note = findNoteAtArrival(context, 'obeysCommit', 'obeysAbort')
  const lateness = note && measureLateness(note, 'txn', context)
  if (!delayed || !note || !lateness) return undefined
  const doubt = `${names(note.node)} stays in doubt about T${note.values['txn']} and keeps its lock`
  const text = `${doubt} until ${names(delayed.from)}’s delayed decision arrives`
  return {
    kind: lateness.kind,
    at: note.at,
    nodes: [note.node],
    text,
    detail: `${names(note.node)} releases its lock ${lateness.later}.`,
  }
}

function findResentCommit(context: Context): Result | undefined {
  const dropped = getDropped(context)
  const next = dropped?.message.type === 'done' ? findNextArrival(dropped, context) : undefined
  const text =
    'the decision was already made, and the coordinator resends Commit until every participant acknowledges it'
  return dropped && next && { kind: 'tolerated', at: next.at, nodes: [dropped.from], text }
}

/** Finds a crash that comes too late to keep a transaction from committing, if no request follows it. */
function findLateCrash(context: Context): Result | undefined {
  const { run, action, from, config, names } = context
  const hasLaterRequest = run.worldAt(run.to).operations.some(({ calledAt }) => calledAt >= from)
  // The sentence about a missing ACK says more.
  const hasTimedOut = run.notes('commitsUnacked', 'commitsOnMajority').length > 0
  if (action.do !== 'crash' || hasLaterRequest || hasTimedOut) return undefined

  const servers = run.serversAt(from - 1)
  const coordinator = getCoordinator(from - 1, context)
  const crashed = servers.find(({ id }) => id === action.node)
  const unacked = coordinator?.context.disk.unackedCommits.at(-1)
  if (!coordinator || !crashed) return undefined
  if (crashed.id === coordinator.id)
    return unacked && findCommitWithoutCoordinator(unacked.txn, coordinator.id, context)

  const { prepared, outcomes } = crashed.context.disk
  const name = names(crashed.id)
  if (!prepared) {
    if (!unacked || !findRecord(outcomes, unacked.txn)?.committed) return undefined
    return {
      kind: 'tolerated',
      at: from,
      nodes: [crashed.id],
      text: `${name} had already committed T${unacked.txn} when it crashed`,
    }
  }

  const commit = findLasting(context, (at) => {
    const isCommitted = findRecord((getCoordinator(at, context) ?? coordinator).context.disk.commits, prepared.txn)
    return (
      isCommitted && `${names(coordinator.id)} commits T${prepared.txn}, because ${name} voted yes before it crashed`
    )
  })
  const detail = config.rules['vote-is-durable']
    ? `${name}’s vote is on its disk, so it must ask for the decision when it restarts.`
    : ''
  return commit && { kind: 'tolerated', ...commit, nodes: [crashed.id], detail }
}

function findCommitWithoutCoordinator(txn: number, coordinator: NodeId, context: Context): Result | undefined {
  const { run, names } = context
  const commit = findLasting(context, (at) => {
    const banks = run
      .serversAt(at)
      .flatMap(({ id, context: { disk } }) => (findRecord(disk.outcomes, txn)?.committed ? id : []))
    const fact = `${names(...banks)} ${plural(banks.length, 'commits', 'commit')} T${txn}`
    return banks.length > 0 ? `${fact}, because ${names(coordinator)} sent its decision before it crashed` : undefined
  })
  return commit && { kind: 'tolerated', ...commit, nodes: [coordinator] }
}

/** Returns the coordinator's note in the step in which it responded to the request. */
function findDecision({ request }: ComparedResult, { run }: Context) {
  const response = run.events.find(
    (event) =>
      event.kind === 'send' && event.message.type === 'response' && getField(event.message, 'id') === request?.op.id,
  )
  return run
    .notes('abortsUnanswered', 'abortsRefused', 'commits', 'commitsAcked', 'commitsUnacked', 'commitsOnMajority')
    .find(({ step }) => step === response?.step)
}

function explainAbort(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const { run, names } = context
  const note = findDecision(result, context)
  if (!note) return undefined
  const { txn, bank, banks } = note.values
  const abort = `${names(note.node)} aborts T${txn}, because a commit needs a yes from every participant`

  if (note.note === 'abortsRefused') {
    const isLocked = run.notes('refusesLocked').some(({ node, values }) => node === bank && values['txn'] === txn)
    const reason = isLocked ? ': an earlier transaction still locks its account' : ''
    return { text: `${abort}, and ${names(String(bank))} votes no${reason}` }
  }
  const [lost] = result.undelivered
  const detail = lost
    ? describeLossCause(lost, context)
    : (describeDelay(note.at, context) ?? describeSlowLink(note.at, context))
  const isEarly = detail === undefined && getDriftPpm(note.node, note.at, context) > 0
  const timeout = isEarly ? 'its fast clock made it stop' : 'it timed out'
  const text = `${abort}, and ${timeout} waiting for ${names(...String(banks).split(' and '))}`
  return { text, ...(detail !== undefined && { detail }) }
}

function explainCommit(result: ComparedResult, context: Context): string | undefined {
  const { fact, kind, at } = result
  const note = findDecision(result, context)
  if (isClockFault(context)) return undefined
  if (kind !== 'delayed' && result.request?.op.op === 'read' && !context.delayed)
    return `${fact}, because a read needs only the bank that has the account`
  if (!note) return undefined

  if (note.note === 'commitsUnacked' || note.note === 'commitsOnMajority')
    return `${fact}: every participant voted yes, so ${context.names(note.node)} commits once it times out waiting for an ACK`
  if (kind === 'tolerated' && context.delayed) return undefined
  if (kind === 'delayed') {
    const slowLink = describeSlowLink(at, context)
    return slowLink && `${fact}: the coordinator must wait for every participant, and ${slowLink}`
  }
  return context.action.do === 'duplicate'
    ? `${fact}, because messages name their transaction, so a duplicate cannot apply it twice`
    : `${fact}, because the coordinator reaches every participant of T${note.values['txn']}, and all vote yes`
}
