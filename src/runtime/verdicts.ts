import {
  checkSafely,
  describeCheckerError,
  type Checker,
  type CheckInput,
  type Finding,
} from '../core/checkers/checker.ts'
import { checkRunExpectations } from '../core/checkers/expectations.ts'
import type { ExpectationResult, RunResult } from '../core/checkers/expectations.ts'
import { buildRunHistory } from '../core/checkers/run-to-history.ts'
import type { History } from '../core/checkers/history.ts'
import { createCheckerSet } from '../core/checkers/checker-set.ts'
import type { CheckerSet } from '../core/checkers/checker-set.ts'
import type { LinearizabilityResult } from '../core/checkers/linearizability/result.ts'
import { getScenarioSuite, createCheckerSuite } from '../core/checkers/checker-suite.ts'
import type { CheckerSuite } from '../core/checkers/checker-suite.ts'
import type { Verdict } from '../core/checkers/verdict.ts'
import type { Protocol } from '../core/engine/protocol.ts'
import { formatChoices, ScenarioError, formatValue } from '../core/engine/errors.ts'
import { createPlan, withSeed } from '../core/engine/plan.ts'
import type { Plan } from '../core/engine/plan.ts'
import { memoizeWeak } from '../lib/memoize.ts'
import type { Expectation, Scenario, Variant } from '../core/engine/scenario.ts'
import { Simulation } from '../core/engine/simulation.ts'
import type { Moment } from '../core/engine/timeline.ts'
import type { World } from '../core/engine/world.ts'
import { factsAtEnd } from './check-input.ts'
import type { Run } from './run.ts'
import { headlessBudget } from '../core/engine/budget.ts'

/** Kept with the suite: what has been judged up to one moment need not be judged anew for the next. */
const judges = memoizeWeak(createCheckerSet)

/** What is said of a run up to one moment. */
export function verdictsAt(run: Run, moment: Moment): readonly Verdict[] {
  return saidOf(run.factsAt(moment), run.suite)
}

/** Several views ask the same of one moment. */
const saidOf = memoizeWeak((facts: CheckInput, suite: CheckerSuite): readonly Verdict[] => {
  const { atPlannedEnd: ended } = facts
  const verdicts = verdictsOf(concerned(judges(suite), facts), facts)
  return ended && isIdleSince(ended, facts, suite) ? stillSo(verdicts, saidOf(ended, suite)) : verdicts
})

/** The verdicts of the checks for which `isAsked` returns true. */
export function askedVerdicts(
  facts: CheckInput,
  suite: CheckerSuite,
  isAsked: (check: string) => boolean,
): readonly Verdict[] {
  const known = judges(suite)
  const asked = { ...known, checkers: known.checkers.filter(({ id }) => isAsked(id)), metrics: [] }
  // A write at risk is no violation, so an active fault is no reason to simulate the recovery here.
  const input = { ...facts, hasActiveFault: false }
  return verdictsOf(concerned(asked, input), input)
}

/** What was decided when the run ended is not open again because it is played on. */
const stillSo = (verdicts: readonly Verdict[], before: readonly Verdict[]): readonly Verdict[] =>
  verdicts.map((verdict) => {
    const then = before.find(({ check }) => check === verdict.check)
    const isWaiting = verdict.holds === null && !verdict.isAtRisk && !verdict.lacksData
    return isWaiting && then && then.holds !== null ? then : verdict
  })

/** Nobody has asked or been told anything, and no server has other copies. */
const isIdleSince = (ended: CheckInput, facts: CheckInput, { copyChanges: discards }: CheckerSuite): boolean =>
  facts.stateOf(discards).changedAt <= ended.at &&
  facts.operations.length === ended.operations.length &&
  openIn(facts) === openIn(ended)

const openIn = ({ operations }: CheckInput): number => operations.filter(({ outcome }) => outcome === 'open').length

export function measuresAt(run: Run, moment: Moment): RunResult['measures'] {
  const facts = run.factsAt(moment)
  return measuresOf(concerned(judges(run.suite), facts), facts)
}

