import { create } from 'zustand'
import { getQuestionUrlPath, MAX_QUESTION_SEED } from '#practice/questions/url.ts'
import type { GeneratedQuestionRef } from '#practice/questions/url.ts'
import { createSequentialRng, type SequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
import type { QuestionAnswer } from '#practice/questions/question-type.ts'
import { navigate } from '#visualizer/player/ui/state/navigation.ts'

interface QuestionAnswerState {
  readonly answer: QuestionAnswer
  readonly isChecked?: boolean
  /** The log already had an attempt at this question when it was checked. */
  readonly isRepeat?: boolean
  readonly isReview?: boolean
}

const untouched: QuestionAnswerState = { answer: {} }

/** The work on each question, by its page. It outlives the page, which unmounts while a run or the worksheet is open. */
const useWorkByPage = create<Readonly<Record<string, QuestionAnswerState>>>()(() => ({}))

export const useAnswerState = (address: GeneratedQuestionRef): QuestionAnswerState =>
  useWorkByPage((work) => work[getQuestionUrlPath(address)] ?? untouched)

export function updateAnswerState(address: GeneratedQuestionRef, change: Partial<QuestionAnswerState>): void {
  const page = getQuestionUrlPath(address)
  useWorkByPage.setState((work) => ({ [page]: { ...(work[page] ?? untouched), ...change } }))
}

export const createUnseededRandom = (): SequentialRng =>
  createSequentialRng(Math.floor(Math.random() * MAX_QUESTION_SEED), 'next')

/** Opens a question of the mixed review, or the Practice page if none is left. */
export function openReviewQuestion(address: GeneratedQuestionRef | undefined): void {
  if (address) updateAnswerState(address, { isReview: true })
  navigate(address ? getQuestionUrlPath(address) : '/practice/')
}
