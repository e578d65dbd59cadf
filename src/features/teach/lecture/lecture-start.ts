import type { Lecture } from '#runtime/lecture/schema.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { WorkspaceOpener } from '#ui/state/workspace.ts'

/** Starts presenting a lecture, switching this page to presentation mode. */
export const startLecture = (lecture: Lecture, opener: WorkspaceOpener, onStart: () => void): Promise<void> =>
  opener.workspace(async () => {
    const { openLectureAtSlide } = await import('./part-workspace.ts')
    const workspace = await openLectureAtSlide(lecture, 0)
    onStart()
    useUiStore.setState({ drawer: null, isPresenting: true, isInspectorOpen: false, toast: null })
    return workspace
  })
