import { create } from 'zustand'
import type { NamedSaveRef } from '../../ui/state/workspace.ts'
import type { Named, Slot } from './records.ts'

interface SavedState {
  /** What the open work was saved as last. */
  readonly present: NamedSaveRef | null
  readonly named: readonly Named[]
  /** Of tabs that are gone. */
  readonly left: readonly Slot[]
  /** Records that mean nothing to this program. */
  readonly unreadable: readonly unknown[]
}

/** What the page knows of the work that this browser keeps. */
export const useSaved = create<SavedState>()(() => ({ present: null, named: [], left: [], unreadable: [] }))
