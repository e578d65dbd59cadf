import { useEffect, useState } from 'react'
import type { RunPlan } from '../../../../core/engine/plan.ts'
import { usesManualDelivery } from '../../../../core/engine/network/scheduler-moves.ts'
import { memoizeWeak } from '../../../../lib/memoize.ts'
import { omit } from '../../../../lib/omit.ts'
import { runInWorker } from '../../../../ui/browser/workers.ts'
import { usePlayer, usePlayerState } from '../../../../ui/state/usePlayer.ts'
import type { FaultAnswer } from '../../../../view-model/narration/counterfactual/results/answer.ts'

/** The timeline of a sandbox grows during playback, which changes no result. */
const getRunKey = memoizeWeak(({ scenario }: RunPlan) => JSON.stringify(omit(scenario, 'endMs')))

async function findAnswer({ scenario, authored }: RunPlan, editIndex: number, signal: AbortSignal) {
  try {
    return await runInWorker('result', (api) => api.findAnswer(scenario, authored, editIndex), signal)
  } catch {
    signal.throwIfAborted()
    // The single HTML file may have no workers.
    const { api } = await import('../../../../worker/result.ts')
    return api.findAnswer(scenario, authored, editIndex)
  }
}

/**
 * Returns the answer to the user's edit at `editIndex`: `undefined` until it is known, and `null` if there is none. Makes
 * playback reach its last result soon. While a later request is being taken into account, it returns the previous answer.
 */
export function useFaultAnswer(editIndex: number): FaultAnswer | null | undefined {
  const player = usePlayer()
  usePlayerState()
  const runKey = getRunKey(player.run().plan)
  const [answer, setAnswer] = useState<FaultAnswer | null>()

  useEffect(() => {
    const { plan } = player.run()
    // The run has changed again, and the next render asks about that one.
    if (getRunKey(plan) !== runKey) return undefined

    const controller = new AbortController()
    const show = (found: FaultAnswer | undefined) => {
      if (controller.signal.aborted) return
      setAnswer(found ?? null)
      player.expect(found?.results.at(-1)?.at)
    }
    // Without the fault, the later moves of a manual schedule would name messages that were never sent.
    const pending = usesManualDelivery(plan.scenario)
      ? Promise.resolve(undefined)
      : findAnswer(plan, editIndex, controller.signal)
    void pending.then(show, () => show(undefined))
    return () => controller.abort()
  }, [player, runKey, editIndex])

  return answer
}
