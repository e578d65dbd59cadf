import { create } from 'zustand'
import { tryParseJson } from '#visualizer/base/ui/browser/web-storage.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'

/** A draft is scenario JSON that the user has typed but not run. It may be invalid. */
const storage = workStorageItem('localStorage', 'faultline.draft', 'text')
const MAX_DRAFTS = 16

/** Returns the stored drafts, newest first. */
export function loadScenarioDrafts(): readonly string[] {
  const stored = tryParseJson(storage.read())
  return Array.isArray(stored) ? stored.filter((text) => typeof text === 'string') : []
}

/** `opened` is the text with which the JSON editor starts. If it is unset, the editor shows the current run. */
export const useScenarioDrafts = create<{ readonly drafts: readonly string[]; readonly opened?: string | undefined }>()(
  () => ({ drafts: loadScenarioDrafts() }),
)

/** Replaces the draft `previous` with `next`. Either may be `undefined`, to add or to delete a draft. */
export function replaceScenarioDraft(previous: string | undefined, next?: string): void {
  // Another tab may have stored drafts.
  const others = loadScenarioDrafts().filter((text) => text !== previous && text !== next)
  const drafts = (next === undefined ? others : [next, ...others]).slice(0, MAX_DRAFTS)
  storage.write(drafts.length === 0 ? undefined : JSON.stringify(drafts))
  useScenarioDrafts.setState({ drafts })
}

export function openJsonEditor(text?: string): void {
  useScenarioDrafts.setState({ opened: text })
  useUiStore.getState().openDrawer('json')
}
