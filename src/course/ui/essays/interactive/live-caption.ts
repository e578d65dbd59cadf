import { enqueueResultJob, getRunKey, requestAnswer } from '#visualizer/player/ui/state/result-worker.ts'
import { getFigureCaption } from '#course/essays/captions/caption.ts'
import type { FigureRunAtMoment } from '#course/essays/figure/metrics.ts'
import type { EssayFigure, FigureCaption } from '#course/essays/figure/types.ts'
import type { FaultAnswer } from '#visualizer/results/result.ts'
import { findExplainedEdit, type ExplainedEdit } from '#visualizer/results/explained-edit.ts'
import type { Player } from '#visualizer/player/player.ts'
import type { Run } from '#engine/run/run.ts'
import { setHighlightSources } from '#visualizer/player/ui/state/highlight.ts'

interface AnswerRequest {
  /** Identifies the run and the edit. */
  readonly key: string
  answer?: FaultAnswer | undefined
}

const latestRequests = new WeakMap<EssayFigure, AnswerRequest>()

const toKey = ({ index, lastIndex }: ExplainedEdit, { plan }: Run): string => `${index} ${lastIndex} ${getRunKey(plan)}`

/** Returns the result at the playhead, if the request is about the edit there. */
function findResult(player: Player, { key, answer }: AnswerRequest) {
  const { at } = player.getState()
  const explained = findExplainedEdit(player.run(), at)
  const isCurrent = explained && toKey(explained, player.run()) === key
  return isCurrent ? answer?.results.findLast((result) => result.at <= at) : undefined
}

/**
 * Returns the caption of an interactive figure. A worker finds the result of the reader's edit, once per run. Until
 * `onAnswer` is called, the caption narrates the run.
 */
export function getLiveCaption(snapshot: FigureRunAtMoment, player: Player, onAnswer: () => void): FigureCaption {
  const { figure, run } = snapshot

  return getFigureCaption(snapshot, (explained) => {
    const key = toKey(explained, run)
    const latest = latestRequests.get(figure)
    if (latest?.key === key) return latest.answer

    const request: AnswerRequest = { key }
    latestRequests.set(figure, request)
    void enqueueResultJob(async () => {
      // The reader may have changed the run while this job was waiting.
      if (latestRequests.get(figure) !== request) return
      request.answer = await requestAnswer(run.plan, explained)
      setHighlightSources(player, { edit: () => findResult(player, request) })
      onAnswer()
    })
    return undefined
  })
}
