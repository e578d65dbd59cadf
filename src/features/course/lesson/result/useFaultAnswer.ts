import { useEffect, useState } from 'react'
import { isFaultOrRepair } from '#core/engine/faults/interventions.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { getPlacedFault } from '#runtime/player/session.ts'
import { runInWorker } from '#ui/browser/workers.ts'
import { callResultWorker, enqueueResultJob, getRunKey } from '#ui/state/result-worker.ts'
import { usePlayer, usePlayerSelector, usePlayerState } from '#ui/state/usePlayer.ts'
import type { FaultAnswer } from '#view-model/results/answer.ts'
import { getExplainedPlan, type ExplainedEdit } from '#view-model/results/explained-edit.ts'

export const getFaultsKey = memoizeWeak(({ script }: RunPlan) => JSON.stringify(script.filter(isFaultOrRepair)))

/** Starts the worker while the user aims a fault tool. If that fails, the first answer tries again. */
export function prepareAnswers({ scenario }: RunPlan): void {
  enqueueResultJob(() => runInWorker('result', (api) => api.load(scenario))).catch(() => undefined)
}

export async function findAnswer(
  { scenario, authored }: RunPlan,
  explained: ExplainedEdit,
): Promise<FaultAnswer | undefined> {
  // Without the fault, the later moves of a manual schedule would name messages that were never sent.
  if (usesManualDelivery(scenario)) return undefined
  return callResultWorker((api) => api.findAnswer(scenario, authored, explained))
}

interface FoundAnswer {
  readonly answer: FaultAnswer | undefined
  /** True if the user has dragged a fault since, or if the first answer to a placed fault is not known yet. */
  readonly isStale: boolean
}

/**
 * Returns the answer to the user's edit, once it is known and if there is one. Makes playback reach its
 * last result soon.
 */
export function useFaultAnswer({ index, lastIndex }: ExplainedEdit): FoundAnswer {
  const player = usePlayer()
  usePlayerState()
  const { plan } = player.run()
  const runKey = usePlayerSelector(() => getRunKey(player.run().plan))
  const [found, setFound] = useState<ExplainedEdit & { plan: RunPlan; answer: FaultAnswer | undefined }>()

  useEffect(() => {
    let isMounted = true
    const isCurrent = () => isMounted && getRunKey(player.run().plan) === runKey
    void enqueueResultJob(async () => {
      if (!isCurrent()) return
      const asked = player.run().plan
      // A run that is too large to compare keeps its narration.
      const answer = await findAnswer(getExplainedPlan(asked), { index, lastIndex }).catch(() => undefined)
      // While the pointer moves, no answer is still current when it arrives.
      if (isCurrent() || player.getState().isPreview) setFound({ plan: asked, index, lastIndex, answer })
    })
    return () => void (isMounted = false)
  }, [player, runKey, index, lastIndex])

  const placed = getPlacedFault(player.session())
  const isOfSameEdit = found?.index === index && found.lastIndex === lastIndex
  const isOfSameFaults = isOfSameEdit && getFaultsKey(found.plan) === getFaultsKey(plan)
  const isCurrent = isOfSameFaults && getRunKey(found.plan) === runKey
  const resultAt = isCurrent ? found.answer?.results.at(-1)?.at : undefined
  const expectedAt = placed && (resultAt ?? 0) <= placed.resultAt ? undefined : resultAt
  useEffect(() => player.expect(expectedAt), [player, expectedAt])

  if (isCurrent || placed) return { answer: found?.answer, isStale: !isCurrent }
  if (!isOfSameFaults || !found.answer) return { answer: undefined, isStale: false }
  // While a new request is being taken into account, what has been shown stays. What the run waits for may have changed.
  const results = found.answer.results.filter(({ kind, at }) => kind !== 'no-effect-yet' && at <= player.getState().at)
  return { answer: { ...found.answer, results }, isStale: false }
}
