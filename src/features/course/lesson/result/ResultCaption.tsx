import { getUserScriptEdits, getAddedInterventions } from '#core/engine/scenario/user-edits.ts'
import type { Player } from '#runtime/player/player.ts'
import { getShownRunEntry } from '#runtime/player/run-list.ts'
import { Button } from '#ui/components/Button.tsx'
import { usePlayerSelector, useWorkspace } from '#ui/state/usePlayer.ts'
import { interventionIcons } from '#ui/timeline/lanes/intervention-icons.ts'
import { BigPlayButton } from '#ui/timeline/transport/BigPlayButton.tsx'
import { getExplainedPlan, type ExplainedEdit } from '#view-model/results/explained-edit.ts'
import { getPlayerCaption } from '#view-model/narration/playback-caption.ts'
import { CaptionBox } from '../caption/CaptionBox.tsx'
import { buildResultCaption, buildStaleCaption, type ResultCaptionModel } from './result-caption.ts'
import { getFaultsKey, useFaultAnswer } from './useFaultAnswer.ts'

/** A sandbox's caption after the user's fault or repair. */
export function ResultCaption(explained: ExplainedEdit) {
  const { player, sharedScript } = useWorkspace()
  const { answer, isStale } = useFaultAnswer(explained)
  const getEdit = () => getUserScriptEdits(getExplainedPlan(player.run().plan))[explained.index]
  const { tone, heading, text, detail, result } = usePlayerSelector((): ResultCaptionModel => {
    const edit = getEdit()
    if (!edit) return getPlayerCaption(player)
    if (isStale) return buildStaleCaption(player, edit, answer)

    const isAuthored = !getAddedInterventions(player.run().plan).includes(edit.intervention)
    return buildResultCaption(player, edit, answer, isAuthored || sharedScript?.includes(edit.intervention) === true)
  })

  const isMain = result?.line === 'text'
  const kind = getEdit()?.intervention.do
  const canUndo = (isMain || isStale) && hasChangedFaults(player)
  return (
    <CaptionBox
      isAfterFault
      isStale={isStale}
      tone={tone}
      editIcon={(isMain || isStale) && tone === 'plain' && kind ? interventionIcons[kind] : undefined}
      heading={
        (heading || canUndo) && (
          <>
            {heading}{' '}
            {canUndo && (
              <Button variant="link" className="caption-link" onClick={() => player.undo()}>
                Undo
              </Button>
            )}
          </>
        )
      }
      text={text}
      result={isMain ? result.kind : undefined}
      action={<BigPlayButton />}
    >
      {detail && (
        <p className="caption-detail" data-result={isMain ? undefined : result?.kind}>
          {detail}
        </p>
      )}
    </CaptionBox>
  )
}

/** Returns true if the last edit has changed a fault. Undo would otherwise remove something that the caption does not name. */
function hasChangedFaults(player: Player): boolean {
  const before = player.session().past.at(-1)
  return before !== undefined && getFaultsKey(getShownRunEntry(before).run.plan) !== getFaultsKey(player.run().plan)
}
