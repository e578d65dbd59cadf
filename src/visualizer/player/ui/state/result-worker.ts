import pLimit from 'p-limit'
import type { RunPlan } from '#core/engine/plan.ts'
import type { Micros } from '#core/engine/protocol.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import type { ExplainedEdit } from '#view-model/results/explained-edit.ts'
import type { FaultAnswer } from '#view-model/results/result.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { omit } from '#lib/omit.ts'
import type { api as resultApi } from '#worker/result.ts'
import { runInWorker } from '#ui/browser/workers.ts'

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
    const { api } = await import('#worker/result.ts')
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
