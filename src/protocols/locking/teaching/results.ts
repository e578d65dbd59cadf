import type { Micros, NoteEvent } from '#kit'
import {
  aboutEvent,
  because,
  definePremises,
  describeLoss,
  describeStopped,
  describeTiming,
  explainRuleOff,
  findOnset,
  getCopy,
  getDropped,
  getRunningServers,
  getServerIds,
  getTarget,
  isClockFault,
  type ObservedRun,
  type OwnFinding,
  type ResultRules,
  type Statement,
  type Wording,
} from '#result-kit'
import { getBlocks, type Block, type Context } from '../blocks.ts'
import type { State } from '../deadlock-handling.ts'
import { getTxnName } from '../lock-table.ts'
import { isUnfinished } from '../site.ts'
import type { Config, NoteName } from '../spec.ts'

type Note = NoteEvent<NoteName>

const BY_NUMBER =
  'compares transaction numbers, not clock readings, so a wrong clock speed only changes when steps and restarts happen'

const CLOCK_USES = {
  none: 'two-phase locking orders transactions by their locks, not by clock readings',
  timeout:
    'clocks only time lock waits and restarts, so a wrong clock speed can abort a transaction early or late, but cannot break serializability',
  central: 'the detector finds deadlocks in the wait-for graph, not by timeouts, so it compares no clock readings',
  'edge-chasing':
    'probes find deadlocks by following wait-for edges, not by timeouts, so they compare no clock readings',
  'wait-die': `wait-die ${BY_NUMBER}`,
  'wound-wait': `wound-wait ${BY_NUMBER}`,
}

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    waiting: { 'waits|!grants|!releasesAll': ['txn=item'] },
    blocks: { waits: ['txn'] },
    timesOut: { waits: ['txn'] },
    detects: { waits: ['txn'] },
    waits: { grants: ['key', 'txn=blockers'] },
    dies: { grants: ['key', 'txn=older'], restarts: ['txn'] },
    wounds: { grants: ['key', 'txn'] },
    grants: { unlocksEarly: ['key'] },
    unlocksEarly: { writes: ['txn', 'key'] },
  }),
  question: () => 'Does every transaction get its locks and end?',

  clocks: ({ config }) => CLOCK_USES[config.algorithm],

  find: (context) => [findBlocked(context) ?? findLostTransaction(context) ?? findCommit(context)],

  review({ check }, context) {
    if (check !== 'every-transaction-ends') return undefined
    return getBlocks(context.run.to, context).length > 0 || findLostTransaction(context) ? 'dismiss' : undefined
  },

  explain(statement, context) {
    if (statement.kind === 'violation') return explainViolation(statement, context)
    return statement.check === 'every-transaction-ends' ? explainForgotten(statement, context) : undefined
  },
}

// Violations

const RULE_REASONS = {
  'two-phase': 'a reader releases its lock early',
  strict: 'a writer releases its lock before it commits',
  'confirm-cycle': 'the detector combined reports from different times',
  'one-victim': 'every initiator that finds the cycle aborts its own transaction',
}

/** By check. The checker's own sentence lists a whole cycle, which leaves no room for a reason. */
const SHORT_FACTS: Readonly<Record<string, string>> = {
  'no-conflicting-locks': 'two transactions hold conflicting locks on one key',
  'conflict-serializable': 'the schedule is not conflict-serializable',
  'no-phantom-deadlocks': 'a transaction is aborted for a deadlock that never existed',
  'one-victim-per-cycle': 'one deadlock has two victims',
}

function explainViolation(statement: Statement, context: Context): Wording {
  const shortFact = SHORT_FACTS[statement.check ?? '']
  const short = { ...statement, fact: shortFact ?? statement.fact }
  const text = explainRuleOff(short, RULE_REASONS, context) ?? explainLostLocks(short, context) ?? short.fact
  return { text, remark: shortFact && statement.fact }
}

function explainLostLocks({ check, fact, nodes, at }: Statement, { history, names }: Context): string | undefined {
  // Only the site that grants the second lock is named, and it would not grant it if it knew of the first.
  if (check !== 'no-conflicting-locks') return undefined

  const crash = history.notes('lostState').find((note) => note.at <= at && nodes.includes(note.node))
  return crash && because(fact, `${names(crash.node)} lost its lock table in a crash`)
}

// Transactions that do not end

const isSameBlock = (a: Block, b: Block): boolean => a.subject.type === b.subject.type && a.subject.id === b.subject.id

