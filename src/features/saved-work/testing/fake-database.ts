import type { WorkspaceDb, IndexedDbStoreName } from '../database.ts'

/** Creates an in-memory `WorkspaceDb`. `failWrites(name)` makes all later writes throw that `DOMException`. */
export function createFakeWorkspaceDb(records: Partial<Record<IndexedDbStoreName, readonly object[]>> = {}) {
  const stores = {
    works: new Map<string, object>(),
    slots: new Map<string, object>(),
    lectures: new Map<string, object>(),
  }
  for (const storeName of ['works', 'slots', 'lectures'] as const) {
    for (const record of records[storeName] ?? []) stores[storeName].set((record as { id: string }).id, record)
  }
  let failure: DOMException | undefined
  const write = async (apply: () => void) => {
    if (failure) throw failure
    apply()
  }
  const db: WorkspaceDb = {
    getAll: async (storeName) => structuredClone([...stores[storeName].values()]),
    put: (storeName, record) => write(() => stores[storeName].set(record.id, structuredClone(record))),
    update: (storeName, id, updater) =>
      write(() => {
        const next = updater(structuredClone(stores[storeName].get(id)))
        if (next === undefined) stores[storeName].delete(id)
        else stores[storeName].set(id, next as object)
      }),
  }
  return { ...db, failWrites: (name: string) => (failure = new DOMException('', name)) }
}
