import { type AutosaveRecord, generateRecordId } from './record-schemas.ts'
import type { WorkspaceDb } from './database.ts'

/** The number of autosaves to retain, not counting those of open tabs. */
export const MAX_AUTOSAVES = 20

/** Returns the autosaves of closed tabs that have unsaved changes. `active` holds the open tabs' slot ids. */
export const getOrphanedAutosaves = (
  slots: readonly AutosaveRecord[],
  active: ReadonlySet<string>,
): readonly AutosaveRecord[] => slots.filter(({ id, isUnsaved }) => isUnsaved && !active.has(id))

/** Deletes the oldest autosaves of closed tabs, limiting saved and unsaved ones separately. */
export async function pruneAutosaves(
  db: WorkspaceDb,
  slots: readonly AutosaveRecord[],
  active: ReadonlySet<string>,
): Promise<void> {
  const closed = slots.filter(({ id }) => !active.has(id))
  const unsaved = getOrphanedAutosaves(closed, active)
  for (const { id } of [
    ...closed.filter(({ isUnsaved }) => !isUnsaved).slice(MAX_AUTOSAVES),
    ...unsaved.slice(MAX_AUTOSAVES),
  ]) {
    await db.update('slots', id, () => undefined)
  }
}

/** Each open workspace holds a Web Lock named after its slot, so that other tabs know the slot is in use. */

const LOCK_PREFIX = 'faultline '

/** After a reload, the previous page may hold its lock for a short time. */
const LOCK_TIMEOUT_MS = 1000

/** The autosave slots that this tab holds. Without Web Locks, these are the only slots known to be in use. */
const ownSlots = new Set<string>()

/** Locks and returns `preferred`, or a new slot if another tab may be using that one. */
export async function claimAutosaveSlot(preferred: string | undefined, signal: AbortSignal): Promise<string> {
  if (preferred !== undefined && (await lockSlot(preferred, signal))) return preferred
  const fresh = generateRecordId()
  await lockSlot(fresh, signal)
  return fresh
}

/** Holds the slot's lock until `signal` aborts. Resolves to false if the lock is unavailable. */
function lockSlot(slot: string, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve) => {
    ownSlots.add(slot)
    signal.addEventListener('abort', () => ownSlots.delete(slot))
    if (!('locks' in navigator)) return resolve(false)
    navigator.locks
      .request(LOCK_PREFIX + slot, { signal: AbortSignal.timeout(LOCK_TIMEOUT_MS) }, () => {
        resolve(true)
        return new Promise<void>((release) => {
          if (signal.aborted) release()
          signal.addEventListener('abort', () => release())
        })
      })
      .catch(() => resolve(false))
  })
}

const emptySnapshot = (): LockManagerSnapshot => ({})

export async function getLockedAutosaveSlots(): Promise<ReadonlySet<string>> {
  const { held = [] } = 'locks' in navigator ? await navigator.locks.query().catch(emptySnapshot) : emptySnapshot()
  return new Set([...ownSlots, ...held.map(({ name = '' }) => name.slice(LOCK_PREFIX.length))])
}
