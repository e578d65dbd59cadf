import { getListAnswer, getSingleValueAnswer } from '#practice/questions/answers.ts'
import type { QuestionAnswer } from '#practice/questions/question-type.ts'
import { getQuestionUrlPath, type GeneratedQuestionRef } from '#practice/questions/url.ts'
import { tryParseJson } from '#visualizer/base/ui/browser/web-storage.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'

/** The work on a written question outside a mock exam. It survives a reload. */
export interface WrittenWork {
  readonly answer: QuestionAnswer
  /** True from showing the model answer until the student goes on to the next question. */
  readonly isMarking: boolean
}

const getStorage = (address: GeneratedQuestionRef) =>
  workStorageItem('localStorage', `faultline.practice-written.${getQuestionUrlPath(address)}`, 'text')

export function readWrittenWork(address: GeneratedQuestionRef): WrittenWork {
  const stored = tryParseJson(getStorage(address).read())
  const [text, points, isMarking] = Array.isArray(stored) ? (stored as unknown[]) : []
  return {
    answer: {
      text: typeof text === 'string' ? text : '',
      points: Array.isArray(points) ? points.filter((point) => typeof point === 'string') : [],
    },
    isMarking: isMarking === true,
  }
}

export function saveWrittenWork(address: GeneratedQuestionRef, { answer, isMarking }: WrittenWork): void {
  getStorage(address).write(
    JSON.stringify([getSingleValueAnswer(answer, 'text'), getListAnswer(answer, 'points'), isMarking]),
  )
}
