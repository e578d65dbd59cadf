import { create } from 'zustand'
import {
  findAttempt,
  mergeAttemptLogs,
  readAttemptLog,
  serializeAttemptLog,
  type QuestionAttempt,
} from '#practice/progress/attempt-log.ts'
import type { GeneratedQuestionRef } from '#practice/questions/url.ts'
import { tryParseJson } from '#visualizer/base/ui/browser/web-storage.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'

const KEY = 'faultline.practice'
const DAY_MS = 86_400_000

const storage = workStorageItem('localStorage', KEY, 'progress')
const readStoredLog = () => readAttemptLog(tryParseJson(storage.read()))

/** The student's attempts. Without `localStorage`, they last until the page is closed. */
export const useAttemptLog = create<{ readonly log: readonly QuestionAttempt[] }>()(() => ({
  log: readStoredLog(),
}))

globalThis.addEventListener?.('storage', ({ key }) => {
  if (key === KEY || key === null) useAttemptLog.setState({ log: readStoredLog() })
})

function writeLog(log: readonly QuestionAttempt[]): void {
  useAttemptLog.setState({ log })
  storage.write(serializeAttemptLog(log))
}

/** Returns the number of days since 1970 in the local time zone. */
export const getLocalEpochDay = (): number =>
  Math.floor((Date.now() - new Date().getTimezoneOffset() * 60_000) / DAY_MS)

/** Adds attempts, and keeps those that another tab has stored meanwhile. Returns false if all were repeats. */
export function recordQuestionAttempts(attempts: readonly QuestionAttempt[]): boolean {
  const before = mergeAttemptLogs(readStoredLog(), useAttemptLog.getState().log)
  const after = mergeAttemptLogs(before, attempts)
  writeLog(after)
  return after.length > before.length
}

/** Records the attempt at a written question, or changes its score, because the student ticks one point at a time. */
export function recordSelfAssessment(address: GeneratedQuestionRef, score: number): void {
  const attempt = { ...address, score, misconception: null, day: getLocalEpochDay() }
  const log = mergeAttemptLogs(readStoredLog(), useAttemptLog.getState().log, [attempt])
  const first = findAttempt(log, address) ?? attempt
  writeLog(log.with(log.indexOf(first), { ...first, score }))
}

export const clearAttemptLog = (): void => writeLog([])
