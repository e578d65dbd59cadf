import { isFault, isFaultOrRepair, type Intervention } from '#core/engine/faults/interventions.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import { getUserEditsUpTo } from '#core/engine/scenario/user-edits.ts'
import type { Run } from '#runtime/run.ts'
import { createWeakCache, memoizeWeak } from '#lib/memoize.ts'

/** Indexes into the user's edits. */
export interface ExplainedEdit {
  /** The fault or repair whose result is shown. */
  readonly index: number
  /** The last fault or repair that has happened. */
  readonly lastIndex: number
}

const missCache = createWeakCache<boolean>()

/** Returns true if a fault names a message that is not in flight, for example because an earlier fault prevents it. */
function missesItsMessage({ plan, timeline }: Run, fault: Intervention): boolean {
  if (!('sentAtMs' in fault)) return false

  return missCache(fault, [timeline], () => {
    const at = msToMicros(fault.atMs)
    timeline.advanceTo(at)
    const { script } = timeline.worldAt(timeline.momentAt(at))
    return script[plan.script.indexOf(fault)]?.state === 'skipped'
  })
}

/**
 * Returns the edit that a sandbox explains at the time `at`. That is the last fault or repair, unless the user has just
 * put a fault at `placedAt`, and only more faults follow it. The result of those would not show what it has caused.
 * A fault that misses its message is never explained.
 */
export function findExplainedEdit(run: Run, at: Micros, placedAt?: Micros, plan = run.plan): ExplainedEdit | undefined {
  const scripted = getUserEditsUpTo(plan, at).flatMap(({ intervention, isRemoved }, index) =>
    !isRemoved && isFaultOrRepair(intervention) ? { intervention, index } : [],
  )
  const actions = scripted.filter(({ intervention }) => !missesItsMessage(run, intervention))
  const last = actions.at(-1)
  if (!last) return undefined

  const position = actions.findLastIndex(({ intervention }) => msToMicros(intervention.atMs) === placedAt)
  const hasOnlyFaults = actions.slice(position).every(({ intervention }) => isFault(intervention))
  const placed = hasOnlyFaults ? actions[position] : undefined
  return { index: (placed ?? last).index, lastIndex: (scripted.at(-1) ?? last).index }
}

/**
 * Returns the plan whose edits a sandbox explains. A pause point makes the faults a part of the authored run, but a demo
 * still has to show their results.
 */
export const getExplainedPlan = memoizeWeak((plan: RunPlan): RunPlan =>
  plan.scenario.stops?.length ? { ...plan, authored: { ...plan.authored, script: [] } } : plan,
)