/** What a measure is asked about, if not about all that clients have asked. */
interface Asked {
  readonly op?: string | undefined
  readonly client?: string
}

/** One of them; null also where there is no such measure. `op`, `client`: as if nothing else, or nobody else, had asked. */
export function measureAt(run: Run, moment: Moment, id: string, { op, client }: Asked = {}): number | null {
  const gauge = judges(run.suite).metrics.find((each) => each.id === id)
  const facts = run.factsAt(moment)
  if (!gauge) return null
  if (op === undefined && client === undefined) return readOf(gauge, facts)
  const operations = facts.operations.filter(
    (each) => (op ?? each.op.op) === each.op.op && (client ?? each.client) === each.client,
  )
  return readOf(gauge, { ...facts, operations })
}

/** Nobody is told that ids are in order where there are no rows. Many runs are tallied by all that can be said of any. */
function concerned({ checkers: checks, metrics: gauges, ...rest }: CheckerSet, facts: CheckInput): CheckerSet {
  const isSaid = ({ appliesTo: concerns }: Pick<CheckerSet['metrics'][number], 'appliesTo'>): boolean =>
    concerns === undefined || concerns(facts)
  return { ...rest, checkers: checks.filter(isSaid), metrics: gauges.filter(isSaid) }
}

/**
 * Returns the clients' history of a run as far as it has been simulated, for export. If the servers started with data, the
 * initial value is unknown, because a history can state only one for all keys.
 */
export function getExportedHistory(run: Run, faults: History['faults']): History {
  const facts = run.factsAt(run.timeline.frontier)
  const history = buildRunHistory(facts.operations, facts.protocol, faults)
  return facts.stateOf(run.suite.initialData).length > 0 ? { ...history, initial: 'any' } : history
}

/** What the clients had seen at a moment, and in which order it can be explained, or why in none. */
export function linearizationAt(
  run: Run,
  moment: Moment,
): { readonly history: History; readonly result: LinearizabilityResult } {
  const facts = run.factsAt(moment)
  return {
    history: buildRunHistory(facts.operations, facts.protocol),
    result: orElse(
      () => judges(run.suite).linearizability(facts),
      (error) => ({ holds: null, why: describeCheckerError(error) }),
    ),
  }
}

/** A run from its beginning to its end, without a record of what lies between. */
export interface Finished extends RunResult {
  readonly plan: Plan
  readonly world: World
  /** The measures that the end has cut off, by id, each with the least that it can come to. */
  readonly notYet: Readonly<Record<string, number>>
  /** Engine events. */
  readonly events: number
  readonly checksum: string
  /** The scenario's own expectations, except those about many seeds. */
  readonly judged: readonly ExpectationResult[]
}

/** Many seeds are played of one scenario: it is read once. */
const plans = new WeakMap<Scenario, Plan>()

function planOf(scenario: Scenario, protocol: Protocol): Plan {
  const known = plans.get(scenario)
  if (known?.protocol === protocol) return known
  refuseUnknownNames(scenario, protocol)
  const plan = createPlan(scenario, protocol)
  plans.set(scenario, plan)
  return plan
}

/** Simulates a scenario to its end. Throws a `ScenarioError` when something in it is wrong, or it exceeds the budget. */
export function finish(
  scenario: Scenario,
  protocol: Protocol,
  seed = scenario.seed,
  budget = headlessBudget,
): Finished {
  const plan = { ...withSeed(planOf(scenario, protocol), seed), budget }
  const suite = getScenarioSuite(createCheckerSuite(protocol), plan.scenario)
  const simulation = new Simulation(plan, { reducers: suite.reducers })
  simulation.runTo(plan.endsAt)
  const world = simulation.world()
  const facts = factsAtEnd(plan, suite, simulation)
  const known = judges(suite)
  const result = { verdicts: verdictsOf(known, facts), measures: measuresOf(known, facts) }
  return {
    ...result,
    plan,
    world,
    notYet: notYetOf(known, facts),
    events: simulation.steps,
    checksum: simulation.checksum(),
    judged: checkRunExpectations(plan.scenario.expect, result),
  }
}

