import type { Verdict } from '#core/checkers/verdict.ts'
import { isFault, isRepair, type Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros, type NodeId } from '#core/engine/protocol.ts'
import { ignoreScenarioError } from '#core/engine/scenario/errors.ts'
import { findSmallestSubset } from '#lib/smallest-subset.ts'
import { withoutEntries, type Comparison } from './finding/comparison.ts'
import type { Finding } from './finding/finding.ts'
import { observeRun, type Observation } from './finding/observed-run.ts'
import { getLostWrites, getVerdict, getViolators, isViolatedAfter } from './finding/safety.ts'

/** Finds the faults that some harm needs, by running again without the others. */

/** Each further fault doubles the number of runs to try. */
const MAX_FAULTS = 12
/** The limit for the number of faults times the steps of one run. */
const MAX_WORK = 60_000
/** Without some faults, the same harm may show this many seconds of playback later. */
const GRACE_SECONDS = 20

/** A scenario fires a timer early only to choose who acts first. */
export const isBlamable = (entry: Intervention): boolean => isFault(entry) && entry.do !== 'timeout'

/**
 * Returns a smallest set of `faults` that is enough for some harm. It is empty if the harm needs no fault. Returns
 * `undefined` if there are too many faults to try.
 */
export function findNeededFaults(
  faults: readonly Intervention[],
  isEnough: (kept: readonly Intervention[]) => boolean,
): readonly Intervention[] | undefined {
  if (faults.length > MAX_FAULTS) return undefined
  return faults.length === 0 || isEnough([]) ? [] : findSmallestSubset(faults, isEnough)
}

/** Returns true if the first or the latest violation involves all of `nodes`. */
const involves = (verdict: Verdict | undefined, nodes: readonly NodeId[]): boolean =>
  [verdict?.evidence.nodes, verdict?.again?.nodes].some((others) => nodes.every((id) => others?.includes(id)))

/**
 * Returns the faults and repairs, of the user or the scenario, that a lost write or a violated check needs. Returns
 * `undefined` if the run is too long to try.
 */
export function findBlame(
  { kind, at, request, check = '', isAnyway }: Pick<Finding, 'kind' | 'at' | 'request' | 'check' | 'isAnyway'>,
  comparison: Comparison,
): readonly Intervention[] | undefined {
  const { run, baseline, second } = comparison
  const { script } = run.source.plan
  // An action that is not needed stays in every run, because it may decide which other faults are.
  const suspects = isAnyway ? script.filter((entry) => baseline.source.plan.script.includes(entry)) : script
  const earlier = suspects.filter((entry) => msToMicros(entry.atMs) <= at)
  const faults = earlier.filter(isBlamable)
  const to = Math.min(run.to, at + GRACE_SECONDS * second)
  if (faults.length * run.momentAt(to).step > MAX_WORK) return undefined

  // Fewer faults may give a split brain of other servers, which does not explain this one.
  const nodes = getViolators(getVerdict(run, check, at))
  const needsNodes = kind === 'split-brain' && !isAnyway && involves(getVerdict(run, check, to), nodes)
  const isSameViolation = (other: Verdict | undefined) =>
    isViolatedAfter(other, comparison) && (!needsNodes || involves(other, nodes))

  const hasHarm = (other: Observation) =>
    kind === 'lost-write'
      ? getLostWrites(other, to).some(({ op }) => op.id === request?.op.id)
      : isSameViolation(getVerdict(other, check, to))
  const laterFaults = script.filter((entry) => isFault(entry) && msToMicros(entry.atMs) > at)
  const survives = (removed: readonly Intervention[]) =>
    ignoreScenarioError(() => hasHarm(observeRun(withoutEntries(run.source, [...removed, ...laterFaults]), to, to))) ??
    false

  const needed = findNeededFaults(faults, (kept) => survives(faults.filter((fault) => !kept.includes(fault))))
  if (!needed) return undefined

  const actions = script.filter((entry) => isBlamable(entry) && !suspects.includes(entry))
  if (needed.length === 0 && actions.length > 0 && !survives([...faults, ...actions])) return actions

  const removed = faults.filter((fault) => !needed.includes(fault))
  for (const repair of earlier.filter(isRepair)) {
    if (needed.length === 0 || survives([...removed, repair])) removed.push(repair)
  }
  return earlier.filter((entry) => (isBlamable(entry) || isRepair(entry)) && !removed.includes(entry))
}
