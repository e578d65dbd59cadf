import { useEffect } from 'react'
import { translate } from '../../../lib/i18n.ts'
import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { BigPlayButton } from '../../../ui/timeline/transport/BigPlayButton.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { useAside } from '../aside.ts'
import { CaptionBox } from './CaptionBox.tsx'

const Said = lazyComponent(() => import('./Caption.tsx'), 'Caption')
const Lesson = lazyComponent(() => import('../Lesson.tsx'), 'Lesson')
const InHand = lazyComponent(() => import('./ToolPrompt.tsx'), 'ToolPrompt')

/** The largest text under the stage. A question takes its place while one is asked, and at the end what comes next stands with it. */
export function CaptionBand() {
  const { question } = useWorkspace().origin
  const { stop, status } = usePlayerState()
  const tool = useUi((ui) => ui.tool)
  const aside = useAside()
  // Before the first question and the first tool, so that each comes at once.
  useEffect(() => {
    Lesson.load()
    InHand.load()
  }, [])
  const meanwhile = <CaptionBox tone="plain" text={translate(question)} action={<BigPlayButton />} />
  if (tool) return <InHand tool={tool} fallback={meanwhile} />
  if (stop || aside || status === 'ended') return <Lesson stop={stop} status={status} fallback={meanwhile} />
  return <Said fallback={meanwhile} />
}
