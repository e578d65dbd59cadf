import { useEffect } from 'react'
import type { SearchResultItem } from '#course/ui/search/ResultRow.tsx'
import { SearchPage } from '#course/ui/search/SearchPage.tsx'
import { openLectureInEditor } from '#teach/ui/lecture/editor/store.ts'
import { refreshLectures, useLectureStore } from '#teach/ui/lecture/lecture-store.ts'
import { sortProgramsByRecency, useStoredPrograms } from '#challenges/ui/editor/programs/storage.ts'

/** Searches the site and the user's work. */
export const SiteSearch = ({ isNotFound = false }: { isNotFound?: boolean }) => (
  <SearchPage isNotFound={isNotFound} userWork={useSavedWorkSearchResults()} />
)

/** Returns the lectures and programs in this browser, except attempts at challenges. */
function useSavedWorkSearchResults(): readonly SearchResultItem[] {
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
