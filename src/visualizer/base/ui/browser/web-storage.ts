/** Wraps one storage key. Never throws: without storage, reads return `null`. A user's work needs `workStorageItem`. */
export const webStorageItem = (storage: 'sessionStorage' | 'localStorage', key: string) => ({
  read(): string | null {
    try {
      return globalThis[storage].getItem(key)
    } catch {
      return null
    }
  },
  /** Stores `text`, or removes the key if `text` is `undefined`. Returns the error if the storage is full or blocked. */
  write(text: string | undefined): DOMException | undefined {
    try {
      if (text === undefined) globalThis[storage].removeItem(key)
      else globalThis[storage].setItem(key, text)
      return undefined
    } catch (error) {
      return error instanceof DOMException ? error : new DOMException()
    }
  },
})

export function tryParseJson(text: string | null): unknown {
  try {
    return text === null ? undefined : JSON.parse(text)
  } catch {
    return undefined
  }
}
