import { useEffect } from 'react'
import { openLectureInEditor } from '../lecture/editor/editor-store.ts'
import { refreshLectures, useLectureStore } from '../lecture/lecture-store.ts'
import { sortProgramsByRecency, useStoredPrograms } from '../challenge-editor/program-storage.ts'
import type { SearchResultItem } from './SearchResultRow.tsx'

/** Returns the lectures and programs in this browser, except attempts at challenges. */
export function useSavedWorkSearchResults(): readonly SearchResultItem[] {
  const lectures = useLectureStore((state) => state.lectures)
  const programs = useStoredPrograms((state) => state.programs)
  useEffect(() => void refreshLectures(), [])
  return [
    ...lectures.map(({ id, lecture }): SearchResultItem => ({
      id: `lecture ${id}`,
      title: lecture.title,
      description: 'Lecture',
      icon: 'screen',
      target: () => openLectureInEditor(lecture, id),
    })),
    ...sortProgramsByRecency(programs)
      .filter(({ scenario }) => scenario !== undefined)
      .map(({ key, title }): SearchResultItem => ({
        id: `program ${key}`,
        title,
        description: 'Program',
        icon: 'code',
        target: `/simulator/?workshop=${encodeURIComponent(key)}`,
      })),
  ]
}
