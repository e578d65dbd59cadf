import { create } from 'zustand'
import type { Lecture } from '../../runtime/lecture/lecture.ts'
import { useUi, type DrawerId } from '../../ui/state/ui-store.ts'

/** The lecture that the QR code links to, or `null` for the current moment of the run. */
export const useQrSubject = create<{ readonly lecture: Lecture | null }>()(() => ({ lecture: null }))

export function openQrDialog(lecture: Lecture | null): void {
  useQrSubject.setState({ lecture })
  useUi.getState().openDrawer('qr')
}

export function closeQrDialog(next: DrawerId | null): void {
  useQrSubject.setState({ lecture: null })
  useUi.getState().openDrawer(next)
}
