import { create } from 'zustand'
import { ScenarioError } from '../../core/engine/errors.ts'
import { parseLecture, type Lecture } from '../../runtime/lecture/lecture.ts'
import { lecturesIn, unreadIn, type KeptLecture } from '../saved-work/records.ts'
import { describeStorageError } from '../saved-work/storage-errors.ts'
import { workspaceDb as shelf } from '../saved-work/database.ts'

interface Kept extends KeptLecture {
  readonly lecture: Lecture
}

interface Lectures {
  /** Latest first. */
  readonly kept: readonly Kept[]
  /** Records that mean nothing to this program. */
  readonly unreadable: readonly unknown[]
  /** Why the browser keeps none of what is made now: it lasts as long as the page. */
  readonly trouble?: string | undefined
  /** Changes that the browser has not put away yet. */
  readonly unwritten: number
}

/** The lectures that this browser keeps. */
export const useLectures = create<Lectures>()(() => ({ kept: [], unreadable: [], unwritten: 0 }))

/** Other tabs may have changed what there is. What the browser would not keep is here alone, and stays. */
export async function refreshLectures(): Promise<void> {
  if (useLectures.getState().trouble !== undefined) return
  await attempt(async () => {
    const records = await shelf.all('lectures')
    const kept = lecturesIn(records).flatMap(readable)
    useLectures.setState({ kept, unreadable: unreadIn(records, kept) })
  })
}

async function attempt(work: () => Promise<void>): Promise<void> {
  try {
    await work()
    useLectures.setState({ trouble: undefined })
  } catch (error) {
    useLectures.setState({ trouble: describeStorageError(error) })
  }
}

/** None where a newer program has made it, or it was damaged. */
function readable(record: KeptLecture): readonly Kept[] {
  try {
    return [{ ...record, lecture: parseLecture(record.lecture) }]
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    return []
  }
}

/** In place of what has that id. */
export async function keepLecture(id: string, lecture: Lecture): Promise<void> {
  const record = { id, savedAt: Date.now(), lecture }
  useLectures.setState(({ kept, unwritten }) => ({
    kept: [record, ...kept.filter((each) => each.id !== id)],
    unwritten: unwritten + 1,
  }))
  await attempt(() => shelf.put('lectures', record))
  useLectures.setState(({ unwritten }) => ({ unwritten: unwritten - 1 }))
}

export async function dropLecture(id: string): Promise<void> {
  useLectures.setState(({ kept }) => ({ kept: kept.filter((each) => each.id !== id) }))
  await attempt(() => shelf.change('lectures', id, () => undefined))
}
