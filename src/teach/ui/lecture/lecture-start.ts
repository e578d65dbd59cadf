import type { Lecture } from '#runtime/lecture/schema.ts'
import { presentSlides } from '#ui/state/actions/page-mode.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { WorkspaceOpener } from '#ui/state/workspace.ts'

/** Starts presenting a lecture, switching this page to presentation mode. */
export function startLecture(lecture: Lecture, opener: WorkspaceOpener, onStart: () => void): Promise<void> {
  const load = async () => (await import('./part-workspace.ts')).openLectureAtSlide(lecture, 0)
  const onShow = () => {
    onStart()
    useUiStore.getState().openDrawer(null)
    presentSlides()
  }
  return opener.workspace(load, { onShow })
}
