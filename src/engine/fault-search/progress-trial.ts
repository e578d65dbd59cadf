import { getActiveFaultsAfter, NO_FAULTS } from '#engine/checkers/applicability/active-faults.ts'
import type { Verdict } from '#engine/checkers/verdict.ts'
import { isFault, isFaultOrRepair, type Intervention } from '#engine/simulator/faults/interventions.ts'
import { createRunPlan, getPlanLinkParams, sortInterventionsByTime, type RunPlan } from '#engine/simulator/plan.ts'
import { microsToMs, msToMicros, type NodeId } from '#engine/simulator/protocol.ts'
import { getApplicableKnobs } from '#engine/simulator/protocol/applicable-settings.ts'
import type { ProgressSpec } from '#engine/simulator/protocol/progress.ts'
import { ignoreScenarioError } from '#engine/simulator/scenario/errors.ts'
import type { Scenario, WorkloadOpSpec } from '#engine/simulator/scenario/schema.ts'
import { Simulation } from '#engine/simulator/simulation.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import { buildBaseline, getTimeoutKnobValuesMs, type Baseline } from './baseline.ts'
import type { TrialRunner } from './trial-runner.ts'

/** Decides whether a cluster serves a client after the faults of one run. The client's requests are the probes. */

/** A stall's scenario shows this many failed probes, which is as many as violate the check `enough-answered`. */
const SHOWN_PROBES = 3
/** A stall is confirmed with further probes, each after twice the time. The last few only follow in a quiet cluster. */
const LATE_PROBES = { always: 3, ifQuiet: 8 }
/** A cluster is quiet if it takes fewer steps than this. It may be waiting for a long timer that is not a setting. */
const QUIET_STEPS = 3000
const MAX_STEPS_PER_RUN = 50_000

/** The time to recover before the first probe, as a multiple of the longest timeout or round trip. */
const RECOVERY_TIMEOUTS = 5
const MIN_TIMEOUT_MS = 100

export interface Stall {
  /** The run up to the failure of the shown probes. */
  readonly scenario: Scenario
  readonly probes: readonly OperationRecord[]
  /** The servers that stay crashed. */
  readonly down: readonly NodeId[]
  /** The time of the last fault or repair, if there is one. */
  readonly stableFromMs: number | undefined
}

/** `excused`: the faults that remain, or the client's other requests, leave the question open. */
export type TrialResult = 'completes' | 'excused' | 'too-long' | 'unsafe' | Stall

/** Gets a run with its probes, and the checks that it violates. Returns true if one of them makes progress irrelevant. */
export type SafetyTest = (run: Scenario, violations: readonly Verdict[]) => boolean

export const isStall = (result: TrialResult): result is Stall => typeof result === 'object'

export function getLongestRoundTripMs(plan: RunPlan): number {
  const delays = plan.nodes.map((from) => {
    const peers = plan.nodes.filter((to) => to !== from && !(from.client && to.client))
    return Math.max(0, ...peers.map((to) => getPlanLinkParams(plan, from, to).delay[1]))
  })
  return 2 * microsToMs(Math.max(...delays))
}

/** Returns the time by which a run's faults have ended and its requests have started. */
export function getCalmFromMs({ script, workload = [] }: Scenario): number {
  const faultTimes = script.map((entry) => entry.atMs + (entry.do === 'hold' ? (entry.forMs ?? 0) : 0))
  const requestTimes = workload.map(({ atMs = 0, untilMs = 0 }) => Math.max(atMs, untilMs))
  return Math.ceil([...faultTimes, ...requestTimes].reduce((a, b) => Math.max(a, b), 0))
}

/** Judges runs that have the cluster and the settings of one scenario. */
export class ProgressTrial {
  readonly plan: RunPlan
  readonly spec: ProgressSpec
  readonly runner: TrialRunner
  readonly recoveryMs: number
  /** The servers that may stay crashed, and how many of them at once. */
  readonly dispensable: readonly NodeId[]
  readonly maxDown: number

  private readonly baseline: Baseline
  /** The longest time that the client waits for one probe. */
  private readonly requestMs: number

