import { create } from 'zustand'
import type { ShivizLog } from '../../core/history-formats/read-shiviz.ts'

/** A log of somebody's own that is looked at. */
export interface OpenTrace {
  readonly name: string
  readonly log: ShivizLog
  /** Somebody else's words: it came by a link. */
  readonly isSent?: boolean
  /** The names of several files that are one log. */
  readonly files?: readonly string[]
  /** The names of files that were dropped with it but have no vector clocks. */
  readonly skipped?: readonly string[]
}

export const useTrace = create<{ readonly open: OpenTrace | null }>()(() => ({ open: null }))

export const closeTrace = (): void => useTrace.setState({ open: null })

/** Whether a link is to a trace, not whether it is whole. */
export const isTraceLink = (text: string): boolean => /(?:#|%23)B[^#]*$/.test(text)
