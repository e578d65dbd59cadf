import { create } from 'zustand'
import { ScenarioError } from '#engine/simulator/scenario/errors.ts'
import { parseLecture, type Lecture } from '#visualizer/share/lecture/schema.ts'
import { parseLectureRecords, type SavedLectureRecord } from '#visualizer/share/ui/saved-work/records.ts'
import { workspaceDb } from '#visualizer/share/ui/saved-work/database.ts'
import { getSaveWarning, trackSave } from '#visualizer/player/ui/state/work-storage.ts'

interface SavedLecture extends SavedLectureRecord {
  readonly lecture: Lecture
}

interface LectureStore {
  /** The lectures saved in this browser, newest first. */
  readonly lectures: readonly SavedLecture[]
  readonly unreadable: readonly { readonly id: string }[]
  readonly pendingWrites: number
}

export const useLectureStore = create<LectureStore>()(() => ({ lectures: [], unreadable: [], pendingWrites: 0 }))

/** Reloads the lectures, which other tabs may have changed. Skipped after a failed write, to keep unsaved ones. */
export async function refreshLectures(): Promise<void> {
  const records = await workspaceDb.getAll('lectures').catch(() => undefined)
  if (!records || getSaveWarning('lectures') !== undefined) return
  const lectures = parseLectureRecords(records).flatMap(parseRecord)
  const unreadable = records.filter((record) => lectures.every(({ id }) => id !== record.id))
  useLectureStore.setState({ lectures, unreadable })
}

/** Parses a stored lecture. Returns an empty array if the record is corrupt or from a newer version. */
function parseRecord(record: SavedLectureRecord): readonly SavedLecture[] {
  try {
    return [{ ...record, lecture: parseLecture(record.lecture) }]
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    return []
  }
}

export async function saveLecture(id: string, lecture: Lecture): Promise<void> {
  const record = { id, savedAt: Date.now(), lecture }
  useLectureStore.setState(({ lectures, pendingWrites }) => ({
    lectures: [record, ...lectures.filter((saved) => saved.id !== id)],
    pendingWrites: pendingWrites + 1,
  }))
  await trackSave('lectures', id, workspaceDb.put('lectures', record))
  useLectureStore.setState(({ pendingWrites }) => ({ pendingWrites: pendingWrites - 1 }))
}

export async function deleteLecture(id: string): Promise<void> {
  useLectureStore.setState(({ lectures }) => ({ lectures: lectures.filter((saved) => saved.id !== id) }))
  await trackSave('lectures', id, workspaceDb.delete('lectures', id))
}
