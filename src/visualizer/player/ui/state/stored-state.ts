import { create } from 'zustand'
import { isRecord } from '#engine/simulator/scenario/errors.ts'
import { tryParseJson, type webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'

/** Creates a store that survives a reload. Unlike zustand's `persist`, it does not throw if the storage is full. */
export function createStoredState<State extends object>(item: ReturnType<typeof webStorageItem>, initial: State) {
  const stored = tryParseJson(item.read())
  const useStore = create<State>()(() => ({
    ...initial,
    ...(isRecord(stored) && isRecord(stored['state']) && stored['state']),
  }))
  useStore.subscribe((state) => void item.write(JSON.stringify({ state })))
  return useStore
}
