/** Wraps one `localStorage` or `sessionStorage` key. Never throws: without storage, reads return `null`. */
export const webStorageItem = (storage: 'sessionStorage' | 'localStorage', key: string) => ({
  read(): string | null {
    try {
      return globalThis[storage].getItem(key)
    } catch {
      return null
    }
  },
  /** Stores `text`, or removes the key if `text` is `undefined`. */
  write(text: string | undefined): void {
    try {
      if (text === undefined) globalThis[storage].removeItem(key)
      else globalThis[storage].setItem(key, text)
    } catch {
      // Storage can fail in private windows or when the quota is exceeded.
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
