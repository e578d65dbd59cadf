import pLimit from 'p-limit'
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { Micros } from '#engine/simulator/protocol.ts'
import { isEndlessRun } from '#engine/simulator/run/extension.ts'
import { usesManualDelivery } from '#engine/simulator/network/scheduler-moves.ts'
import type { ExplainedEdit } from '#visualizer/results/explained-edit.ts'
import type { FaultAnswer } from '#visualizer/results/result.ts'
import { memoizeWeak } from '#engine/lib/memoize.ts'
import { omit } from '#engine/lib/omit.ts'
import type { api as resultApi } from '#visualizer/results/worker/result.ts'
import { runInWorker } from '#visualizer/base/ui/browser/workers.ts'

/** The timeline of a sandbox grows during playback, which changes no result. */
export const getRunKey = memoizeWeak((plan: RunPlan) =>
  JSON.stringify(isEndlessRun(plan) ? omit(plan.scenario, 'endMs') : plan.scenario),
)

/** All jobs use one worker in turn, because a second one takes longer to start than a job does. */
export const enqueueResultJob = pLimit(1)

export async function callResultWorker<Result>(call: (api: typeof resultApi) => Promise<Result>): Promise<Result> {
  try {
    return await runInWorker('result', call)
  } catch {
    // The single HTML file may have no workers.
    const { api } = await import('#visualizer/results/worker/result.ts')
    return call(api)
  }
}

/** Returns the answer to an edit. A run that is too large to compare has none. Call it in a job of the queue. */
export async function requestAnswer(
  { scenario, authored }: RunPlan,
  explained: ExplainedEdit,
  requestTimes: readonly Micros[] = [],
): Promise<FaultAnswer | undefined> {
  // Without the fault, the later moves of a manual schedule would name messages that were never sent.
  if (usesManualDelivery(scenario)) return undefined
  return callResultWorker((api) => api.findAnswer(scenario, authored, explained, requestTimes)).catch(() => undefined)
}
