import { letterShortcutsOffFlag } from '#visualizer/base/ui/browser/letter-shortcuts-flag.ts'

/** Makes `/` open the search. */
export function setUpEssayPage(): void {
  addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
    const isShortcut = key === '/' && !ctrlKey && !metaKey && letterShortcutsOffFlag.read() === null
    if (isShortcut && !document.activeElement?.matches('input, textarea, select'))
      document.querySelector<HTMLElement>('.site-search')?.click()
  })
}
