import { omit } from '#engine/lib/omit.ts'
import { isRecord } from './errors.ts'

const DEFAULT_END_MS = 5000

/**
 * Fills in the fields that a scenario file may omit. Only `protocol` and `nodes` have no default. Drops `$schema`, which
 * is only for editors.
 */
export function withFileDefaults(input: unknown): unknown {
  if (!isRecord(input)) return input

  const title = typeof input['title'] === 'string' ? input['title'] : 'Untitled scenario'
  const text = { id: 'untitled', title, question: title, sources: [] }
  const defaults = { v: 1, ...text, seed: 1, endMs: DEFAULT_END_MS, script: [], expect: [] }

  const missing = Object.entries(defaults).filter(([field]) => input[field] === undefined)
  return { ...omit(input, '$schema'), ...Object.fromEntries(missing) }
}
