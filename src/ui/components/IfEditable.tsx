import type { ReactNode } from 'react'
import { useIsRecording } from '../state/usePlayer.ts'

/** Renders controls that change the shown run or derive another from it, unless that run is a recording. */
export const IfEditable = ({ children }: { children: ReactNode }) => (useIsRecording() ? null : children)
