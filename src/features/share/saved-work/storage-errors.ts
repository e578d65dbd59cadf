import { useUiStore } from '../../../ui/state/ui-store.ts'

/** Returns the user-facing message for a storage error. Rethrows anything but a `DOMException`. */
export function describeStorageError(error: unknown): string {
  if (!(error instanceof DOMException)) throw error
  if (error.name === 'QuotaExceededError')
    return 'Browser storage is full, so your work will be lost when you close the page. Save it as a file, or delete lectures that you no longer need.'
  if (error.name === 'VersionError')
    return 'This browser contains work saved by a newer version of Faultline, so this version cannot open or save work in the browser. Reload the page to update. Until then, save your work as a file.'
  if (error.name === 'NetworkError')
    return 'Autosave failed to load, so your work will be lost if you close the page. Faultline will try again after each change you make.'
  return 'Browser storage is blocked by private browsing or your settings, so your work will be lost when you close the page. Save it as a file, or copy its link.'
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
