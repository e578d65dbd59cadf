import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayerSelector, usePlayerState } from '#ui/state/usePlayer.ts'
import { useAdHocQuestion } from '../ad-hoc-question.ts'
import { Caption } from './Caption.tsx'
import { LessonCaption } from '../LessonCaption.tsx'
import { FaultToolPrompt } from './FaultToolPrompt.tsx'

/** The text area below the simulation. Shows a fault tool's instructions, a lesson question or the caption. */
export function CaptionBand() {
  const { stop, status } = usePlayerState()
  // The caption follows a drag a few times per second, as it follows playback.
  const isPreview = usePlayerSelector((player) => player.getState().isPreview && player.getState().status) !== false
  const tool = useUiStore((ui) => ui.tool)
  const sideQuestion = useAdHocQuestion()

  if (tool && !isPreview) return <FaultToolPrompt tool={tool} />
  if (stop || sideQuestion || status === 'ended') return <LessonCaption stop={stop} status={status} />
  return <Caption />
}
