import type { Verdict } from '#core/checkers/verdict.ts'
import type { Invariant } from '#core/engine/protocol.ts'
import { DURABILITY_CHECK } from '#lib/durability-status.ts'
import { listAssumptions, listConditions, listWarnings } from './assumptions.ts'
import type { Check } from './checks.ts'
import type { Model } from './model.ts'
import { VIOLATED } from './monitor.ts'
import type { StateStore } from './state-store.ts'
import type { Waits } from './waits.ts'
import type { Witness } from './witness.ts'

export interface Counterexample extends Witness {
  /** The simulator's verdict on the scenario. */
  readonly verdict: Verdict
  /** True if something waits while a partition, a pause or a hold lasts. No guarantee excludes that. */
  readonly isHeldBack: boolean
  /** Set if it is the run which the executions continue. It then has no steps. */
  readonly isOwnRun?: true
  /** True if the search has shown that no execution within the bounds violates this property in fewer steps. */
  readonly isShortest: boolean
}

export type CheckName = Pick<Check, 'id' | 'title'>

/** A property of which the search has found no violation. `whyUnchecked` is set if that does not show that it holds. */
export interface Unviolated extends CheckName {
  /**
   * - `no-risk`: nothing in these executions could violate it.
   * - `endless`: it is about liveness, and an execution reaches a bound or a cycle while something waits.
   * - `unsupported`: it needs times, or a run that has settled.
   */
  readonly whyUnchecked?: 'no-risk' | 'endless' | 'unsupported'
}

export interface GuaranteeReport {
  /** `holds` is about `checked` only. `incomplete` proves nothing. */
  readonly outcome: 'holds' | 'violated' | 'incomplete'
  /** True if the search has visited every state, and has no violation that the simulator does not reproduce. */
  readonly isFinished: boolean
  readonly states: number
  /** The number of distinct steps of single nodes, which take most of the time for a user's program. */
  readonly nodeSteps: number
  /** Set if the outcome is `violated`. */
  readonly counterexample?: Counterexample
  /** Set if the outcome is `incomplete`: a sentence. */
  readonly whyIncomplete?: string
  /** The guarantees that the search has checked, and the others. */
  readonly checked: readonly CheckName[]
  readonly unchecked: readonly Unviolated[]
  /** A violation of each property that the settings do not guarantee, if the search has found one. */
  readonly notGuaranteed: readonly Counterexample[]
  /** The other properties that the settings do not guarantee. */
  readonly unviolated: readonly Unviolated[]
  /** True if some request of a client succeeds in some execution. */
  readonly servesClients: boolean
  /** Sentences on what was fixed or left out. `conditions` has those of them that an answer must show. */
  readonly assumptions: readonly string[]
  readonly conditions: readonly string[]
  /** If every state was visited: sentences on why that says little, such as a request that is never served. */
  readonly warnings: readonly string[]
}

/** The observations of a search. */
export interface SearchFacts {
  readonly model: Model
  readonly checks: readonly Check[]
  readonly store: StateStore
  /** True if states were skipped, so that `waits` lacks their moves. */
  readonly mayCover: boolean
  readonly found: ReadonlyMap<Check, Counterexample>
  readonly failedReplays: ReadonlyMap<Check, number>
  readonly waits: Waits
  /** True once a state has had no running timer. Only then can a wait count as a deadlock. */
  readonly hasSeenNoTimers: boolean
  /** True once a state has had the `risk` of the protocol's spec. */
  readonly hasSeenRisk: boolean
}

/** The claim that replaces a liveness guarantee if the search cannot show that every wait ends. */
const NO_DEADLOCK: CheckName = { id: 'no-deadlock', title: 'No deadlock' }

