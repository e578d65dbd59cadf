import { create } from 'zustand'
import type { Lecture } from '../../runtime/lecture/lecture.ts'
import { useUi, type DrawerId } from '../../ui/state/ui-store.ts'

/** What the code is of, while it is shown: a lecture, or the present moment of the run. */
export const useCoded = create<{ readonly lecture: Lecture | null }>()(() => ({ lecture: null }))

/** Of a lecture, or of the present moment. */
export function showCode(lecture: Lecture | null): void {
  useCoded.setState({ lecture })
  useUi.getState().openDrawer('qr')
}

export function leaveCode(next: DrawerId | null): void {
  useCoded.setState({ lecture: null })
  useUi.getState().openDrawer(next)
}