const getFinalBlocks = (run: ObservedRun<State, NoteName>, context: Context): readonly Block[] => {
  const earlier = context.history.undelivered.filter(({ at }) => at < context.from)
  const history = { ...run, undelivered: [...earlier, ...run.undelivered] }
  return getBlocks(run.to, { ...context, run, history })
}

/** Finds the first block that the baseline does not have. */
function findBlocked(context: Context): OwnFinding | undefined {
  const { run, baseline } = context
  const usual = getFinalBlocks(baseline, context)
  // A transaction in the queue of a lock that is never released is blocked too.
  const queued = getRunningServers(baseline.to, { ...context, run: baseline })
    .flatMap((site) => site.context.lockTable)
    .filter(({ key, isHeld }) => !isHeld && usual.some(({ subject }) => subject.id === key))
  const isUsual = (block: Block) =>
    usual.some((other) => isSameBlock(block, other)) || queued.some(({ txn }) => getTxnName(txn) === block.subject.id)

  const final = getBlocks(run.to, context).find((block) => !isUsual(block))
  if (!final) return undefined

  const findAt = (time: Micros) => getBlocks(time, context).find((block) => isSameBlock(block, final))
  const at = findOnset(context, (time) => findAt(time) !== undefined) ?? run.to
  return { ...(findAt(at) ?? final), kind: 'blocked', at }
}

const getTxn = ({ values }: Note): string => getTxnName(String(values['txn']))

const findSameCommit = (commit: Note, run: ObservedRun<unknown, NoteName>) =>
  run.notes('commits').find((other) => getTxn(other) === getTxn(commit))

/** Finds a transaction that would commit if the action had not stopped or wiped its home site. */
function findLostTransaction(context: Context): OwnFinding | undefined {
  const { run, previous, action, from, names } = context
  const home = run.serversAt(from - 1).find(({ id }) => id === getTarget(context))
  if (!home || !['crash', 'pause', 'wipe'].includes(action.do)) return undefined

  const isKnown = (commit: Note) => home.context.transactions.some(({ name }) => getTxnName(name) === getTxn(commit))
  const lost = previous.notes('commits').find((commit) => isKnown(commit) && !findSameCommit(commit, run))
  if (!lost) return undefined

  const describe = () => {
    const cause = describeStopped([home.id], from, context) ?? `${names(home.id)} was wiped`
    return `${getTxn(lost)} does not commit: a transaction exists only in the memory of its home site, and ${cause}`
  }
  const labels = [{ text: `${getTxn(lost)} does not commit`, isNotice: true }]
  return {
    kind: 'blocked',
    at: from,
    subject: { type: 'transaction', id: getTxn(lost) },
    nodes: [home.id],
    describe,
    labels,
  }
}

function explainForgotten({ at }: Statement, { run, replayWithout, names }: Context): Wording | undefined {
  for (const stop of run.actions.filter(({ entry }) => entry.do === 'crash' || entry.do === 'wipe')) {
    const home = run.serversAt(stop.at - 1).find(({ id }) => stop.nodes.includes(id))
    const lost = home?.context.transactions.find(isUnfinished)
    if (!home || !lost || stop.at > at) continue

    const txn = getTxnName(lost.name)
    const commits = replayWithout(stop.entry, run.to)?.notes('commits')
    const loss = `was lost with the memory of its home site, ${names(home.id)}`
    const isStuckAnyway = commits?.every((commit) => getTxn(commit) !== txn)
    return {
      text: isStuckAnyway ? `${txn} ${loss}, but would not commit anyway` : `${txn} never ends, because it ${loss}`,
      labels: [{ nodes: [home.id], text: `${txn} never ends`, items: [txn], isNotice: true }],
    }
  }
  return undefined
}

// Transactions that commit

const locateNote = (note: Note) => aboutEvent(note, { type: 'transaction', id: getTxn(note) })

function findCommit(context: Context): OwnFinding | undefined {
  const { run, previous, actionIsRepair } = context
  if (actionIsRepair) return findRecoveredCommit(context)
  if (run.notes('commits').length !== previous.notes('commits').length) return findOtherCommit(context)
  return findDelayedCommit(context) ?? findNewAbort(context) ?? findToleratedCommit(context)
}

function findRecoveredCommit({ run, previous }: Context): OwnFinding | undefined {
  const commit = run.notes('commits').find((note) => note.at < (findSameCommit(note, previous)?.at ?? Infinity))
  if (!commit) return undefined

  const describe = () => `${getTxn(commit)} commits, because the sites that manage its keys have granted all its locks`
  return { ...locateNote(commit), kind: 'recovered', describe }
}

