import * as v from 'valibot'
import { create } from 'zustand'
import { sizeSchema } from '#practice/grading/link.ts'
import type { QuestionAnswer } from '#practice/questions/question-type.ts'
import type { GeneratedQuestionRef } from '#practice/questions/url.ts'
import { tryParseJson } from '#visualizer/base/ui/browser/web-storage.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'

/** Unlike an answer in a link, this one can have the long text of a written question. */
const answerSchema = v.record(v.string(), v.union([v.string(), v.array(v.string())]))
const examSchema = v.object({
  questions: v.array(v.object({ type: v.string(), version: v.number(), seed: v.number(), size: sizeSchema })),
  answers: v.array(answerSchema),
  form: v.optional(v.literal('exam')),
  endsAtMs: v.number(),
  end: v.optional(v.picklist(['handed-in', 'time-up'])),
  openIndex: v.optional(v.number()),
})

export interface MockExam {
  readonly questions: readonly GeneratedQuestionRef[]
  /** One for each question. */
  readonly answers: readonly QuestionAnswer[]
  /** Absent in an exam that version 1.0 started, which keeps its fields and its marks. */
  readonly form?: 'exam' | undefined
  /** A time on the wall clock, so that the exam also runs while the page is closed. */
  readonly endsAtMs: number
  /** Absent while the exam runs. */
  readonly end?: 'handed-in' | 'time-up' | undefined
  /** The solution that was opened last. It is open again after a run or a reload. */
  readonly openIndex?: number | undefined
}

const KEY = 'faultline.practice-exam'
const storage = workStorageItem('localStorage', KEY, 'answers')

function readStoredExam(): MockExam | undefined {
  const { success, output } = v.safeParse(examSchema, tryParseJson(storage.read()))
  return success ? output : undefined
}

/** The running exam, or the last one until the student sets up another. */
export const useMockExam = create<{ readonly exam: MockExam | undefined }>()(() => ({ exam: readStoredExam() }))

globalThis.addEventListener?.('storage', ({ key }) => {
  if (key === KEY) useMockExam.setState({ exam: readStoredExam() })
})

export function saveMockExam(exam: MockExam | undefined): void {
  useMockExam.setState({ exam })
  storage.write(exam && JSON.stringify(exam))
}
