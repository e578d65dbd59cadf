import {
  describeDelay,
  describeLossCause,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  explainUnmetNeed,
  findLasting,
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
  clocks: ({ config }) =>
    config.algorithm === 'two-phase'
      ? 'two-phase commit uses clocks only for timeouts, so a wrong clock can abort a transaction but cannot split the decision'
      : 'three-phase commit uses clocks for timeouts, which it treats as crashes, and no timeout has changed an outcome so far',

  find(context) {
    const finders = [findInDoubt, findTakeover, findLateDecision, findDelayedDecision, findResentCommit, findLateCrash]
    return finders.flatMap((find) => find(context) ?? [])
  },

  explain(result, context) {
    switch (result.kind) {
      case 'blocked':
        return findInDoubt(context) ? null : explainMissingResponse(result, context)
      case 'rejected':
        return explainAbort(result, context)
      case 'tolerated':
        return (findLateCrash(context) ?? findDelayedDecision(context)) ? null : explainCommit(result, context)
      case 'delayed':
      case 'recovered':
        return explainCommit(result, context)
      default:
        return undefined
    }
  },
}

/** In atomic commit, “blocked” means that a participant cannot decide. A transfer that only lacks its response is not. */
function explainMissingResponse(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { fact, request, at } = result
  if (request?.op.op !== 'transfer')
    return explainUnmetNeed(result, { request: 'only one bank has the account' }, context)

  const kind = 'outcome-unknown'
  const doubt = `${context.names(request.client)} cannot tell whether it took effect`
  const unstarted = explainUnmetNeed(result, { request: 'only the coordinator can start a transaction' }, context)
  if (unstarted) return { kind, text: unstarted, detail: `This transfer blocks no participant, but ${doubt}.` }

  const [coordinator] = context.run.serversAt(at)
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
  const [coordinator] = servers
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
    return { kind: 'blocked', at: Math.max(at, minority.at), text }
  }
  const obstacle = describeUnreachable(first.id, [coordinator.id], at, context)
  const detail =
    config.algorithm === 'two-phase'
      ? 'A participant that is in doubt can neither commit nor abort on its own.'
      : 'A participant that restarts without a decision must learn it from another node.'
  const text = `${state} until the coordinator’s decision arrives${obstacle ? `, but ${obstacle}` : ''}`
  return { kind: 'blocked', at, text, detail }
}

function findTakeover(context: Context): Result | undefined {
  const [note] = getNewNotes(context, 'terminatesUncertain', 'terminates', 'adoptsDecision')
  if (!note) return undefined

  const { txn, outcome = 'aborted', count, size, state } = note.values
  const reason = {
    terminatesUncertain: 'no participant that it reached was pre-committed',
    terminates: `${count} of ${size} participants were ${state} by the end of it`,
    adoptsDecision: `another participant had already ${outcome}`,
  }[note.note]
  const text = `${context.names(note.node)} timed out, ran the termination protocol and ${outcome} T${txn}, because ${reason}`
  return { kind: context.isRepair ? 'recovered' : 'failover', at: note.at, text }
}

/** Finds a participant that was in doubt at a repair, or that missed the decision and learned it later. */
function findLateDecision({ run, from, isRepair, names }: Context): Result | undefined {
  const wasInDoubt = (id: NodeId, txn: unknown) =>
    run.serversAt(from).some((server) => server.id === id && server.context.disk.prepared?.txn === txn)
  const hasMissed = (id: NodeId, txn: unknown) =>
    run.undelivered.some(
      ({ to, message }) => to === id && message.type === 'verdict' && getField(message, 'txn') === txn,
    )
  const note = run
    .notes('obeysCommit', 'obeysAbort')
    .find(({ node, values }) => (isRepair ? wasInDoubt : hasMissed)(node, values['txn']))
  if (!note) return undefined

  const { txn, waitedMs, from: sender } = note.values
  const decision = `${names(String(sender))}’s ${note.note === 'obeysCommit' ? 'Commit' : 'Abort'}`
  const text = isRepair
    ? `${names(note.node)} receives ${decision} for T${txn}, so it is no longer in doubt and releases its lock`
    : `${names(note.node)} missed the decision on T${txn}, so it held its lock for ${waitedMs} ms, until ${decision} arrived`
  return { kind: isRepair ? 'recovered' : 'delayed', at: note.at, text }
}

/** Finds a participant that stays in doubt for longer because the decision is delayed, or a delayed acknowledgement. */
function findDelayedDecision(context: Context): Result | undefined {
  const { delayed, names } = context
  if (delayed?.message.type === 'done') {
    const text = `the decision was already made, so a late acknowledgement from ${names(delayed.from)} cannot change it`
    return { kind: 'tolerated', at: delayed.at, text }
  }

  const note = findNoteAtArrival(context, 'obeysCommit', 'obeysAbort')
  const lateness = note && measureLateness(note, 'txn', context)
  if (!delayed || !note || !lateness) return undefined
  const doubt = `${names(note.node)} stays in doubt about T${note.values['txn']} and keeps its lock`
  const text = `${doubt} until ${names(delayed.from)}’s delayed decision arrives`
  return { kind: lateness.kind, at: note.at, text, detail: `${names(note.node)} releases its lock ${lateness.later}.` }
}

function findResentCommit(context: Context): Result | undefined {
  const dropped = getDropped(context)
  const next = dropped?.message.type === 'done' ? findNextArrival(dropped, context) : undefined
  const text =
    'the decision was already made, and the coordinator resends Commit until every participant acknowledges it'
  return next && { kind: 'tolerated', at: next.at, text }
}

/** Finds a crash that comes too late to keep a transaction from committing, if no request follows it. */
function findLateCrash(context: Context): Result | undefined {
  const { run, action, from, config, names } = context
  const hasLaterRequest = run.worldAt(run.to).operations.some(({ calledAt }) => calledAt >= from)
  // The sentence about a missing ACK says more.
  const hasTimedOut = run.notes('commitsUnacked', 'commitsOnMajority').length > 0
  if (action.do !== 'crash' || hasLaterRequest || hasTimedOut) return undefined

  const servers = run.serversAt(from - 1)
  const [coordinator] = servers
  const crashed = servers.find(({ id }) => id === action.node)
  const unacked = coordinator?.context.disk.unackedCommits.at(-1)
  if (!coordinator || !crashed) return undefined
  if (crashed === coordinator) return unacked && findCommitWithoutCoordinator(unacked.txn, coordinator.id, context)

  const { prepared, outcomes } = crashed.context.disk
  const name = names(crashed.id)
  if (!prepared) {
    if (!unacked || !findRecord(outcomes, unacked.txn)?.committed) return undefined
    return { kind: 'tolerated', at: from, text: `${name} had already committed T${unacked.txn} when it crashed` }
  }

  const commit = findLasting(context, (at) => {
    const isCommitted = findRecord((run.serversAt(at)[0] ?? coordinator).context.disk.commits, prepared.txn)
    return (
      isCommitted && `${names(coordinator.id)} commits T${prepared.txn}, because ${name} voted yes before it crashed`
    )
  })
  const detail = config.rules['vote-is-durable']
    ? `${name}’s vote is on its disk, so it must ask for the decision when it restarts.`
    : ''
  return commit && { kind: 'tolerated', ...commit, detail }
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
  return commit && { kind: 'tolerated', ...commit }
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
  if (!note || isClockFault(context)) return undefined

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