/** What a fix costs: a measure of both runs, or words where nothing can be measured. */
export type Price =
  | {
      readonly name: string
      readonly unit: string
      readonly broken: number | null
      readonly fixed: number | null
    }
  | { readonly words: string }

/** `broken` and `fixed` are the measures of the scenario's own run and of the variant's. */
export function priceOf(
  { price }: Pick<Variant, 'price'>,
  protocol: Protocol,
  broken: RunResult['measures'],
  fixed: RunResult['measures'],
): Price | undefined {
  if (price === undefined || 'words' in price) return price
  const { measure: name } = price
  const unit = createCheckerSet(createCheckerSuite(protocol)).metrics.find(({ id }) => id === name)?.unit ?? ''
  return { name, unit, broken: broken[name] ?? null, fixed: fixed[name] ?? null }
}

/** What is asked for, what is expected, and what a fix costs must be something that is checked or measured: otherwise throws a `ScenarioError`. */
export function refuseUnknownNames(scenario: Scenario, protocol: Protocol): void {
  const { expect, lesson, variants = [] } = scenario
  const { checkers: checks, metrics: gauges } = createCheckerSet(
    getScenarioSuite(createCheckerSuite(protocol), scenario),
  )
  const oneOfThese = (name: string, names: readonly string[], path: string): void => {
    if (!names.includes(name)) throw new ScenarioError(path, formatValue(name), formatChoices(names))
  }
  const further = (protocol.optionalChecks ?? []).map(({ check }) => check)
  for (const [i, id] of (scenario.checks?.also ?? []).entries()) oneOfThese(id, further, `checks.also[${i}]`)
  const checkIds = checks.map(({ id }) => id)
  const measureIds = gauges.map(({ id }) => id)
  const expected = (list: readonly Expectation[], path: string): void => {
    for (const [i, each] of list.entries()) {
      if ('check' in each) oneOfThese(each.check, checkIds, `${path}[${i}].check`)
      else oneOfThese(each.measure, measureIds, `${path}[${i}].measure`)
    }
  }
  expected(expect, 'expect')
  expected(lesson?.reached?.expect ?? [], 'lesson.reached.expect')
  for (const [i, { expect: list, price, patch }] of variants.entries()) {
    // A run and its fix are compared check by check.
    if ('checks' in patch)
      throw new ScenarioError(`variants[${i}].patch`, '"checks"', 'no other checks than the scenario has')
    expected(list, `variants[${i}].expect`)
    if (price && 'measure' in price) oneOfThese(price.measure, measureIds, `variants[${i}].price.measure`)
  }
}

/** A check that throws says so in its own line, and a measure measures nothing: the others go on. */
const verdictsOf = ({ checkers: checks }: CheckerSet, facts: CheckInput): readonly Verdict[] =>
  checks.map((check) => checkSafely(check, () => judged(check, facts)))

/** What nothing could have broken has not been kept either. */
function judged(check: Checker, facts: CheckInput): Finding {
  const verdict = check.check(facts)
  const why = verdict.holds === false || verdict.lacksData ? undefined : check.whyVacuous?.(facts)
  return why === undefined ? verdict : { ...verdict, holds: null, isVacuous: true, why }
}

const measuresOf = ({ metrics: gauges }: CheckerSet, facts: CheckInput): RunResult['measures'] =>
  Object.fromEntries(gauges.map((gauge) => [gauge.id, readOf(gauge, facts)]))

const notYetOf = ({ metrics: gauges }: CheckerSet, facts: CheckInput): Finished['notYet'] =>
  Object.fromEntries(
    gauges.flatMap(({ id, lowerBound: soFar }) => {
      const least = soFar ? readOf({ read: soFar }, facts) : null
      return least === null ? [] : [[id, least]]
    }),
  )

const readOf = (gauge: Pick<CheckerSet['metrics'][number], 'read'>, facts: CheckInput): number | null =>
  orElse(
    () => gauge.read(facts),
    () => null,
  )

function orElse<T>(attempt: () => T, instead: (error: unknown) => T): T {
  try {
    return attempt()
  } catch (error) {
    return instead(error)
  }
}
