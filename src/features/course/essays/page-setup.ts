import { lastEssayStorage } from '../../../ui/browser/last-essay.ts'
import { letterShortcutsOffFlag } from '../../../ui/browser/letter-shortcuts-flag.ts'

/** Remembers the chapter for the course's "Continue" row, and makes `/` open the search. */
export function setUpEssayPage(chapter: number | undefined): void {
  if (chapter) lastEssayStorage.write(String(chapter))
  addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
    const isShortcut = key === '/' && !ctrlKey && !metaKey && letterShortcutsOffFlag.read() === null
    if (isShortcut && !document.activeElement?.matches('input, textarea, select'))
      document.querySelector<HTMLElement>('.site-search')?.click()
  })
}
