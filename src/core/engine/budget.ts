import { immediateScheduler, type Scheduler } from './cooperative-scheduler.ts'
import { LimitExceededError } from './errors.ts'
import { inputLimits } from './input-limits.ts'
import { millis, type Micros } from './protocol.ts'
import type { Intervention } from './interventions.ts'
import type { OpSpec } from './scenario.ts'

/**
 * Limits the work of one run. Every `Plan` has a budget, and `Simulation` enforces it, so no caller counts steps itself.
 * A budget never changes what happens in a run. It only decides whether the run is simulated to its end.
 */
export interface Budget {
  /** Steps from the start of the run. Above `inputLimits.steps`, the limits on requests and on steps × nodes grow in proportion. */
  readonly maxSteps: number
  /** Includes clients and the nodes that the script adds. */
  readonly maxNodes: number
  readonly scheduler: Scheduler
}

/** Allows the runs that a page opens from a link or a file. */
export const defaultBudget: Budget = {
  maxSteps: inputLimits.steps,
  maxNodes: inputLimits.nodes,
  scheduler: immediateScheduler,
}

/** For runs that are not drawn, which may have more nodes. */
export const headlessBudget: Budget = { ...defaultBudget, maxNodes: inputLimits.nodesUnseen }

/** For runs that this browser has simulated before, which the user may have extended. */
export const extendedBudget: Budget = { ...headlessBudget, maxSteps: inputLimits.extendedSteps }

/** Only for trusted input (shipped studies, benchmarks, tests, `--until`) and for callers that take a fixed number of steps. */
export const unlimitedBudget: Budget = { ...defaultBudget, maxSteps: Infinity, maxNodes: Infinity }

/** The fields of a `Plan` that determine its size. */
interface RunSize {
  readonly nodes: readonly { readonly id: string }[]
  readonly workload: readonly OpSpec[]
  readonly script: readonly Intervention[]
  readonly endsAt: Micros
}

/** Returns the number of steps that the run may take. Throws a `LimitExceededError` if it has too many nodes or requests. */
export function getStepLimit(plan: RunSize, { maxSteps, maxNodes }: Budget): number {
  const scale = Math.max(1, maxSteps / inputLimits.steps)
  assertNodeCount(plan, maxNodes)
  assertRequestCount(plan, Math.floor(scale * inputLimits.requests))
  const stepsForNodes = (scale * inputLimits.looks) / Math.min(plan.nodes.length, inputLimits.nodes)
  return Math.floor(Math.min(maxSteps, stepsForNodes))
}

export function createStepLimitError({ endsAt }: RunSize, limit: number): LimitExceededError {
  const found = `${millis(endsAt)}, and more than ${limit} steps until then`
  return new LimitExceededError('endMs', found, 'a run that is over sooner')
}

/** Returns the budget for a run that the user makes `factor` times as long. It at most doubles, and only up to `inputLimits.extendedSteps`. */
export function extendBudget(budget: Budget, factor: number): Budget {
  const extended = Math.min(Math.ceil(budget.maxSteps * Math.min(factor, 2)), inputLimits.extendedSteps)
  return { ...budget, maxSteps: Math.max(budget.maxSteps, extended) }
}

/** For Poisson arrivals, returns the expected number. */
function countRequests({ atMs = 0, every, poissonPerSecond, untilMs }: OpSpec, endMs: number): number {
  const ms = Math.max(0, (untilMs ?? endMs) - atMs)
  if (every !== undefined) return Math.ceil(ms / every)
  return poissonPerSecond === undefined ? 1 : (ms * poissonPerSecond) / 1000
}

function assertRequestCount({ workload, endsAt }: RunSize, maxRequests: number): void {
  let requests = 0
  for (const [i, spec] of workload.entries()) {
    requests += countRequests(spec, millis(endsAt))
    if (requests <= maxRequests) continue
    const found = `${Math.ceil(requests)} requests up to here`
    throw new LimitExceededError(`workload[${i}]`, found, `at most ${maxRequests} in a run`)
  }
}

function assertNodeCount({ nodes, script }: RunSize, maxNodes: number): void {
  const added = script.flatMap((line) => (line.do === 'add' ? [line.node] : []))
  const { size } = new Set([...nodes.map(({ id }) => id), ...added])
  if (size <= maxNodes) return
  const where = nodes.length > maxNodes ? 'nodes' : 'script'
  throw new LimitExceededError(where, `${size} nodes with those that are added`, `at most ${maxNodes} on a page`)
}
