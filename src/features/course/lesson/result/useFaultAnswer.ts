import { useEffect, useState } from 'react'
import { isFaultOrRepair } from '#core/engine/faults/interventions.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { isEndlessRun } from '#core/engine/run/extension.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { getPlacedFault } from '#runtime/player/session.ts'
import { runInWorker } from '#ui/browser/workers.ts'
import { enqueueResultJob, getRunKey, requestAnswer } from '#ui/state/result-worker.ts'
import { usePlayerSelector, usePlayerState, useWorkspace } from '#ui/state/usePlayer.ts'
import type { ExplainedEdit } from '#view-model/results/explained-edit.ts'
import type { FaultAnswer, Result } from '#view-model/results/result.ts'
import { getCaptionPlan } from './caption-edit.ts'

/** Identifies the edits that can have a result. */
export const getEditsKey = memoizeWeak((plan: RunPlan) =>
  JSON.stringify(plan.script.filter((entry) => (isEndlessRun(plan) ? isFaultOrRepair(entry) : entry.do !== 'op'))),
)

/** Starts the worker while the user aims a fault tool. If that fails, the first answer tries again. */
export function prepareAnswers({ scenario }: RunPlan): void {
  enqueueResultJob(() => runInWorker('result', (api) => api.load(scenario))).catch(() => undefined)
}

interface FoundAnswer {
  readonly answer: FaultAnswer | undefined
  /** True if the user has dragged a fault since, or if the first answer to a placed fault is not known yet. */
  readonly isStale: boolean
}

/**
 * Returns the answer to the user's edit, once it is known and if there is one. Makes a sandbox reach its last result
 * soon. A scenario has a story of its own, and keeps its pace.
 */
export function useFaultAnswer({ index, lastIndex }: ExplainedEdit): FoundAnswer {
  const workspace = useWorkspace()
  const { player } = workspace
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
      const answer = await requestAnswer(getCaptionPlan(workspace), { index, lastIndex })
      // While the pointer moves, no answer is still current when it arrives.
      if (isCurrent() || player.getState().isPreview) setFound({ plan: asked, index, lastIndex, answer })
    })
    return () => void (isMounted = false)
  }, [workspace, player, runKey, index, lastIndex])

  const placed = getPlacedFault(player.session())
  const isOfSameEdit = found?.index === index && found.lastIndex === lastIndex
  const isOfSameEdits = isOfSameEdit && getEditsKey(found.plan) === getEditsKey(plan)
  const isCurrent = isOfSameEdits && getRunKey(found.plan) === runKey
  const resultAt = isCurrent && isEndlessRun(plan) ? found.answer?.results.at(-1)?.at : undefined
  const expectedAt = placed && (resultAt ?? 0) <= placed.resultAt ? undefined : resultAt
  useEffect(() => player.expect(expectedAt), [player, expectedAt])

  if (isCurrent || placed) return { answer: found?.answer, isStale: !isCurrent }
  if (!isOfSameEdits || !found.answer) return { answer: undefined, isStale: false }

  // While a new request or a later end is being taken into account, what has been shown stays.
  const { at } = player.getState()
  // In a sandbox, the new request may show an effect after all.
  const isDoubtful = ({ kind }: Result) => kind === 'unchanged' && isEndlessRun(plan)
  const results = found.answer.results.filter((result) => !isDoubtful(result) && result.at <= at)
  return { answer: { ...found.answer, results, isCutShort: false }, isStale: false }
}
