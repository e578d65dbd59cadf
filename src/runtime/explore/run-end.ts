import type { Verdict } from '#core/checkers/verdict.ts'
import type { InterventionKind } from '#core/engine/faults/interventions.ts'
import { createRunPlan, type RunPlan } from '#core/engine/plan.ts'
import { msToMicros, type Invariant } from '#core/engine/protocol.ts'
import type { Bounds, OutcomeInput } from '#core/engine/protocol/exploration.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { Simulation } from '#core/engine/simulation.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { runScenarioHeadless } from '#runtime/verdicts.ts'
import { getFirstState } from './first-state.ts'
import { createOpening, isRepeated, type Problem } from './problem.ts'

/** The rest of an ordinary run, after the moment from which a problem's executions start. */
interface RunEnd {
  /** The name of the run's outcome. Undefined if it has none, because its requests repeat or it waits for the user. */
  readonly outcome: string | undefined
  /** The names of the timers that fire. */
  readonly timers: readonly string[]
  /** The number of faults of each kind. */
  readonly faults: Omit<Bounds, 'timeouts'>
  /** True if a client has a request, and none succeeds. */
  readonly isBlocked: boolean
  /** The run, extended until its last fault has had its effect. */
  readonly scenario: Scenario
}

export interface ContinuedRun extends RunEnd {
  /** The verdicts on the properties that the run violates. */
  readonly violated: readonly Verdict[]
}

/** Returns the end of the run that a problem continues, unless the problem heals other faults than the run does. */
export function findContinuedRun(problem: Problem): ContinuedRun | undefined {
  if (problem.fromMs === undefined) return undefined

  const { plan, healing } = createOpening(problem)
  const healsAsInRun = !healing || healing.kind === (healing.scripted.length > 0 ? 'scripted' : 'none')
  if (!healsAsInRun) return undefined

  const { checks } = plan.scenario
  const end = findRunEnd(problem, { ...problem.scenario, ...(checks && { checks }) })

  const { verdicts } = runScenarioHeadless(end.scenario, problem.protocol)
  const isAsked = ({ check }: Verdict) => problem.guaranteeIds?.includes(check) ?? true
  return { ...end, violated: verdicts.filter((verdict) => verdict.holds === false && isAsked(verdict)) }
}

/** A sandbox goes on after its `endMs`, so a late fault is followed for this much playback. */
const SETTLE_SECONDS = 20

/** Simulates a run to its end. By default, that is the run which the problem continues. */
export function findRunEnd(problem: Problem, scenario: Scenario = problem.scenario): RunEnd {
  const { protocol, spec, fromMs = 0 } = problem
  const { pace, script, workload } = createRunPlan(scenario, protocol)
  const lastMs = [...script, ...workload].reduce((latest, { atMs = 0 }) => Math.max(latest, atMs), fromMs)
  const endMs = scenario.sandbox ? Math.max(scenario.endMs, Math.ceil(lastMs + SETTLE_SECONDS * pace)) : scenario.endMs

  const plan = createRunPlan({ ...scenario, endMs }, protocol)
  const trace: TraceEvent[] = []
  const simulation = new Simulation(plan, { reducers: spec.history ? [spec.history] : [], trace })
  simulation.runTo(plan.endsAt)

  const from = msToMicros(fromMs)
  const later = trace.filter(({ at }) => at > from)
  const { isManual, operations } = simulation.world()
  const awaited = operations.filter(({ returnedAt = Infinity }) => returnedAt > from)
  const isBlocked = !isManual && awaited.length > 0 && awaited.every(({ outcome }) => outcome !== 'ok')

  const goesOn = isManual === true || workload.some((op) => isRepeated(op) && (op.untilMs ?? endMs) >= endMs)
  const input = toOutcomeInput(problem, simulation, goesOn)
  const outcome = spec.findDecision?.(input) ?? (goesOn ? undefined : spec.describeEnd(input))

  const timers = new Set(later.flatMap((event) => (event.kind === 'timer' ? event.name : [])))
  return { outcome, timers: [...timers], faults: countFaults(later, plan), isBlocked, scenario: { ...scenario, endMs } }
}

function countFaults(events: readonly TraceEvent[], { script }: RunPlan): RunEnd['faults'] {
  const applied = events.flatMap((event) => (event.kind === 'script' && event.applied ? script[event.line]?.do : []))
  const count = (kind: InterventionKind) => applied.filter((other) => other === kind).length
  const lost = events.filter((event) => event.kind === 'undelivered' && event.why === 'lost')

  return {
    crashes: count('crash'),
    restarts: count('restart'),
    drops: count('drop') + lost.length,
    duplicates: count('duplicate'),
  }
}

export function toOutcomeInput(problem: Problem, simulation: Simulation, hasRequestsLeft = false): OutcomeInput {
  const { history } = problem.spec
  const { nodes, inFlight, config } = simulation.world()
  return {
    servers: nodes.flatMap(({ state, client }) => (client ? [] : state)),
    inFlight: inFlight.map(({ messageId: { from, to }, message }) => ({ from, to, message })),
    hasRequestsLeft,
    history: history && simulation.getReducerState(history),
    initialHistory: getInitialHistory(problem),
    config,
  }
}

const getInitialHistory = memoizeWeak((problem: Problem) => {
  const { invariantStates } = getFirstState(createOpening(problem), [toHistoryInvariant(problem)])
  return invariantStates[0]
})

export const toHistoryInvariant = ({ spec: { history } }: Problem): Invariant<unknown> => ({
  id: 'history',
  title: '',
  ...(history?.filter && { filter: history.filter }),
  start: (nodes, config) => history?.start(nodes, config),
  step: (state, ...step) => ({ state: history?.step(state, ...step) }),
})
