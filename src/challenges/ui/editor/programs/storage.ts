import { create } from 'zustand'
import { isRecord } from '#engine/simulator/scenario/errors.ts'
import { tryParseJson } from '#visualizer/base/ui/browser/web-storage.ts'
import { workStorageItem } from '#visualizer/player/ui/state/work-storage.ts'
import { readBuildId } from '#visualizer/base/ui/browser/meta-tag.ts'

/** A user's program in `localStorage`. Each has its own key, so that tabs do not overwrite each other. */

export interface StoredProgram {
  /** The challenge id for the user's own attempt at a challenge, otherwise a random key. */
  readonly key: string
  readonly title: string
  readonly text: string
  /** The last version of the program that could run. */
  readonly played: string
  /** The last version of the program that passed all runs of its challenge. */
  readonly solution?: string | undefined
  /** The last version of the program that passed those runs but failed in this build's bug search. */
  readonly refuted?: string
  /** The scenario that the program runs in, unless `key` names a built-in challenge. Must be validated before use. */
  readonly scenario?: unknown
  /** True if the program came from another user, so that the text in its scenario is untrusted. */
  readonly shareLinkHasCustomText?: boolean
  /** Unix time in ms. */
  readonly savedAt: number
}

interface ProgramStore {
  readonly programs: ReadonlyMap<string, StoredProgram>
}

const PREFIX = 'faultline.program.'
const getStorageItem = (key: string) => workStorageItem('localStorage', `${PREFIX}${key}`, 'programs')

function readProgram(key: string): StoredProgram | undefined {
  const stored = tryParseJson(getStorageItem(key).read())
  if (!isRecord(stored)) return undefined
  const { title, text, played, solution, refuted, scenario, shareLinkHasCustomText, savedAt } = stored
  if (typeof text !== 'string') return undefined
  return {
    key,
    title: String(title),
    text,
    played: typeof played === 'string' ? played : text,
    ...(typeof solution === 'string' && { solution }),
    ...(typeof refuted === 'string' && stored['build'] === readBuildId() && { refuted }),
    scenario,
    shareLinkHasCustomText: shareLinkHasCustomText === true,
    savedAt: Number(savedAt) || 0,
  }
}

function listStoredKeys(): readonly string[] {
  try {
    return Object.keys(localStorage).flatMap((key) => (key.startsWith(PREFIX) ? key.slice(PREFIX.length) : []))
  } catch {
    return []
  }
}

export const useStoredPrograms = create<ProgramStore>()(() => ({
  programs: new Map(
    listStoredKeys()
      .flatMap((key) => readProgram(key) ?? [])
      .map((program) => [program.key, program]),
  ),
}))

export const getStoredProgram = (key: string): StoredProgram | undefined =>
  useStoredPrograms.getState().programs.get(key)

export const sortProgramsByRecency = (programs: ProgramStore['programs']): readonly StoredProgram[] =>
  [...programs.values()].toSorted((a, b) => b.savedAt - a.savedAt)

function updateStore(key: string, program: StoredProgram | undefined): void {
  const programs = new Map(useStoredPrograms.getState().programs)
  if (program) programs.set(key, program)
  else programs.delete(key)
  useStoredPrograms.setState({ programs })
}

/** Saves a program immediately. Not debounced, because the page may close after any keystroke. */
export function storeProgram(fields: Omit<StoredProgram, 'savedAt'>): void {
  const program = { ...fields, savedAt: Date.now() }
  getStorageItem(program.key).write(JSON.stringify({ ...program, build: readBuildId() }))
  updateStore(program.key, program)
}

export function deleteStoredProgram(key: string): void {
  getStorageItem(key).write(undefined)
  updateStore(key, undefined)
}

export const createProgramKey = (): string => `own-${crypto.getRandomValues(new Uint32Array(1)).join('')}`

// Never removed: edits from other tabs must be seen even while the editor is closed, or they get overwritten.
globalThis.addEventListener?.('storage', ({ key }) => {
  if (key?.startsWith(PREFIX)) updateStore(key.slice(PREFIX.length), readProgram(key.slice(PREFIX.length)))
})
