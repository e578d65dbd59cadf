/** The student's position, and the finished steps that no other store records. Static pages use it without React. */
import { tryParseJson, webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'

export interface StoredPath {
  /** The path of the required step that the student opened last. */
  readonly position: string | undefined
  /** Whether version 1.0 stored the position. Its steps had another order. */
  readonly hasFormerOrder: boolean
  /** The paths of the finished essays, notes, sandboxes and practice sets. */
  readonly done: readonly string[]
}

/** Ends the stored list, unless its position is from version 1.0. That version ignores the number. */
const ORDER_VERSION = 2

const storage = webStorageItem('localStorage', 'faultline.path')
const changes = new EventTarget()

/** The text that the browser refused to store. It lasts until the page closes. */
let unsavedText: string | undefined

export const readPathText = (): string | null => unsavedText ?? storage.read()

export function parseStoredPath(text: string | null): StoredPath {
  const json = tryParseJson(text)
  const [position, ...done] = Array.isArray(json) ? (json as unknown[]) : []
  return {
    position: typeof position === 'string' ? position : undefined,
    hasFormerOrder: done.at(-1) !== ORDER_VERSION,
    done: done.filter((path) => typeof path === 'string'),
  }
}

/** Reads before every write, because other tabs write too. */
export const readStoredPath = (): StoredPath => parseStoredPath(readPathText())

function write({ position, hasFormerOrder, done }: StoredPath): void {
  const text = JSON.stringify([position, ...new Set(done), ...(hasFormerOrder ? [] : [ORDER_VERSION])])
  unsavedText = storage.write(text) ? text : undefined
  changes.dispatchEvent(new Event('change'))
}

export const savePosition = (position: string): void => write({ ...readStoredPath(), position, hasFormerOrder: false })

/** Ticks the step whose page is at `path`. */
export function recordStepDone(path: string): void {
  const stored = readStoredPath()
  write({ ...stored, done: [...stored.done, path] })
}

export const resetStoredPath = (): void => write({ position: undefined, hasFormerOrder: false, done: [] })

/** Also reports the changes of other tabs, and of pages that were open before Back. Returns an unsubscribe function. */
export function subscribeToPath(onChange: () => void): () => void {
  const controller = new AbortController()
  const { signal } = controller
  changes.addEventListener('change', onChange, { signal })
  addEventListener('storage', onChange, { signal })
  addEventListener('pageshow', onChange, { signal })
  return () => controller.abort()
}
