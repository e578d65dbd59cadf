import { useUi } from '../../ui/state/ui-store.ts'
import { strings } from './strings.ts'

/** What a browser's refusal to keep something means to people. Whatever else went wrong is a mistake of the program, and thrown. */
export function describeStorageError(error: unknown): string {
  if (!(error instanceof DOMException)) throw error
  if (error.name === 'QuotaExceededError') return strings.full()
  if (error.name === 'VersionError') return strings.newer()
  if (error.name === 'NetworkError') return strings.notYet()
  return strings.forbidden()
}

const told = new Set<string>()

/** The browser has refused to keep something: what is put aside may be lost. */
export const hasRefused = (): boolean => told.size > 0

/** Says it over the page; while nobody asked for anything, once. */
export function tellTrouble(error: unknown, isAsked: boolean): void {
  const text = describeStorageError(error)
  if (told.has(text) && !isAsked) return
  told.add(text)
  useUi.getState().setNotice({ text, actions: [] })
}
