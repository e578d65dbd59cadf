/** IndexedDB storage for the grading page. Its files and results are not in the list of the user's work. */
import { openDB, type IDBPDatabase } from 'idb'
import type { ChallengeWeights } from '#challenges/levels/challenge.ts'
import type { GradingAssignment } from '#teach/grading/assignment.ts'
import type { GradebookOptions } from '#teach/grading/lms/gradebook.ts'
import type { SubmissionResult } from '#visualizer/lessons/submission.ts'
import { reportSave } from '#visualizer/player/ui/state/work-storage.ts'

/** One assignment of one class, with the lecturer's settings. */
export interface GradingSession extends Pick<GradebookOptions, 'points' | 'passPercent' | 'gradeColumn' | 'overwrite'> {
  readonly id: string
  readonly savedAt: number
  readonly assignment?: GradingAssignment | undefined
  readonly seed: number
  readonly weights?: Partial<ChallengeWeights>
}

export interface GradingSessionFile {
  /** A file name or a relative path. It is empty for pasted text. */
  readonly name: string
  readonly blob: Blob
}

type StoreName = 'sessions' | 'files' | 'results'

let connection: Promise<IDBPDatabase> | undefined

/** Runs a database operation. If it fails, returns undefined: the page then works from memory. */
async function withDatabase<Result>(
  operation: (db: IDBPDatabase) => Promise<Result>,
  item: string,
): Promise<Result | undefined> {
  try {
    connection ??= openDB('faultline-grading', 1, {
      upgrade: (db) => ['sessions', 'files', 'results'].forEach((name) => db.createObjectStore(name)),
    })
    const result = await operation(await connection)
    reportSave('grades', item)
    return result
  } catch (error) {
    reportSave('grades', item, error instanceof DOMException ? error : new DOMException())
    return undefined
  }
}

const put = (store: StoreName, key: IDBValidKey, value: unknown) =>
  withDatabase((db) => db.put(store, value, key), JSON.stringify([store, key]))
const resultsOf = (id: string) => IDBKeyRange.bound([id], [id, []])

export const storeGradingSession = (session: GradingSession) => put('sessions', session.id, session)
export const storeGradingFiles = (id: string, files: readonly GradingSessionFile[]) => put('files', id, files)
export const storeSubmissionResult = (id: string, key: string, result: SubmissionResult) =>
  put('results', [id, key], [key, result])

/** Returns the stored sessions, the most recently used first. */
export async function loadGradingSessions(): Promise<readonly GradingSession[]> {
  const sessions = await withDatabase((db) => db.getAll('sessions') as Promise<GradingSession[]>, 'sessions')
  return sessions?.toSorted((a, b) => b.savedAt - a.savedAt) ?? []
}

export const loadSessionContents = (id: string) =>
  withDatabase(
    async (db) => ({
      files: ((await db.get('files', id)) ?? []) as readonly GradingSessionFile[],
      results: new Map((await db.getAll('results', resultsOf(id))) as [string, SubmissionResult][]),
    }),
    id,
  )

export const deleteStoredSession = (id: string) =>
  withDatabase(
    (db) => Promise.all([db.delete('files', id), db.delete('results', resultsOf(id)), db.delete('sessions', id)]),
    id,
  )
