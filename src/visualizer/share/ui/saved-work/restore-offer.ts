import { readLastVisitedScenario, useNavigation } from '#visualizer/player/ui/state/navigation.ts'
import { useUiStore, type PageNotice } from '#visualizer/player/ui/state/ui-store.ts'
import { formatTimeAgo } from './relative-time.ts'
import { parseAutosaveRecords, type AutosaveRecord } from './records.ts'
import { getLockedSlots } from './autosave-slots.ts'
import { workspaceDb } from './database.ts'
import type { WorkspaceOpener } from '#visualizer/player/ui/state/workspace.ts'

let offered: PageNotice | undefined

/** Shows a notice whose button, `label`, reopens an autosave. */
export function offerAutosave(opener: WorkspaceOpener, text: string, label: string, slot: AutosaveRecord): void {
  const load = async () => (await import('./deserializer.ts')).openAutosave(slot)
  offered = { text, actions: [{ label, onClick: () => void opener.workspace(load) }] }
  queueNotice(offered)
}

export function dismissAutosaveOffer(): void {
  const { notice, setNotice } = useUiStore.getState()
  if (notice === offered) setNotice(null)
}

/** Offers the unsaved work that a closed tab left, once. */
export async function offerEarlierWork(opener: WorkspaceOpener): Promise<void> {
  const { path } = useNavigation.getState()
  // The course page has its own offer to continue.
  const hasOwnOffer = path.startsWith('/course/') && readLastVisitedScenario() !== undefined
  // Nothing in a series of questions would dismiss the offer, so it waits for another page.
  if (hasOwnOffer || path.startsWith('/practice/') || useUiStore.getState().isPresenting) return

  const slot = await findOrphanedAutosave()
  if (!slot) return
  await workspaceDb.put('autosaves', { ...slot, isOffered: true }).catch(ignoreError)

  const ago = formatTimeAgo(slot.savedAt, Date.now())
  offerAutosave(opener, `You were working on “${slot.title}” ${ago}.`, 'Reopen', slot)
}

function queueNotice(notice: PageNotice): void {
  if (!useUiStore.getState().notice) return useUiStore.getState().setNotice(notice)
  const unsubscribe = useUiStore.subscribe(({ notice: other }) => {
    if (other) return
    unsubscribe()
    // Let the dismissed notice's action run first, because it may show another notice.
    setTimeout(() => queueNotice(notice))
  })
}

/** Returns the latest autosave that a closed tab left with unsaved changes, and that is still to be offered. */
async function findOrphanedAutosave(): Promise<AutosaveRecord | undefined> {
  const [slots, active] = await Promise.all([workspaceDb.getAll('autosaves').catch(ignoreError), getLockedSlots()])
  return parseAutosaveRecords(slots).find(({ id, isUnsaved, isOffered }) => isUnsaved && !isOffered && !active.has(id))
}

/** Treats a storage error as an empty result. Errors matter only once there is something to save. */
const ignoreError = () => []
