import { openDB, type IDBPDatabase } from 'idb'

/** IndexedDB storage for autosaves and lectures. */

type StoreName = 'autosaves' | 'lectures'

/** The database of saved work. Every method rejects with a `DOMException` if storage is unavailable. */
export interface WorkspaceDb {
  /** Returns the records without validating them. Even a corrupt one has an `id`, because that is the store's key. */
  getAll(storeName: StoreName): Promise<readonly { readonly id: string }[]>
  /** Adds a record, or replaces the one with the same `id`. */
  put(storeName: StoreName, record: object): Promise<void>
  delete(storeName: StoreName, id: string): Promise<void>
}

const VERSION = 3
const storeNames: readonly StoreName[] = ['autosaves', 'lectures']

let dbPromise: Promise<IDBPDatabase> | undefined

function getDb(): Promise<IDBPDatabase> {
  dbPromise ??= open().catch((error: unknown) => {
    dbPromise = undefined
    throw error
  })
  return dbPromise
}

async function open(): Promise<IDBPDatabase> {
  // Some browsers remove `indexedDB` when storage is disabled.
  if (!('indexedDB' in globalThis)) throw new DOMException('Browser storage is not available.', 'SecurityError')
  const reset = () => (dbPromise = undefined)
  return openDB('faultline', VERSION, {
    upgrade: (db) => {
      for (const storeName of storeNames) {
        if (!db.objectStoreNames.contains(storeName)) db.createObjectStore(storeName, { keyPath: 'id' })
      }
    },
    // Close the connection so that a newer version in another tab can upgrade the database.
    blocking: (_current, _newer, event) => {
      ;(event.target as IDBDatabase).close()
      reset()
    },
    terminated: reset,
  })
}

export const workspaceDb: WorkspaceDb = {
  getAll: async (storeName) => (await getDb()).getAll(storeName),

  put: async (storeName, record) => {
    const transaction = (await getDb()).transaction(storeName, 'readwrite')
    const request = transaction.store.put(record)
    // Commit explicitly: auto-commit waits for the page, which may have been unloaded by then.
    transaction.commit()
    await Promise.all([request, transaction.done])
  },

  delete: async (storeName, id) => (await getDb()).delete(storeName, id),
}
