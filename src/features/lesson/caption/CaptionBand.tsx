import { useEffect } from 'react'
import { translate } from '../../../lib/i18n.ts'
import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { BigPlayButton } from '../../../ui/timeline/transport/BigPlayButton.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { useSideQuestion } from '../side-question.ts'
import { CaptionBox } from './CaptionBox.tsx'

const Caption = lazyComponent(() => import('./Caption.tsx'), 'Caption')
const LessonCaption = lazyComponent(() => import('../LessonCaption.tsx'), 'LessonCaption')
const ToolPrompt = lazyComponent(() => import('./ToolPrompt.tsx'), 'ToolPrompt')

/** The text area below the stage. Shows the active tool's prompt, the lesson's current stop or the caption. */
export function CaptionBand() {
  const { question } = useWorkspace().origin
  const { stop, status } = usePlayerState()
  const tool = useUi((ui) => ui.tool)
  const sideQuestion = useSideQuestion()
  // Preload both, so that the first question and the first tool prompt appear without delay.
  useEffect(() => {
    LessonCaption.load()
    ToolPrompt.load()
  }, [])
  const fallback = <CaptionBox tone="plain" text={translate(question)} action={<BigPlayButton />} />
  if (tool) return <ToolPrompt tool={tool} fallback={fallback} />
  if (stop || sideQuestion || status === 'ended')
    return <LessonCaption stop={stop} status={status} fallback={fallback} />
  return <Caption fallback={fallback} />
}
