import { create } from 'zustand'
import { isRecord } from '../../core/engine/errors.ts'
import { tryParseJson, webStorageItem } from '../../ui/browser/web-storage.ts'

/** The programs that somebody has written. Each is kept in this browser under a key of its own, so that no tab overwrites another's. */

export interface StoredProgram {
  /** That of a rung, for one's own program on it. */
  readonly key: string
  readonly title: string
  /** As it was typed last. */
  readonly text: string
  /** The last text that could be played. */
  readonly played: string
  /** The last text that held in all runs of its rung. */
  readonly solution?: string | undefined
  /** Where it is played, unless its key says so. Whoever opens it reads it first. */
  readonly scenario?: unknown
  /** It began as somebody else's, and so did the words of its scenario. */
  readonly hasSentWords?: boolean
  /** In ms since 1970. */
  readonly savedAt: number
}

interface Sheets {
  readonly all: ReadonlyMap<string, StoredProgram>
  /** The browser did not take the last one: it lasts as long as the page. */
  readonly isRefused: boolean
}

const PREFIX = 'faultline.program.'
const placeOf = (key: string) => webStorageItem('localStorage', `${PREFIX}${key}`)

function read(key: string): StoredProgram | undefined {
  const kept = tryParseJson(placeOf(key).read())
  if (!isRecord(kept)) return undefined
  const { title, text, played, solution, scenario, hasSentWords, savedAt } = kept
  if (typeof text !== 'string') return undefined
  return {
    key,
    title: String(title),
    text,
    played: typeof played === 'string' ? played : text,
    ...(typeof solution === 'string' && { solution }),
    scenario,
    hasSentWords: hasSentWords === true,
    savedAt: Number(savedAt) || 0,
  }
}

function keptKeys(): readonly string[] {
  try {
    return Object.keys(localStorage).flatMap((key) => (key.startsWith(PREFIX) ? key.slice(PREFIX.length) : []))
  } catch {
    return []
  }
}

export const useSheets = create<Sheets>()(() => ({
  all: new Map(
    keptKeys()
      .flatMap((key) => read(key) ?? [])
      .map((sheet) => [sheet.key, sheet]),
  ),
  isRefused: false,
}))

export const sheetAt = (key: string): StoredProgram | undefined => useSheets.getState().all.get(key)

export const latestFirst = (all: Sheets['all']): readonly StoredProgram[] =>
  [...all.values()].toSorted((a, b) => b.savedAt - a.savedAt)

function remember(key: string, sheet: StoredProgram | undefined): void {
  const all = new Map(useSheets.getState().all)
  if (sheet) all.set(key, sheet)
  else all.delete(key)
  useSheets.setState({ all })
}

/** At once, not after a pause: the page may be gone with the next key. */
export function keep(written: Omit<StoredProgram, 'savedAt'>): void {
  const sheet = { ...written, savedAt: Date.now() }
  const [place, json] = [placeOf(sheet.key), JSON.stringify(sheet)]
  place.write(json)
  remember(sheet.key, sheet)
  useSheets.setState({ isRefused: place.read() !== json })
}

export function discard(key: string): void {
  placeOf(key).write(undefined)
  remember(key, undefined)
}

export const freshKey = (): string => `own-${crypto.getRandomValues(new Uint32Array(1)).join('')}`

// For as long as the page is there: what another tab writes while the workshop is closed here must not be written over later.
globalThis.addEventListener?.('storage', ({ key }) => {
  if (key?.startsWith(PREFIX)) remember(key.slice(PREFIX.length), read(key.slice(PREFIX.length)))
})