export function createReport(facts: SearchFacts, isExhausted: boolean): GuaranteeReport {
  const { model, checks, found, store } = facts
  const hasCycle = isExhausted && facts.waits.hasCycle(store.size)
  const listUnviolated = (isGuaranteed: boolean) => {
    const unviolated = checks.filter((check) => check.isGuaranteed === isGuaranteed && !found.has(check))
    return unviolated.map((check): Unviolated => {
      const whyUnchecked = findWhyUnchecked(check, facts, hasCycle)
      return { id: check.id, title: check.title, ...(whyUnchecked && { whyUnchecked }) }
    })
  }

  const guarantees = listUnviolated(true)
  const unchecked = guarantees.filter(({ whyUnchecked }) => whyUnchecked)
  const hasNoDeadlock = facts.hasSeenNoTimers && unchecked.some(({ whyUnchecked }) => whyUnchecked === 'endless')
  const checked = [...guarantees.filter(({ whyUnchecked }) => !whyUnchecked), ...(hasNoDeadlock ? [NO_DEADLOCK] : [])]

  const violated = [...found].find(([check, { isHeldBack }]) => check.isGuaranteed && !isHeldBack)
  const counterexample = violated?.[1]
  const conditions = listConditions(model)
  const clientOps = model.first.ops.filter((_, node) => model.opening.plan.nodes[node]?.client).flat()
  const unconfirmed = findUnconfirmed(facts)

  const report = {
    isFinished: isExhausted && !unconfirmed,
    states: store.size,
    nodeSteps: model.nodes.stepCount,
    checked,
    unchecked,
    notGuaranteed: [...found.values()].filter((other) => other !== counterexample),
    unviolated: listUnviolated(false),
    servesClients: clientOps.some(({ op }) => model.nodes.succeeded.has(op.id)),
    conditions,
    assumptions: [...conditions, ...listAssumptions(model, checked)],
    warnings: isExhausted ? listWarnings(model, store.size) : [],
  }

  if (counterexample) {
    const { check: id, title } = counterexample.verdict
    return { outcome: 'violated', counterexample, ...report, checked: [...checked, { id, title }] }
  }

  const whyIncomplete = findWhyIncomplete(unconfirmed, isExhausted, checked)
  return whyIncomplete ? { outcome: 'incomplete', whyIncomplete, ...report } : { outcome: 'holds', ...report }
}

/** Returns a guarantee that the search has seen violated, but the simulator has not. */
function findUnconfirmed({ failedReplays, found }: SearchFacts): Check | undefined {
  const failed = [...failedReplays.keys()]
  return failed.find((check) => check.isGuaranteed && check.id !== DURABILITY_CHECK && !found.has(check))
}

function findWhyIncomplete(unconfirmed: Check | undefined, isExhausted: boolean, checked: readonly CheckName[]) {
  if (unconfirmed)
    return `The search found a violation of “${unconfirmed.title}” that the simulator does not reproduce.`
  if (!isExhausted) return 'The search reached its limit before it had tried every execution.'
  return checked.length === 0 && 'These executions test none of the guarantees.'
}

function findWhyUnchecked(check: Check, facts: SearchFacts, hasCycle: boolean): Unviolated['whyUnchecked'] {
  const { invariant } = check
  const { model, waits } = facts

  if (!invariant || model.monitor.undecided.has(invariant) || facts.failedReplays.has(check)) return 'unsupported'
  if (!isAtRisk(invariant, facts)) return 'no-risk'

  const mayBeEndless = invariant.findWaiting && (facts.mayCover || hasCycle || waits.unfinished.has(invariant))
  return mayBeEndless ? 'endless' : undefined
}

function isAtRisk(invariant: Invariant<unknown>, { model, store, waits, hasSeenRisk }: SearchFacts): boolean {
  const { monitor, problem } = model
  const { timeouts, crashes, restarts, duplicates } = problem.bounds

  if (store.size === 1) return false
  if (invariant.findWaiting && !waits.seen.has(invariant)) return false
  if (!hasSeenRisk && problem.spec.risk?.checks.includes(invariant.id)) return false

  // A write is lost only if a server fails or is replaced, and is repeated only if it arrives twice.
  const mayFail = crashes + restarts > 0 || (problem.spec.risk ? hasSeenRisk : timeouts > 0)
  if (invariant.id === DURABILITY_CHECK && !mayFail) return false
  if (invariant.id === 'no-duplicate-effects' && duplicates === 0 && !mayRepeat(model)) return false

  const index = monitor.invariants.indexOf(invariant)
  const states = new Set(monitor.states.values.map((all) => all.states[index]))
  return [...states].some((state) => state !== VIOLATED && invariant.whyVacuous?.(state) === undefined)
}

/** Returns true if a client can retry, or if a retry or a duplicate is already in flight. */
function mayRepeat({ problem: { spec, bounds }, first }: Model): boolean {
  if (bounds.timeouts > 0 && spec.timers.includes('request')) return true

  return first.inFlight.some(({ message, messageId }) => {
    const isRetry = 'attempt' in message && message.attempt !== 1
    return messageId.copy > 0 || isRetry
  })
}