/** Finds a transaction that commits in only one of the two runs. */
function findOtherCommit({ run, previous }: Context): OwnFinding | undefined {
  const isMissing = run.notes('commits').length < previous.notes('commits').length
  const [more, fewer] = isMissing ? [previous, run] : [run, previous]
  const commit = more.notes('commits').find((note) => !findSameCommit(note, fewer))
  if (!commit) return undefined

  const describe = () =>
    isMissing
      ? `${getTxn(commit)} has not committed, although it would have by now without this fault`
      : `${getTxn(commit)} gets its locks and commits, which it does not without this fault`
  const labels = [{ text: `${getTxn(commit)} ${isMissing ? 'did not commit' : 'committed'}` }]
  return { ...locateNote(commit), ...(isMissing && { events: [] }), kind: 'different-result', describe, labels }
}

function findDelayedCommit(context: Context): OwnFinding | undefined {
  const { run, previous, second, formatDuration } = context
  const getDelay = (note: Note, other: ObservedRun<unknown, NoteName>) =>
    note.at - (findSameCommit(note, other) ?? note).at
  const commit = run.notes('commits').find((note) => getDelay(note, previous) >= second)
  if (!commit) return undefined

  const describe = () => {
    const { at } = commit
    const fact = `${getTxn(commit)} commits ${formatDuration(getDelay(commit, previous))} later than without this fault`
    if (hasMoreAborts(commit, context)) return because(fact, 'it is aborted and has to restart')

    const occursIn = (other: ObservedRun<unknown, NoteName>) => getDelay(commit, other) < second
    return because(fact, describeTiming({ nodes: getServerIds(at, context), at, occursIn }, context))
  }
  const labels = [
    { text: `${getTxn(commit)} committed late`, detail: `by ${formatDuration(getDelay(commit, previous))}` },
  ]
  return { ...locateNote(commit), kind: 'delayed', describe, labels }
}

const countAborts = (txn: string, run: ObservedRun<unknown, NoteName>): number =>
  run.notes('aborts').filter((abort) => getTxn(abort) === txn).length

const hasMoreAborts = (note: Note, { run, previous }: Context): boolean =>
  countAborts(getTxn(note), run) > countAborts(getTxn(note), previous)

function findNewAbort({ run, previous }: Context): OwnFinding | undefined {
  const abort = run.notes('aborts').find((note) => countAborts(getTxn(note), previous) === 0)
  if (!abort) return undefined

  const describe = () =>
    `${getTxn(abort)} aborts because ${abort.values['reason']}, which does not happen without this fault`
  return { ...locateNote(abort), kind: 'side-effect', describe }
}

function findToleratedCommit(context: Context): OwnFinding | undefined {
  const since = getDropped(context)?.at ?? context.delayed?.at ?? 0
  const commit = context.run.notes('commits').find(({ at }) => at >= since)
  return commit && { ...locateNote(commit), kind: 'tolerated', describe: () => describeTolerance(commit, context) }
}

function describeTolerance(commit: Note, context: Context): Wording {
  const { run, action, from, config, names } = context
  const txn = getTxn(commit)
  if (isClockFault(context)) return CLOCK_USES[config.algorithm]

  const mishap = describeMessageFault(commit.at, context)
  if (mishap) return `${txn} gets each of its locks and commits, although ${mishap}`
  if (action.do === 'slow') return `${txn} gets each of its locks and commits, although ${names(action.node)} is slow`

  const isErased = action.do === 'crash' || action.do === 'wipe'
  const site = run.serversAt(from - 1).find(({ id }) => isErased && id === action.node)
  const lock = site?.context.lockTable.find((entry) => entry.isHeld && entry.txn === commit.values['txn'])
  if (site && lock)
    return {
      text: `${txn} commits, although ${names(site.id)} lost its lock table with ${txn}’s lock on ${lock.key}`,
      remark: 'A real database would run two-phase commit and abort the transaction, but this version does not',
    }
  return `${txn} commits, because it needs only the sites that manage its own keys, and they grant its locks`
}

function describeMessageFault(at: Micros, context: Context): string | undefined {
  const { delayed, names, formatMessage } = context
  const dropped = getDropped(context)
  if (dropped) return describeLoss(dropped, context)
  if (delayed) return `${delayed.name} is delayed`

  const copy = getCopy(context)
  if (!copy || copy.at > at) return undefined
  return `${names(copy.node)} receives ${formatMessage(copy.message)} twice`
}
