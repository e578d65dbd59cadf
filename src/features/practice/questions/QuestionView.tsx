import { useMemo, useRef, useState, type MouseEvent, type SyntheticEvent } from 'react'
import { flushSync } from 'react-dom'
import { Link } from 'wouter'
import { findDueTraps, pickNextQuestion, pickReviewQuestion } from '../../../practice/progress/mastery.ts'
import { getQuestionUrlPath, type GeneratedQuestionRef } from '../../../practice/questions/url.ts'
import type { LoadedQuestionType } from '../../../practice/questions/question-registry.ts'
import { generateQuestion, type QuestionAnswer } from '../../../practice/questions/question-type.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { PageHeading } from '../../../ui/components/PageHeading.tsx'
import { navigate } from '../../../ui/state/navigation.ts'
import { copyPageLink } from '../figure/page-link.ts'
import { useOpenRun } from '../figure/useOpenRun.ts'
import { getWorksheetUrlPath } from '../worksheet/case-link.ts'
import { getLocalEpochDay, recordQuestionAttempts } from './attempt-store.ts'
import { createUnseededRandom, openReviewQuestion, updateAnswerState, useAnswerState } from './answer-store.ts'
import {
  QuestionFeedbackText,
  describeUnansweredPart,
  focusEmptyInputOnEnter,
  getFieldsOutsideFigure,
  getFeedbackCorrectness,
  QuestionContent,
} from './QuestionContent.tsx'
import { usePracticeProgress } from './useQuestionTypes.ts'

interface QuestionViewProps {
  readonly address: GeneratedQuestionRef
  readonly loaded: LoadedQuestionType
}

/** The second click of a double click on Check would hit the control that replaces it, and skip the feedback. */
function ignoreRepeatedClick(event: MouseEvent): void {
  if (event.detail < 2) return
  event.preventDefault()
  event.stopPropagation()
}

export function QuestionView({ address, loaded }: QuestionViewProps) {
  const { entry, type } = loaded
  const given = useMemo(() => generateQuestion(type, address.seed), [type, address.seed])
  const { answer, isChecked = false, isRepeat, isReview } = useAnswerState(address)
  const [missingPart, setMissingPart] = useState<string>()
  const controls = useRef<HTMLDivElement>(null)
  const footer = useRef<HTMLDivElement>(null)
  const title = entry.title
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
            href="/practice/"
            className="flex min-h-11 min-w-11 shrink-0 items-center gap-1 text-muted hover:text-ink"
          >
            <Icon name="chevron" size={18} className="rotate-90" />
            <span className="max-tablet:sr-only">Practice</span>
          </Link>
          <PageHeading title={isReview ? `Review: ${title}` : title} />
          <Button className="-me-3" onClick={() => void copyPageLink(getQuestionUrlPath(address))}>
            <Icon name="copy" size={16} /> <span className="max-tablet:sr-only">Copy link</span>
          </Button>
        </div>
        <QuestionContent {...{ type, given, answer, isChecked, onChange }} controlsRef={controls} />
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
            <CheckedActions {...{ address, loaded, given }} />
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

function CheckedActions({ address, loaded, given }: QuestionViewProps & { readonly given: unknown }) {
  const { answer, isReview } = useAnswerState(address)
  const { log, types } = usePracticeProgress()
  const openRun = useOpenRun()
  const caseText = loaded.type.toCaseText?.(given)
  const openNext = () => {
    const [today, random] = [getLocalEpochDay(), createUnseededRandom()]
    if (isReview) return openReviewQuestion(pickReviewQuestion(log, types, today, random))
    const latest = types.find(({ entry }) => entry === loaded.entry) ?? loaded
    navigate(getQuestionUrlPath(pickNextQuestion(log, latest, today, random)))
  }
  return (
    <>
      <Button
        variant="outline"
        className="bg-bg"
        onClick={() => openRun(loaded.type.toScenario(given, answer), 'Back to the question')}
      >
        <Icon name="play" size={16} /> Watch it happen
      </Button>
      <Button variant="filled" onClick={openNext}>
        {isReview && findDueTraps(log, types, getLocalEpochDay()).length === 0 ? 'Finish the review' : 'Next'}
      </Button>
      {caseText !== undefined && (
        <Link href={getWorksheetUrlPath(caseText)} className="site-link basis-full justify-center text-14">
          Open in the worksheet
        </Link>
      )}
    </>
  )
}
