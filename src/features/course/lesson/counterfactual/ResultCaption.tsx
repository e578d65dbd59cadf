import { getUserScriptEdits } from '../../../../core/engine/scenario/user-edits.ts'
import { usePlayerSelector, useWorkspace } from '../../../../ui/state/usePlayer.ts'
import { interventionIcons } from '../../../../ui/timeline/lanes/intervention-icons.ts'
import { BigPlayButton } from '../../../../ui/timeline/transport/BigPlayButton.tsx'
import { getPlayerCaption } from '../../../../view-model/narration/playback-caption.ts'
import { CaptionBox } from '../caption/CaptionBox.tsx'
import { buildResultCaption, buildStaleCaption, type ResultCaptionModel } from './result-caption.ts'
import { useFaultAnswer } from './useFaultAnswer.ts'

/** A sandbox's caption after the user's fault or repair, which is at `editIndex` among the user's edits. */
export function ResultCaption({ editIndex }: { editIndex: number }) {
  const { player, sharedScript } = useWorkspace()
  const { answer, isStale } = useFaultAnswer(editIndex)
  const getEdit = () => getUserScriptEdits(player.run().plan)[editIndex]
  const { tone, heading, text, detail, result } = usePlayerSelector((): ResultCaptionModel => {
    const edit = getEdit()
    if (!edit) return getPlayerCaption(player)
    if (isStale) return buildStaleCaption(player, edit, answer)
    return buildResultCaption(player, edit, answer, sharedScript?.includes(edit.intervention) === true)
  })

  const isMain = result?.line === 'text'
  const kind = getEdit()?.intervention.do
  return (
    <CaptionBox
      isAfterFault
      isStale={isStale}
      tone={tone}
      editIcon={(isMain || isStale) && tone === 'plain' && kind ? interventionIcons[kind] : undefined}
      heading={heading}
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
