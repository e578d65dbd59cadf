import { watch } from '#visualizer/captions/testing/watch-captions.ts'
import { tellAnswer } from '#visualizer/results/tell.ts'
import type { SandboxUser } from '#visualizer/results/testing/sandbox-faults.ts'
import { buildResultCaption, describeEdit } from '../result-caption.ts'

/** Plays from the user's last action to its last result, and returns the captions with that of the result. */
export function watchAction(user: SandboxUser) {
  const { player, explainedEdit: edit } = user
  const answer = user.findAnswerWithSteps()
  const getCaption = () => buildResultCaption(player, edit, answer, { isFromLink: false, isPresenting: false })
  const resultAt = answer?.steps?.[0]?.resultAt ?? answer?.results.at(-1)?.at ?? 0

  tellAnswer(player, edit, describeEdit(player, edit, false), { answer })
  const watched = watch(
    player,
    () => player.getState().at >= resultAt,
    () => getCaption().headline?.result.text ?? getCaption().text,
  )
  return { ...watched, answer, result: getCaption().headline?.result }
}
