import { isFaultOrRepair, isRepair, type Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros, type Message, type Micros, type NodeId } from '#core/engine/protocol.ts'
import { getIdLabel } from '#core/engine/protocol/labels.ts'
import type {
  ComparedResult,
  ResultContext,
  ResultKind,
  ResultRules,
  UndeliveredMessage,
} from '#core/engine/protocol/results.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { getAddedInterventions, subtractInterventions } from '#core/engine/scenario/user-edits.ts'
import type { Run } from '#runtime/run.ts'
import { formatDuration } from '#view-model/scene/text/durations.ts'
import { formatList, getNodeNameInSentence } from '#view-model/scene/text/format.ts'
import { formatQuotedRequest } from '#view-model/scene/text/requests.ts'
import { findDelayedMessage, observeRun, type Observation } from './observed-run.ts'

/** A run after a fault or a repair, and the same run without the user's faults. */
export interface Comparison extends ResultContext {
  readonly plan: RunPlan
  readonly rules: ResultRules | undefined
  readonly run: Observation
  readonly healthy: Observation
  readonly previous: Observation
  readonly history: Observation
  /** The deadline for work: the run with faults is expected to do what the other has done by then. */
  readonly dueAt: Micros
  /** For a repair, the first fault that was in force. Otherwise `action`. */
  readonly fault: Intervention
  /** The time of `fault`. */
  readonly since: Micros
}

/** Finds one kind of result. */
export type ResultFinder = (comparison: Comparison) => readonly ComparedResult[]

// Durations in seconds of playback, after the last request.
const DUE_SECONDS = 40
const OBSERVED_SECONDS = 120
/** Later requests say nothing about the fault any more. */
const MAX_REQUEST_SECONDS = 300
/** A large cluster is observed for less time, so that the result does not keep the user waiting. */
const MAX_OBSERVED_STEPS = 60_000

export const getUserActions = (plan: RunPlan): readonly Intervention[] =>
  getAddedInterventions(plan).filter(isFaultOrRepair)

/** Returns the user's actions. A user who moves the opening's crash also owns its restart, and the other way around. */
function getOwnedActions(plan: RunPlan): readonly Intervention[] {
  const added = getUserActions(plan)
  const getTarget = (entry: Intervention) => ('node' in entry ? entry.node : undefined)
  const moved = subtractInterventions(plan.authored.script, plan.script).filter(isFaultOrRepair).map(getTarget)
  return plan.script.filter(
    (entry) => added.includes(entry) || (isFaultOrRepair(entry) && moved.includes(getTarget(entry))),
  )
}

export const withoutEntries = (run: Run, entries: readonly Intervention[]): Run =>
  run.edit(run.plan.script.filter((entry) => !entries.includes(entry)))

/** Returns the run as it goes on if `action` is the user's last fault or repair. Throws `ScenarioError`. */
export function stopAfter(run: Run, action: Intervention): Run {
  const actions = getUserActions(run.plan)
  const next = actions.find(({ atMs }) => atMs > action.atMs)
  const later = getAddedInterventions(run.plan).filter(({ atMs }) => next && atMs >= next.atMs)
  return withoutEntries(run, later)
}

/** Compares a run, whose last fault or repair is `action`, with the run without faults. Throws `ScenarioError`. */
export function createComparison(start: Run, action: Intervention, rules: ResultRules | undefined): Comparison {
  const { plan } = start
  const from = msToMicros(action.atMs)
  const second = msToMicros(plan.pace)
  const times = plan.script.map(({ atMs }) => msToMicros(atMs))
  const lastAt = Math.max(from, ...times.filter((at) => at <= from + MAX_REQUEST_SECONDS * second))
  const to = simulateWithinBudget(start, lastAt, second)
  const dueAt = lastAt + Math.floor(((to - lastAt) * DUE_SECONDS) / OBSERVED_SECONDS)

  const actions = getOwnedActions(plan)
  const fault = isRepair(action) ? findRepairedFault(actions, action) : action
  const firstAt = Math.min(from, ...actions.map(({ atMs }) => msToMicros(atMs)))
  const latest = actions.filter(({ atMs }) => atMs === action.atMs)
  const run = observeRun(start, from, to)
  const healthy = observeRun(withoutEntries(run.run, actions), from, to)
  const previous = latest.length === actions.length ? healthy : observeRun(withoutEntries(run.run, latest), from, to)

  const names = (...ids: readonly NodeId[]) => formatList(sortNodes(ids, plan).map((id) => getNameInResult(id, plan)))
  const formatMessage = ({ type }: Message) => getIdLabel(plan.protocol, 'messages', type)
  const held = findDelayedMessage(run, action)

  return {
    action,
    isRepair: isRepair(action),
    from,
    config: run.worldAt(from).config,
    plan,
    rules,
    run,
    healthy,
    previous,
    history: firstAt < from ? observeRun(run.run, firstAt, to) : run,
    delayed: held && { ...held, name: `${names(held.from)}’s ${formatMessage(held.message)} to ${names(held.to)}` },
    dueAt,
    fault,
    since: msToMicros(fault.atMs),
    second,
    names,
    formatRequest: ({ op }) => (op.txn ? 'the transaction' : formatQuotedRequest(op, plan)),
    formatMessage,
    formatDuration: (duration) => formatDuration(duration, plan.protocol),
  }
}

