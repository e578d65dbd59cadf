import type { MessageLabel, NodeRoleDisplay, NodeState, Value } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual } from '../../../core/engine/protocol-visuals.ts'
import type { CollectionVisualItem, ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatCacheValue, type CacheMessage, type CacheNodeState } from './definitions.ts'

type Node = NodeState<CacheNodeState>

const ROLE_LABELS = {
  server: 'serving',
  cache: 'cache',
  database: 'database',
  lookAsideCache: 'look-aside',
  webServer: 'web server',
}

export const formatCacheEntry = ({ key, value }: { readonly key: string; readonly value: Value }): string =>
  `${key} = ${formatCacheValue(value)}`

export const formatCacheDuration = (ms: number): string =>
  ms >= 1000 ? `${Number((ms / 1000).toFixed(2))} s` : `${Math.round(ms)} ms`

export function viewCacheNode({ context, leaf }: Node): NodeRoleDisplay {
  const { role, holders, tokens } = context
  const [, phase = ROLE_LABELS[role]] = leaf.path.split('.')
  const token = tokens.at(-1)?.token
  return {
    kind: 'other',
    label: phase,
    ...(token !== undefined && { detail: `token ${token}` }),
    ...(holders.length > 0 && { related: [...new Set(holders.map(({ cache }) => cache))] }),
  }
}

const byKey = (a: { readonly key: string }, b: { readonly key: string }): number => (a.key < b.key ? -1 : 1)

const createQueue = (key: string, name: string, items: readonly CollectionVisualItem[]): ProtocolVisual => ({
  is: 'place',
  key,
  as: 'queue',
  name,
  items,
})

export function getCacheVisuals({ context }: Node): readonly ProtocolVisual[] {
  const { role, mode, disk, copies, waiting, queries } = context
  if (role === 'webServer') return []
  if (role === 'cache' || role === 'lookAsideCache') {
    const items = copies.toSorted(byKey).map((copy) => ({ at: copy.key, text: formatCacheValue(copy.value) }))
    const countdown = { is: 'dial', key: 'term', timer: 'expiry', text: mode === 'ttl' ? 'TTL' : 'lease' } as const
    return [createCollectionRowVisual('data', 'Data', items), countdown]
  }
  const stored = disk.data
    .toSorted(byKey)
    .map((item) => ({ at: item.key, text: formatCacheValue(item.value), op: item.id }))
  const writes = waiting.map((write) => ({ text: formatCacheEntry(write), state: 'open' as const, op: write.id }))
  const reads = queries.map(({ key, from }) => ({ text: `query ${key}`, description: `A query for ${from}.` }))
  return [
    createCollectionRowVisual('data', 'Data', stored),
    role === 'server' ? createQueue('waiting', 'Waiting writes', writes) : createQueue('queries', 'Queries', reads),
    { is: 'dial', key: 'recovery', timer: 'recovery', text: 'recovery' },
  ]
}

function getLabelText(message: CacheMessage): string {
  const name = message.type.toUpperCase()
  switch (message.type) {
    case 'value':
      return `VALUE ${formatCacheEntry(message)}${message.termMs ? `, ${formatCacheDuration(message.termMs)}` : ''}`
    case 'write':
    case 'hit':
      return `${name} ${formatCacheEntry(message)}`
    case 'set':
      return `SET ${formatCacheEntry(message)}${message.token === null ? '' : `, token ${message.token}`}`
    case 'miss':
      return message.token === null ? name : `MISS, token ${message.token}`
    case 'written':
      return 'WRITE-OK'
    case 'ack':
    case 'wait':
      return name
    default:
      return `${name} ${message.key}`
  }
}

export function labelCacheMessage(message: CacheMessage | ClientServerMessage): MessageLabel | undefined {
  if (message.type === 'request' || message.type === 'response' || message.type === 'redirect') return undefined
  return { text: getLabelText(message), routine: false, ...(message.type === 'write' && { carries: [message.id] }) }
}
