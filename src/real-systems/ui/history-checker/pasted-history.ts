import { create } from 'zustand'
import { closeHistoryChecker, openHistoryFiles } from './store.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'
import { webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'

const KEY = 'faultline.pasted-history'
const storedText = workStorageItem('sessionStorage', KEY, 'text')

interface PastedHistoryState {
  readonly text: string
  readonly error: string | null
}

/** The text box of the checker page. Its text survives navigation and reloads in the same tab. */
export const usePastedHistory = create<PastedHistoryState>()(() => ({ text: storedText.read() ?? '', error: null }))

export function setPastedHistory(text: string): void {
  usePastedHistory.setState({ text, error: null })
  // If the text exceeds the storage quota, a reload must not restore an older text.
  if (storedText.write(text || undefined)) webStorageItem('sessionStorage', KEY).write(undefined)
}

export function checkPastedHistory(text: string): void {
  setPastedHistory(text)
  const onError = (error: string) => {
    // The previous verdict would seem to be about this text.
    closeHistoryChecker()
    usePastedHistory.setState({ error })
  }
  if (text.trim() === '') onError('There is no history to check. Paste one, or choose an example.')
  else void openHistoryFiles([new File([text], 'Pasted history')], { isPasted: true, onError })
}