/** The labels in the figures of sandboxes that do not read as names in a sentence. */
const NAMES_OF_LABELS = new Map([
  ['Balancer', 'the balancer'],
  ['Cache', 'the cache'],
  ['DB', 'the database'],
  ['Locks', 'the lock service'],
  ['Server', 'the server'],
  ['Store', 'the store'],
])

function getNameInResult(id: NodeId, plan: RunPlan): string {
  const name = getNodeNameInSentence(plan, id)
  return NAMES_OF_LABELS.get(name) ?? name
}

/** Simulates the observed time after `from`, and returns its end. */
function simulateWithinBudget({ timeline }: Run, from: Micros, second: Micros): Micros {
  timeline.advanceTo(from)
  const maxStep = timeline.momentAt(from).step + MAX_OBSERVED_STEPS
  let to = from
  while (to < from + OBSERVED_SECONDS * second && timeline.momentAt(to).step < maxStep) {
    to += second
    timeline.advanceTo(to)
  }
  return Math.min(to, timeline.limitAt)
}

/** Returns the fault that a repair ends: the last one of its node, or the first since the last heal. */
function findRepairedFault(actions: readonly Intervention[], repair: Intervention): Intervention {
  const earlier = actions.slice(0, actions.indexOf(repair))
  const node = 'node' in repair ? repair.node : undefined
  const sinceHeal = earlier.slice(earlier.findLastIndex((entry) => entry.do === 'heal') + 1)
  const fault =
    node === undefined
      ? sinceHeal.find((entry) => !('node' in entry))
      : earlier.findLast((entry) => 'node' in entry && entry.node === node)
  return fault ?? repair
}

function sortNodes(ids: readonly NodeId[], { nodes }: RunPlan): readonly NodeId[] {
  const order = new Map(nodes.map(({ id }, index) => [id, index]))
  return [...new Set(ids)].toSorted((a, b) => (order.get(a) ?? nodes.length) - (order.get(b) ?? nodes.length))
}

/** Returns `S2’s AppendEntries did not reach S1 and S3`, for the first message and those like it. */
export function describeUndelivered(messages: readonly UndeliveredMessage[], { names, formatMessage }: Comparison) {
  const [first] = messages
  if (!first) return undefined
  const alike = messages.filter(({ from, message }) => from === first.from && message.type === first.message.type)
  const receivers = names(...alike.map(({ to }) => to))
  const haveCrashed = alike.every(({ why }) => why === 'refused')
  const remark = haveCrashed ? `, which had crashed` : ''
  return `${names(first.from)}’s ${formatMessage(first.message)} did not reach ${receivers}${remark}`
}

/** These compare the run with one that differs only in the latest action, so a delayed message is their cause. */
const KINDS_OF_ACTION: ReadonlySet<ResultKind> = new Set(['delayed', 'different-result'])

/** Creates a result whose reason is the first undelivered message, or a delayed one. `conjunction` joins the two. */
export function createResult(
  result: Omit<ComparedResult, 'text' | 'undelivered'> & Partial<Pick<ComparedResult, 'undelivered'>>,
  comparison: Comparison,
  conjunction: 'because' | 'although' = 'because',
): ComparedResult {
  const undelivered = (result.undelivered ?? []).filter(({ at }) => at <= result.at)
  const isOnlyFault = comparison.previous === comparison.healthy
  const isCausedByAction =
    KINDS_OF_ACTION.has(result.kind) || (isOnlyFault && result.request && conjunction === 'because')
  const { delayed } = comparison
  const isDelayed = isCausedByAction && delayed && delayed.dueAt <= result.at
  const reason = isDelayed ? `${delayed.name} is delayed` : describeUndelivered(undelivered, comparison)
  return { ...result, undelivered, text: reason ? `${result.fact}, ${conjunction} ${reason}` : result.fact }
}

/** Returns when the first undelivered message shows, together with those that were sent at the same time. */
export function getEvidenceTime(messages: readonly UndeliveredMessage[], { run, second }: Comparison): Micros {
  const [first] = messages
  if (!first) return run.from
  return Math.max(...messages.flatMap(({ at }) => (at <= first.at + second ? at : [])))
}
