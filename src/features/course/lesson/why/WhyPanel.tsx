import { useEffect, useRef } from 'react'
import type { Player } from '#runtime/player/player.ts'
import { copyToClipboard } from '#ui/browser/clipboard.ts'
import { withNbspAroundOperators } from '#ui/browser/non-breaking-spaces.ts'
import { Button } from '#ui/components/Button.tsx'
import { Prose } from '#ui/components/Prose.tsx'
import { useReturnFocus } from '#ui/hooks/useReturnFocus.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { usePlayerState } from '#ui/state/usePlayer.ts'
import { chooseStep, closeWhy, getShownStep, type Why } from '#ui/state/why.ts'
import { isSpoiler, UNSAFE_KINDS, type Result } from '#view-model/results/result.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import { getResultName, getShownRemarks } from '../result/headline.ts'
import { QuestionPrompt } from '../result/Prompts.tsx'
import { useLearnerGoalText } from '../goal/GoalStatusBar.tsx'
import './why.css'

/** The events that led to a result, and the result's remarks. It holds still while the playhead moves. */
export function WhyPanel({ why }: { why: Why }) {
  const { player, result, steps } = why
  usePlayerState()
  const hasGoal = useLearnerGoalText() !== undefined

  const title = useRef<HTMLHeadingElement>(null)
  useReturnFocus()
  useEffect(() => title.current?.focus({ preventScroll: true }), [])

  return (
    <section aria-label="Why?" className="why">
      <div className="why-header">
        <h2 ref={title} tabIndex={-1}>
          Why? {result && <small>{describeSubject(result, player)}</small>}
        </h2>
        <Button variant="link" onClick={() => void copy(why)}>
          Copy
        </Button>
        <Button variant="link" onClick={() => closeWhy(why)}>
          Close
        </Button>
      </div>
      <div className="why-body">
        {steps.length > 0 && <StepList why={why} />}
        {listRemarks(why).map((text) => (
          <p key={text}>
            <Prose text={text} />
          </p>
        ))}
        {result?.remarks.some(isSpoiler) && !hasGoal && <QuestionPrompt />}
      </div>
    </section>
  )
}

const describeSubject = (result: Result, player: Player): string =>
  `${getResultName(result, player) ?? 'Result'} at ${formatTime(result.since, player.run().plan)}`

/** The steps already name the faults that a result needs. */
function listRemarks({ player, result, steps }: Why): readonly string[] {
  const remarks = result ? getShownRemarks(result, player) : []
  return remarks.filter(({ kind }) => kind !== 'blame' || steps.length === 0).map(({ text }) => text)
}

const scrollIntoView = (element: HTMLElement | null) => {
  element?.scrollIntoView({ block: 'nearest' })
}

function StepList({ why }: { why: Why }) {
  const shown = getShownStep(why)
  return (
    <ol data-unsafe={why.result && UNSAFE_KINDS.has(why.result.kind)}>
      {why.steps.map((step, index) => (
        <li key={`${step.step} ${step.text}`} ref={step === shown ? scrollIntoView : null}>
          <button type="button" aria-current={step === shown && 'step'} onClick={() => chooseStep(why, index)}>
            <b>{index + 1}</b>{' '}
            <span>
              <Prose text={withNbspAroundOperators(step.text)} />
            </span>
          </button>
        </li>
      ))}
    </ol>
  )
}

async function copy(why: Why): Promise<void> {
  const { player, result, steps } = why
  const headline = result && (getResultName(result, player) ? result.text : result.sentence)
  const numbered = steps.map(({ text }, index) => `${index + 1}. ${text}`)
  const paragraphs = [headline, numbered.join('\n'), listRemarks(why).join(' ')]

  const isCopied = await copyToClipboard(paragraphs.filter(Boolean).join('\n\n'))
  const text = isCopied ? 'Copied.' : 'The browser did not allow copying. Select the text instead.'
  useUiStore.getState().showToast({ text })
}
