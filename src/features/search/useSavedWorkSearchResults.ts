import { useEffect } from 'react'
import { useWorkspaceOpener } from '../../ui/state/usePlayer.ts'
import { openLectureInEditor } from '../lecture/editor/editor-store.ts'
import { refreshLectures, useLectureStore } from '../lecture/lecture-store.ts'
import { openNamedSave } from '../saved-work/restore-workspace.ts'
import { refreshSavedWork } from '../saved-work/saved-work-actions.ts'
import { useSavedWork } from '../saved-work/saved-work-store.ts'
import { sortProgramsByRecency, useStoredPrograms } from '../challenge-editor/program-storage.ts'
import type { SearchResultItem } from './SearchResultRow.tsx'

/** Returns the saved runs, lectures and programs in this browser, except attempts at challenges. */
export function useSavedWorkSearchResults(): readonly SearchResultItem[] {
  const opener = useWorkspaceOpener()
  const saves = useSavedWork((state) => state.named)
  const lectures = useLectureStore((state) => state.lectures)
  const programs = useStoredPrograms((state) => state.programs)
  useEffect(() => {
    void refreshSavedWork()
    void refreshLectures()
  }, [])
  return [
    ...saves.map((save): SearchResultItem => ({
      id: `save ${save.id}`,
      title: save.name,
      description: 'Saved run',
      icon: 'disk',
      target: () => void opener.workspace(() => openNamedSave(save)),
    })),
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
