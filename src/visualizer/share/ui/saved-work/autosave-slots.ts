import { generateId, parseAutosaveRecords } from './records.ts'
import type { WorkspaceDb } from './database.ts'

/** The number of autosaves to keep, not counting those in use. A tab that shows another document may return to one. */
export const MAX_AUTOSAVES = 20

/** Deletes the oldest autosaves. `active` has the ids that open tabs use. */
export async function pruneAutosaves(db: WorkspaceDb, active: ReadonlySet<string>): Promise<void> {
  const closed = parseAutosaveRecords(await db.getAll('autosaves')).filter(({ id }) => !active.has(id))
  for (const { id } of closed.slice(MAX_AUTOSAVES)) await db.delete('autosaves', id)
}

/** The name prefix of the Web Lock that a tab holds on its autosave, to tell other tabs that it is in use. */
const LOCK_PREFIX = 'faultline '

/** How long to wait for an autosave's lock. After a reload, the previous page may still hold it briefly. */
const LOCK_TIMEOUT_MS = 1000

/** The ids of the autosaves that this tab writes to. Without Web Locks, no others are known to be in use. */
const ownSlots = new Set<string>()

/** Locks and returns the id for this tab's autosave: `preferred`, or a new id if another tab may be using it. */
export async function claimAutosaveSlot(preferred: string | undefined, signal: AbortSignal): Promise<string> {
  if (preferred !== undefined && (await lockSlot(preferred, signal))) return preferred
  const fresh = generateId()
  await lockSlot(fresh, signal)
  return fresh
}

/** Locks the autosave with id `slot` until `signal` aborts. Resolves to false if the lock is unavailable. */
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

export async function getLockedSlots(): Promise<ReadonlySet<string>> {
  const { held = [] } = 'locks' in navigator ? await navigator.locks.query().catch(emptySnapshot) : emptySnapshot()
  return new Set([...ownSlots, ...held.map(({ name = '' }) => name.slice(LOCK_PREFIX.length))])
}
