import { useEffect } from 'react'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { BigPlayButton } from '#ui/timeline/transport/BigPlayButton.tsx'
import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayerSelector, usePlayerState, useWorkspace } from '#ui/state/usePlayer.ts'
import { useAdHocQuestion } from '../ad-hoc-question.ts'
import { CaptionBox } from './CaptionBox.tsx'

const Caption = lazyComponent(() => import('./Caption.tsx'), 'Caption')
const LessonCaption = lazyComponent(() => import('../LessonCaption.tsx'), 'LessonCaption')
const FaultToolPrompt = lazyComponent(() => import('./FaultToolPrompt.tsx'), 'FaultToolPrompt')

/** The text area below the simulation. Shows a fault tool's instructions, a lesson question or the caption. */
export function CaptionBand() {
  const { question } = useWorkspace().origin
  const { stop, status } = usePlayerState()
  // The caption follows a drag a few times per second, as it follows playback.
  const isPreview = usePlayerSelector((player) => player.getState().isPreview && player.getState().status) !== false
  const tool = useUiStore((ui) => ui.tool)
  const sideQuestion = useAdHocQuestion()
  // Preload both, so that the first question and the first tool prompt appear without delay.
  useEffect(() => {
    LessonCaption.load()
    FaultToolPrompt.load()
  }, [])
  const fallback = <CaptionBox tone="plain" text={question} action={<BigPlayButton />} />
  if (tool && !isPreview) return <FaultToolPrompt tool={tool} fallback={fallback} />
  if (stop || sideQuestion || status === 'ended')
    return <LessonCaption stop={stop} status={status} fallback={fallback} />
  return <Caption fallback={fallback} />
}
