import type { ReplicaEntry, MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { stampText } from './stamps.ts'
import type { Stamp } from './stamps.ts'
import type { RegisterMessage, Server } from './definitions.ts'
import { orderText, valueText } from './versions.ts'
import type { Version } from './versions.ts'

/** Every server takes writes: nobody leads. */
export const view = (): View => ({ kind: 'other', label: 'replica' })

/** What a read would be answered with, and of versions that stand side by side the vectors. */
export function marks(server: NodeState<Server>): readonly Visual[] {
  const keys = keysOf(server)
  return [
    createRow('store', 'Store', keys.map(thing)),
    ...keys.filter(([, versions]) => versions.length > 1).map(vectorsOf),
  ]
}

/** The keys that it holds, in an order that servers share. */
const keysOf = ({ context }: NodeState<Server>): readonly (readonly [string, readonly Version[]])[] =>
  Object.entries(context.disk.store).toSorted(([a], [b]) => (a < b ? -1 : 1))

/** Of versions side by side only the values: `tea | milk`. */
function thing([key, versions]: readonly [string, readonly Version[]]): Item {
  const [only, second] = versions
  return {
    at: key,
    text: versions.map(({ value }) => valueText(value)).join(' | '),
    ...(only && !second && { version: orderText(only), op: only.op }),
    ...(only && !second && { shortVersion: only.stamp.kind === 'vector' ? orderText(only) : stampText(only.stamp) }),
    description: versions.map((version) => inWords(key, version)).join(' '),
  }
}

const short = (version: Version): string => `${valueText(version.value)}·${orderText(version)}`

const inWords = (key: string, version: Version): string =>
  version.stamp.kind === 'vector'
    ? `${key} = ${valueText(version.value)}, with all that it follows on: ${orderText(version)}.`
    : `${key} = ${valueText(version.value)}, stamped ${orderText(version)} by ${version.by}.`

/** A column a version, named by its value, or where that is not enough by its number too. */
function vectorsOf([key, versions]: readonly [string, readonly Version[]]): Visual {
  const names = versions.map(({ value }) => valueText(value))
  const isPlain = new Set(names).size === names.length && !names.includes('')
  return createRow(
    `versions of ${key}`,
    `Versions of ${key}`,
    versions.map((version, i) => ({
      at: isPlain ? (names[i] ?? '') : `${names[i]} (${version.by} ${version.stamp.time})`,
      text: orderText(version),
      description: inWords(key, version),
      op: version.op,
    })),
  )
}

/** Concurrent versions stand beside each other, each a copy of its own. */
export const replica = (server: NodeState<Server>): readonly ReplicaEntry[] =>
  keysOf(server).flatMap(([key, versions]) =>
    versions.map(({ op, value }): ReplicaEntry => ({ key, value, op, state: 'stored' })),
  )

export function label(sent: RegisterMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'replicate':
      return { text: `${sent.key} = ${short(sent.version)}`, routine: false, carries: [sent.version.op] }
    case 'sync':
      return {
        text: `sync ${sent.held.map(({ version }) => short(version)).join(' | ')}`,
        routine: true,
        carries: sent.held.map(({ version }) => version.op),
      }
    case 'ask':
      return {
        text: sent.stamp ? `may I stamp ${stampText(sent.stamp)}?` : `stamp of ${sent.key}?`,
        routine: false,
      }
    case 'tell':
      return { text: tellText(sent.answer, sent.stamp), routine: false }
    case 'redirect':
      return { text: 'refused', routine: false }
    default:
      return undefined
  }
}

const tellText = (answer: 'fine' | 'tooFarAhead', stamp: Stamp | null): string =>
  answer === 'tooFarAhead' ? 'that is in my future' : stamp ? stampText(stamp) : 'fine'
