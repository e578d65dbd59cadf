import { useRef, useState, type MouseEvent, type ReactNode, type SyntheticEvent } from 'react'
import { flushSync } from 'react-dom'
import { Link } from 'wouter'
import type { PosedQuestion } from '#practice/assignments/question-sheets.ts'
import type { QuestionAnswer } from '#practice/questions/question-type.ts'
import { Button } from '#ui/components/Button.tsx'
import { Icon } from '#ui/components/Icon.tsx'
import { PageHeading } from '#ui/components/PageHeading.tsx'
import { useOpenRun } from '#features/practice/figure/useOpenRun.ts'
import { getWorksheetUrlPath } from '#features/practice/worksheet/case-link.ts'
import { getLocalEpochDay, recordQuestionAttempts } from './attempt-store.ts'
import { updateAnswerState, useAnswerState } from './answer-store.ts'
import {
  QuestionFeedbackText,
  describeUnansweredPart,
  focusEmptyInputOnEnter,
  getFieldsOutsideFigure,
  getFeedbackCorrectness,
  QuestionContent,
} from './QuestionContent.tsx'
import { RelatedScenarioLink } from './RelatedScenarioLink.tsx'

interface QuestionViewProps {
  readonly question: PosedQuestion
  readonly title: string
  /** The question's place in a set: "Question 2 of 7". */
  readonly position?: string
  /** The page that the link before the title opens. The default is Practice. */
  readonly parent?: { readonly href: string; readonly title: string } | undefined
  readonly nextLabel: string
  readonly onCheck?: () => void
  readonly onNext: () => void
  /** Controls that go next to the title. */
  readonly children?: ReactNode
}

const PRACTICE_PAGE = { href: '/practice/', title: 'Practice' }

/** The second click of a double click on Check would hit the control that replaces it, and skip the feedback. */
function ignoreRepeatedClick(event: MouseEvent): void {
  if (event.detail < 2) return
  event.preventDefault()
  event.stopPropagation()
}

/** A question that is checked at once. The caller must remount it for another question. */
export function QuestionView({
  question,
  title,
  position,
  parent = PRACTICE_PAGE,
  nextLabel,
  onCheck,
  onNext,
  children,
}: QuestionViewProps) {
  const { type, given, address } = question
  const { answer, isChecked = false, isRepeat } = useAnswerState(address)
  const [missingPart, setMissingPart] = useState<string>()
  const controls = useRef<HTMLDivElement>(null)
  const footer = useRef<HTMLDivElement>(null)
  const feedback = isChecked ? type.grade(given, answer) : undefined

  const changeAnswer = (next: QuestionAnswer) => {
    setMissingPart(undefined)
    updateAnswerState(address, { answer: next })
  }
  const onChange = isChecked ? undefined : changeAnswer
  const check = (event: SyntheticEvent) => {
    event.preventDefault()
    const missing = describeUnansweredPart(type, given, answer)
    flushSync(() => setMissingPart(missing))
    // On a phone, the controls can be below the screen.
    if (getFieldsOutsideFigure(type, given).some(({ id }) => !(id in answer)))
      controls.current?.scrollIntoView({ block: 'nearest' })
    if (isChecked || missing !== undefined) return
    const { score, misconceptions } = type.grade(given, answer)
    onCheck?.()
    const isFirst = recordQuestionAttempts([
      { ...address, score, misconception: misconceptions[0] ?? null, day: getLocalEpochDay() },
    ])
    flushSync(() => updateAnswerState(address, { isChecked: true, isRepeat: !isFirst }))
    footer.current?.focus({ preventScroll: true })
    footer.current?.scrollIntoView({ block: 'nearest' })
  }

  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- handles the keys of its fields
    <form className="question" onSubmit={check} onKeyDown={focusEmptyInputOnEnter}>
      <div className="question-body">
        <div className="question-title">
          <Link
            href={parent.href}
            className="flex min-h-11 min-w-11 shrink-0 items-center gap-1 text-muted hover:text-ink"
          >
            <Icon name="chevron" size={18} className="rotate-90" />
            <span className="max-tablet:sr-only">{parent.title}</span>
          </Link>
          <PageHeading title={title} description={position} />
          {children}
        </div>
        <QuestionContent {...{ question, answer, isChecked, onChange }} controlsRef={controls} />
      </div>
      <div
        ref={footer}
        tabIndex={-1}
        className="question-footer"
        data-verdict={feedback && getFeedbackCorrectness(feedback)}
      >
        <output className="question-feedback">
          {missingPart !== undefined && <b>{missingPart}</b>}
          {feedback && <QuestionFeedbackText feedback={feedback} />}
          {isRepeat && (
            <span className="text-14">
              You answered this question before. Only the first answer counts towards your progress.
            </span>
          )}
        </output>
        <div className="question-actions" onClickCapture={ignoreRepeatedClick}>
          {isChecked ? (
            <CheckedActions {...{ question, nextLabel, onNext }} />
          ) : (
            <Button type="submit" variant="filled">
              Check
            </Button>
          )}
        </div>
      </div>
    </form>
  )
}

function CheckedActions({ question, nextLabel, onNext }: Omit<QuestionViewProps, 'title'>) {
  const { entry, type, given, address } = question
  const { answer } = useAnswerState(address)
  const openRun = useOpenRun()
  const scenario = type.toScenario?.(given, answer)
  const caseText = type.toCaseText?.(given)
  return (
    <>
      {scenario && (
        <Button variant="outline" className="bg-bg" onClick={() => openRun(scenario, 'Back to the question')}>
          <Icon name="play" size={16} /> Watch it happen
        </Button>
      )}
      <Button variant="filled" onClick={onNext}>
        {nextLabel}
      </Button>
      {caseText !== undefined && (
        <Link href={getWorksheetUrlPath(caseText)} className="site-link text-14">
          Open in the worksheet
        </Link>
      )}
      {!type.toScenario && <RelatedScenarioLink entry={entry} />}
    </>
  )
}
