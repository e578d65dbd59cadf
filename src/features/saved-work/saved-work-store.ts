import { create } from 'zustand'
import type { NamedSaveRef } from '../../ui/state/workspace.ts'
import type { NamedRecord, AutosaveRecord } from './records.ts'

interface SavedWorkState {
  /** The name and record under which the open workspace was last saved. */
  readonly currentSave: NamedSaveRef | null
  readonly named: readonly NamedRecord[]
  /** Autosaves from tabs that have been closed. */
  readonly orphaned: readonly AutosaveRecord[]
  readonly unreadable: readonly unknown[]
}

export const useSavedWork = create<SavedWorkState>()(() => ({
  currentSave: null,
  named: [],
  orphaned: [],
  unreadable: [],
}))
