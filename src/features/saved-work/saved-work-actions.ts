import { isRecord } from '../../core/engine/scenario-errors.ts'
import { getWorkspaceTitle } from '../../ui/state/workspace-title-and-demo-copy.ts'
import { downloadText, toSafeFileName } from '../../ui/browser/download.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { serializeWorkspaceAsync, serializeWorkspace } from './serialize.ts'
import {
  parseNamedSaveRecords,
  parseAutosaveRecords,
  findUnreadableSavedWork,
  type NamedSaveRecord,
  type AutosaveRecord,
  generateSavedRecordId,
} from './record-schemas.ts'
import { getOrphanedAutosaves, getLockedAutosaveSlots } from './autosave-slots.ts'
import { useSavedWork } from './saved-work-store.ts'
import { reportStorageError } from './storage-errors.ts'
import { markWorkspaceSaved } from './unsaved-changes.ts'
import { workspaceDb, type WorkspaceDb } from './database.ts'
import { runOrRetryAsLongTask } from '../../ui/state/time-slicing.ts'

/** User actions on saved work. If storage fails, the error is shown and nothing changes. */

const { getState, setState } = useSavedWork
const toast = (text: string, undo?: () => void) => useUiStore.getState().showToast({ text, ...(undo && { undo }) })

async function tryStorage(operation: () => Promise<void>): Promise<void> {
  try {
    await operation()
  } catch (error) {
    reportStorageError(error, true)
  }
}

async function reload(): Promise<void> {
  const [works, slots, active] = await Promise.all([
    workspaceDb.getAll('works'),
    workspaceDb.getAll('slots'),
    getLockedAutosaveSlots(),
  ])
  const named = parseNamedSaveRecords(works)
  setState({
    named,
    orphaned: getOrphanedAutosaves(parseAutosaveRecords(slots), active),
    unreadable: findUnreadableSavedWork(works, named),
  })
}

/** Reloads the saved records, which other tabs may have changed. */
export const refreshSavedWork = (): Promise<void> => tryStorage(reload)

/** Saves a workspace under `name`. Overwrites its previous save if the name is unchanged. */
export const saveWorkspace = (workspace: Workspace, name: string): Promise<void> =>
  tryStorage(async () => {
    const { runs } = workspace.player.getState()
    const { currentSave } = getState()
    const previous = currentSave?.name === name ? currentSave : undefined
    const title = getWorkspaceTitle(workspace)
    const record = await writeNamedSave(
      workspaceDb,
      { name, title, runs: runs.length, savedAt: Date.now(), work: await serializeWorkspaceAsync(workspace) },
      previous,
    )
    markWorkspaceSaved(workspace, runs)
    setState({ currentSave: { id: record.id, name: record.name, savedAt: record.savedAt } })
    const isCopy = previous !== undefined && record.id !== previous.id
    toast(
      isCopy
        ? `Another tab saved “${name}” in the meantime, so this version was saved as “${record.name}”. Both are kept.`
        : `Saved as “${record.name}”.`,
    )
    // Ask the browser not to evict the database, now that it holds user data.
    void navigator.storage?.persist?.()
    await reload()
  })

export const renameNamedSave = ({ id }: NamedSaveRecord, name: string): Promise<void> =>
  tryStorage(async () => {
    await workspaceDb.update('works', id, (record) => {
      const [current] = parseNamedSaveRecords([record])
      return current ? { ...current, name } : record
    })
    const { currentSave } = getState()
    if (currentSave?.id === id) setState({ currentSave: { ...currentSave, name } })
    await reload()
  })

export const deleteNamedSave = (named: NamedSaveRecord, workspace: Workspace): Promise<void> =>
  tryStorage(async () => {
    const { id, name } = named
    await workspaceDb.update('works', id, () => undefined)
    if (getState().currentSave?.id === id) {
      setState({ currentSave: null })
      markWorkspaceSaved(workspace, [])
    }
    await reload()
    toast(`Deleted “${name}”.`, () => void tryStorage(() => workspaceDb.put('works', named).then(reload)))
  })

export const deleteAutosave = (slot: AutosaveRecord): Promise<void> =>
  tryStorage(async () => {
    await workspaceDb.update('slots', slot.id, () => undefined)
    await reload()
    const name = slot.title
    toast(`Deleted “${name}”.`, () => void tryStorage(() => workspaceDb.put('slots', slot).then(reload)))
  })

/** Downloads `work` as a JSON file without validating it, so that unreadable data can be exported too. */
function exportAs(name: string, work: unknown): void {
  const file = isRecord(work) ? { faultline: work['faultline'], name, ...work } : work
  downloadText(toSafeFileName(name), JSON.stringify(file, null, 2), 'application/json')
}

export const downloadNamedSave = ({ name, work }: NamedSaveRecord): void => exportAs(name, work)

export const downloadWorkspace = (workspace: Workspace): void =>
  runOrRetryAsLongTask(() =>
    exportAs(getState().currentSave?.name ?? getWorkspaceTitle(workspace), serializeWorkspace(workspace)),
  )

/**
 * Saves a record, overwriting `previous`. If another tab has changed `previous` since this tab read it, creates a new
 * record instead, so that neither is lost. A new record's name is numbered if it is taken.
 */
export async function writeNamedSave(
  db: WorkspaceDb,
  record: Omit<NamedSaveRecord, 'id'>,
  previous: Pick<NamedSaveRecord, 'id' | 'savedAt'> | undefined,
): Promise<NamedSaveRecord> {
  if (previous) {
    const named = { ...record, id: previous.id }
    let isUnchanged = false
    await db.update('works', previous.id, (current) => {
      isUnchanged = parseNamedSaveRecords([current])[0]?.savedAt === previous.savedAt
      return isUnchanged ? named : current
    })
    if (isUnchanged) return named
  }
  const names = parseNamedSaveRecords(await db.getAll('works')).map(({ name }) => name)
  const named = { ...record, id: generateSavedRecordId(), name: makeUniqueName(record.name, names) }
  await db.put('works', named)
  return named
}

export function makeUniqueName(name: string, taken: readonly string[]): string {
  if (!taken.includes(name)) return name
  for (let number = 2; ; number++) {
    const numbered = `${name} (${number})`
    if (!taken.includes(numbered)) return numbered
  }
}
