import pLimit from 'p-limit'
import type { RunPlan } from '#core/engine/plan.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { omit } from '#lib/omit.ts'
import type { api as resultApi } from '#worker/result.ts'
import { runInWorker } from '#ui/browser/workers.ts'

/** The timeline of a sandbox grows during playback, which changes no result. */
export const getRunKey = memoizeWeak(({ scenario }: RunPlan) => JSON.stringify(omit(scenario, 'endMs')))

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
