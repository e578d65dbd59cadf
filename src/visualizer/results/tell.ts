import { getEditTime, type UserScriptEdit } from '#engine/simulator/scenario/user-edits.ts'
import type { Player } from '#visualizer/player/player.ts'
import { toActionStep } from '#visualizer/captions/steps/sequence.ts'
import type { FaultAnswer } from './result.ts'

/** Gives the player the step of an edit, which says `text`, and the steps to its results once they are known. */
export function tellAnswer(
  player: Player,
  edit: UserScriptEdit,
  text: string,
  found: { readonly answer: FaultAnswer | undefined } | 'pending',
): void {
  const isPending = found === 'pending'
  const { steps = [], results = [] } = (isPending ? undefined : found.answer) ?? {}
  const resultAt = steps.length > 0 ? steps[0]?.resultAt : results.at(-1)?.at

  const action = { ...toActionStep(getEditTime(edit), text, player.run().plan), resultAt }
  player.tell({ steps: [action, ...steps].map((step) => ({ ...step, followsAction: true })), isPending })
}
