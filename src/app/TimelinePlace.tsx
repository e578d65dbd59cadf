import { useState, type ReactNode } from 'react'
import type { StopAnswer } from '../runtime/player/session.ts'
import { lazyComponent } from '../ui/components/lazy-component.tsx'
import { useUi } from '../ui/state/ui-store.ts'
import { usePlayer, usePlayerState } from '../ui/state/usePlayer.ts'
import { translate } from '../lib/i18n.ts'
import { useSideQuestion } from '../features/lesson/side-question.ts'
import { isAtLessonEnd } from '../features/lesson/lesson-end.ts'

const Answers = lazyComponent(() => import('../features/lesson/AnswerOptions.tsx'), 'AnswerOptions')
const Ways = lazyComponent(() => import('./NextSteps.tsx'), 'NextSteps')

/** The place of the timeline, which is `children`. A question has its answers there, and a story at its end what comes next. */
export function TimelinePlace({ children }: { children: ReactNode }) {
  const state = usePlayerState()
  const { status, stop } = state
  const player = usePlayer()
  const aside = useSideQuestion()
  const isOver = isAtLessonEnd(state)
  const [isBack, setBack] = useState(false)
  // Whoever asks for the calls, messages or charts wants the timeline.
  const isView = useUi(({ timeView }) => timeView !== 'lanes')
  const hasTool = useUi(({ tool }) => tool !== null)
  if (isBack && !isOver) setBack(false)
  // Both would ask, and both by number.
  if (hasTool) return children
  const asked =
    status === 'asking' && stop?.stop.ask !== undefined
      ? {
          options: (stop.stop.options ?? []).map(({ say }) => translate(say)),
          onAnswer: (answer: StopAnswer) => player.answer(answer),
        }
      : aside
  if (asked) {
    return <Answers options={asked.options} onAnswer={asked.onAnswer} fallback={children} />
  }
  if (!isOver || isBack || isView) return children
  return <Ways onBack={() => setBack(true)} fallback={children} />
}
