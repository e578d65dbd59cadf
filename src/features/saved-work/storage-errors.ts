import { useUiStore } from '../../ui/state/ui-store.ts'
import { strings } from './strings.ts'

/** Returns the user-facing message for a storage error. Rethrows anything but a `DOMException`. */
export function describeStorageError(error: unknown): string {
  if (!(error instanceof DOMException)) throw error
  if (error.name === 'QuotaExceededError') return strings.storageFull()
  if (error.name === 'VersionError') return strings.newerDatabase()
  if (error.name === 'NetworkError') return strings.storageNotLoaded()
  return strings.storageDenied()
}

const reported = new Set<string>()

export const hasStorageFailed = (): boolean => reported.size > 0

/** Shows a storage error as a notification. Errors from background saves are shown only once each. */
export function reportStorageError(error: unknown, isUserAction: boolean): void {
  const text = describeStorageError(error)
  if (reported.has(text) && !isUserAction) return
  reported.add(text)
  useUiStore.getState().setNotice({ text, actions: [] })
}