  /** Throws a `ScenarioError` if the scenario is invalid. It must have a client. */
  constructor(scenario: Scenario, spec: ProgressSpec, runner: TrialRunner) {
    const { protocol } = runner
    this.plan = createRunPlan(scenario, protocol)
    this.spec = spec
    this.runner = runner
    this.baseline = buildBaseline(protocol, scenario)

    const { clientTimeoutMs, clientRetries = 0 } = this.plan.config
    const serverKnobs = getApplicableKnobs(this.plan).filter(([name]) => name !== 'clientTimeoutMs')
    const timeoutsMs = getTimeoutKnobValuesMs({ ...protocol, knobs: Object.fromEntries(serverKnobs) }, scenario.knobs)
    const longestMs = Math.max(MIN_TIMEOUT_MS, getLongestRoundTripMs(this.plan), ...timeoutsMs)
    this.recoveryMs = Math.ceil(RECOVERY_TIMEOUTS * longestMs)
    this.requestMs = Math.ceil(Number(clientTimeoutMs ?? this.recoveryMs) * (Number(clientRetries) + 1))

    const { servers } = this.baseline
    const voters = spec.needs === 'majority' ? countReplicas(this.plan) : servers.length
    this.dispensable = spec.needs === 'primary' ? servers.slice(1) : servers
    this.maxDown = spec.needs === 'all' ? 0 : Math.max(0, Math.floor((voters - 1) / 2))
  }

  /** Returns a stall if the shown probes fail. With `confirms`, the late probes must fail too. */
  judge(run: Scenario, confirms = true, isUnsafe?: SafetyTest): TrialResult {
    const calm = this.withSteadyClocks(run)
    const down = this.findCrashedServers(calm)
    if (!down) return 'excused'

    const startMs = getCalmFromMs(calm) + this.recoveryMs
    const first = this.sendProbes(calm, down, startMs, 0, isUnsafe)
    if (!confirms || !isStall(first)) return first

    const confirmed = this.sendProbes(calm, down, startMs, LATE_PROBES.ifQuiet)
    return confirmed === 'completes' ? confirmed : first
  }

  /** Ends the drift of every clock, which the random faults do not repair. */
  private withSteadyClocks(run: Scenario): Scenario {
    const atMs = getCalmFromMs(run)
    const drifting = new Set([
      ...this.plan.nodes.flatMap(({ id, driftPpm }) => (driftPpm === 0 ? [] : id)),
      ...run.script.flatMap((entry) => (entry.do === 'drift' ? entry.node : [])),
    ])

    const repairs = [...drifting].map((node): Intervention => ({ atMs, do: 'drift', node, driftPpm: 0 }))
    return { ...run, script: sortInterventionsByTime([...run.script, ...repairs]) }
  }

  /** Returns the servers that stay crashed, or undefined if the protocol need not make progress after these faults. */
  private findCrashedServers({ script }: Scenario): readonly NodeId[] | undefined {
    const faults = script.reduce((active, entry) => getActiveFaultsAfter(entry, active), NO_FAULTS)
    const isRepaired = [faults.paused, faults.sides, faults.lasting].every(({ length }) => length === 0)
    if (!isRepaired || !this.isWithinModel(script)) return undefined

    const down = [...new Set(faults.down)]
    if (down.length > this.maxDown || down.some((id) => !this.dispensable.includes(id))) return undefined
    return this.spec.needs === 'primary' && this.crashesDuringRecovery(script, down) ? undefined : down
  }

  private isWithinModel(script: readonly Intervention[]): boolean {
    const { tolerates, maxCrashes = Infinity, maxFaulty = Infinity } = this.baseline.model
    const crashed = new Set(script.flatMap((entry) => (entry.do === 'crash' ? entry.node : [])))
    const isTolerated = (entry: Intervention) => !isFault(entry) || tolerates.some((kind) => kind === entry.do)

    return crashed.size <= Math.min(maxCrashes, maxFaulty) && script.every(isTolerated)
  }

  /**
   * Returns true if a server crashes forever soon after another fault. A primary removes the servers that it suspects,
   * so until they have rejoined, the crashed server may be the only replica.
   */
  private crashesDuringRecovery(script: readonly Intervention[], down: readonly NodeId[]): boolean {
    const crashes = down.map((id) => script.findLast((entry) => entry.do === 'crash' && entry.node === id))
    const others = script.filter((entry) => isFault(entry) || entry.do !== 'drift')
    const earlier = others.filter((entry) => isFaultOrRepair(entry) && !crashes.includes(entry))
    if (earlier.length === 0) return false

    const recoveredAtMs = getCalmFromMs({ ...this.plan.scenario, script: earlier, workload: [] }) + this.recoveryMs
    return crashes.some((crash) => crash && crash.atMs < recoveredAtMs)
  }

