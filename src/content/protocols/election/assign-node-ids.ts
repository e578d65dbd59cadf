import { createKeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { InvalidKnobReason } from '../../../core/engine/protocol-settings.ts'

interface IdSettings {
  readonly ids: string
  readonly order: 'ascending' | 'descending' | 'random'
}

export interface ElectionMember {
  readonly node: NodeId
  readonly id: number
}

const splitIds = (text: string): readonly string[] => text.split(/[\s,]+/).filter((word) => word !== '')

export function validateElectionIds({ ids }: IdSettings, servers: readonly NodeId[]): InvalidKnobReason | undefined {
  const words = splitIds(ids)
  const areValid = words.every((word) => /^\d{1,4}$/.test(word)) && new Set(words.map(Number)).size === words.length
  if (words.length === 0 || (areValid && words.length === servers.length)) return undefined
  return {
    knob: 'ids',
    found: JSON.stringify(ids),
    expected: `one id per node (${servers.length} in all), each a different whole number from 0 to 9999`,
  }
}

export function assignElectionIds(
  nodes: readonly NodeId[],
  { ids, order }: IdSettings,
  seed: number,
): readonly ElectionMember[] {
  const typed = splitIds(ids).map(Number)
  const { fraction } = createKeyedRng(seed >>> 0, 'ids/')
  const keys = nodes.map((node, i) => (order === 'random' ? fraction(node) : order === 'ascending' ? i : -i))
  const sorted = keys.toSorted((a, b) => a - b)
  return nodes.map((node, i) => ({ node, id: typed[i] ?? sorted.indexOf(keys[i] ?? 0) + 1 }))
}

/** Returns a node's id. Without the rule `unique-ids`, the node opposite the highest one uses the highest id too. */
export function getElectionIdInUse(
  { self, members }: { readonly self: NodeId; readonly members: readonly ElectionMember[] },
  { algorithm, rules }: { readonly algorithm: string; readonly rules: { readonly 'unique-ids': boolean } },
): number {
  const index = members.findIndex(({ node }) => node === self)
  const own = members[index]?.id ?? 0
  if (rules['unique-ids'] || algorithm === 'bully') return own
  const opposite = members[(index + (members.length >> 1)) % members.length]?.id ?? own
  return members.every(({ id }) => id <= opposite) ? opposite : own
}
