/** The algorithms whose code a user can change. Import this module lazily: it brings a parser and the interpreter. */
import { applyCodeChange, toCodeChange } from '#core/code-change/change.ts'
import { createChangedProtocol } from '#core/code-change/protocol.ts'
import type { Changeable } from '#core/code-change/schemas.ts'
import type { Protocol } from '#core/engine/protocol.ts'
import { invalidValueError } from '#core/engine/scenario/errors.ts'
import { withoutNarration } from '#core/engine/scenario/fields.ts'
import type { CodeChange, Scenario } from '#core/engine/scenario/schema.ts'
import { omit } from '#lib/omit.ts'
import { changeableProtocolIds } from './changeable-ids.ts'

const files = import.meta.glob<Changeable>('./protocols/*/changeable.ts', { import: 'changeable' })

async function loadChangeable(protocolId: string): Promise<Changeable> {
  const load = files[`./protocols/${protocolId.toLowerCase()}/changeable.ts`]
  if (load) return load()

  const expected = `an algorithm whose code can be changed: ${changeableProtocolIds.join(', ')}`
  throw invalidValueError('protocol', protocolId, expected)
}

/** Returns the code that a scenario runs, with its change. Throws a `ScenarioError` or an `OutdatedChangeError`. */
export async function loadCode({ protocol, codeChange }: Pick<Scenario, 'protocol' | 'codeChange'>): Promise<string> {
  const { text } = (await loadChangeable(protocol)).source
  return codeChange ? applyCodeChange(text, codeChange) : text
}

/**
 * Returns a scenario that runs `text` as its code. If that is other code than before, the scenario loses its lesson and its
 * expectations. Throws a `ScenarioError` or a `CodeChangeError`.
 */
export async function withCode(scenario: Scenario, text: string): Promise<Scenario> {
  const codeChange = toCodeChange(await loadCode({ protocol: scenario.protocol }), text)
  if (JSON.stringify(codeChange) === JSON.stringify(scenario.codeChange)) return scenario

  return { ...omit(withoutNarration(scenario), 'codeChange'), ...(codeChange && { codeChange }), expect: [] }
}

/** The latest changed protocols, oldest first. */
const cache = new Map<string, Protocol>()
const CACHE_SIZE = 8

/** Returns the same protocol for an equal change, which caches rely on. Use it through `loadProtocolFor`. */
export async function loadChangedProtocol(original: Protocol, change: CodeChange): Promise<Protocol> {
  const key = JSON.stringify([original.id, change])
  const protocol = cache.get(key) ?? (await createChangedProtocol(original, await loadChangeable(original.id), change))

  cache.delete(key)
  cache.set(key, protocol)
  for (const oldest of [...cache.keys()].slice(0, -CACHE_SIZE)) cache.delete(oldest)
  return protocol
}