  /** Simulates the run with the shown probes and `lateCount` more, until one of them succeeds. */
  private sendProbes(
    run: Scenario,
    down: readonly NodeId[],
    startMs: number,
    lateCount: number,
    isUnsafe?: SafetyTest,
  ): TrialResult {
    const spanMs = this.recoveryMs + SHOWN_PROBES * this.requestMs
    const getLateMs = (count: number) => startMs + spanMs * (2 ** count - 1)
    const times = [
      ...Array.from({ length: SHOWN_PROBES }, (_, i) => startMs + i * this.requestMs),
      ...Array.from({ length: lateCount }, (_, i) => getLateMs(i + 1)),
    ]
    const probes = times.map((atMs, i) => this.createProbe(atMs, i, down))
    const endMs = getLateMs(lateCount) + spanMs
    const scenario = { ...run, workload: [...(run.workload ?? []), ...probes], endMs }

    const { protocol, suite } = this.runner
    const reducers = isUnsafe ? suite.reducers : []
    const simulation = ignoreScenarioError(() => new Simulation(createRunPlan(scenario, protocol), { reducers }))
    if (!simulation) {
      this.runner.addSteps(0)
      return 'excused'
    }

    const listRequests = () =>
      simulation.operations.filter(({ client, calledAt }) => client === this.client && calledAt >= msToMicros(startMs))
    const isProbe = ({ op }: OperationRecord) => op.op === this.spec.probe.op
    const hasSucceeded = () => listRequests().some((record) => isProbe(record) && record.outcome === 'ok')
    const waitedAt = msToMicros(getLateMs(LATE_PROBES.always) + spanMs)
    const hasWaited = () => simulation.at >= waitedAt && simulation.steps >= QUIET_STEPS

    const isFinished = runUntil(simulation, () => hasSucceeded() || hasWaited())
    this.runner.addSteps(simulation.steps)
    if (isFinished && isUnsafe?.(scenario, this.runner.listViolations(simulation))) return 'unsafe'
    if (hasSucceeded()) return 'completes'
    if (!isFinished) return 'too-long'

    const requests = listRequests()
    if (requests.some(({ outcome }) => outcome === 'ok')) return 'excused'

    const stableFromMs = run.script.findLast(isFaultOrRepair)?.atMs
    return { scenario, probes: requests.filter(isProbe), down, stableFromMs }
  }

  get client(): NodeId {
    return this.baseline.clients[0] ?? ''
  }

  /** The client chooses the server, unless one is crashed. */
  private createProbe(atMs: number, index: number, down: readonly NodeId[]): WorkloadOpSpec {
    const { probe } = this.spec
    const running = this.baseline.servers.filter((id) => !down.includes(id))
    const request = { atMs, client: this.client, ...probe, ...(down.length > 0 && { to: cycle(running, index) }) }

    // A transfer names a different pair each time, because one account may be empty.
    const { serverArgument } = this.baseline.operations.find(({ op }) => op === probe.op) ?? {}
    if (serverArgument?.in !== 'pair' || probe.key !== undefined) return request

    const named = serverArgument.except === 'first' ? running.slice(1) : running
    return named.length < 2 ? request : { ...request, key: `${cycle(named, index)}>${cycle(named, index + 1)}` }
  }
}

const cycle = (ids: readonly NodeId[], index: number): NodeId => ids[index % ids.length] ?? ''

/** Counts the servers that store data at the start. The others have not joined the cluster yet. */
function countReplicas(plan: RunPlan): number {
  const { protocol } = plan
  const servers = new Simulation(plan).nodeStates.filter(({ role }) => role !== 'client')
  return servers.filter((server) => protocol.isReplica?.(server) ?? true).length
}

const STEPS_BETWEEN_CHECKS = 20

/** Simulates until `isDone` or the end of the run. Returns false if that takes too many steps. */
function runUntil(simulation: Simulation, isDone: () => boolean): boolean {
  const run = () => {
    for (let count = 1; count <= MAX_STEPS_PER_RUN; count++) {
      if (!simulation.step(simulation.plan.endsAt)) return true
      if (count % STEPS_BETWEEN_CHECKS === 0 && isDone()) return true
    }
    return false
  }
  return ignoreScenarioError(run) ?? false
}
