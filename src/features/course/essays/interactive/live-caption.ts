import { enqueueResultJob, getRunKey, requestAnswer } from '#ui/state/result-worker.ts'
import { getFigureCaption } from '#view-model/essay/captions/caption.ts'
import type { FigureRunAtMoment } from '#view-model/essay/figure/metrics.ts'
import type { EssayFigure, FigureCaption } from '#view-model/essay/figure/types.ts'
import type { FaultAnswer } from '#view-model/results/result.ts'

interface AnswerRequest {
  /** Identifies the run and the edit. */
  readonly key: string
  answer?: FaultAnswer | undefined
}

const latestRequests = new WeakMap<EssayFigure, AnswerRequest>()

/**
 * Returns the caption of an interactive figure. A worker finds the result of the reader's edit, once per run. Until
 * `onAnswer` is called, the caption narrates the run.
 */
export function getLiveCaption(snapshot: FigureRunAtMoment, onAnswer: () => void): FigureCaption {
  const { figure, run } = snapshot

  return getFigureCaption(snapshot, (explained) => {
    const key = `${explained.index} ${explained.lastIndex} ${getRunKey(run.plan)}`
    const latest = latestRequests.get(figure)
    if (latest?.key === key) return latest.answer

    const request: AnswerRequest = { key }
    latestRequests.set(figure, request)
    void enqueueResultJob(async () => {
      // The reader may have changed the run while this job was waiting.
      if (latestRequests.get(figure) !== request) return
      request.answer = await requestAnswer(run.plan, explained)
      onAnswer()
    })
    return undefined
  })
}
