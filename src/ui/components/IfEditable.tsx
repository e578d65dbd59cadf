import type { ReactNode } from 'react'
import { useIsRecordingShown } from '#ui/state/usePlayer.ts'

/** Renders controls that change the shown run or derive another from it, unless that run is a recording. */
export const IfEditable = ({ children }: { children: ReactNode }) => (useIsRecordingShown() ? null : children)
