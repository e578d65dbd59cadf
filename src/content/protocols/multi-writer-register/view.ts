import type { ReplicaEntry, MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatTimestamp } from './timestamps.ts'
import type { Timestamp } from './timestamps.ts'
import type { RegisterMessage, RegisterServer } from './definitions.ts'
import { formatVersionClock, formatRegisterValue } from './versions.ts'
import type { RegisterVersion } from './versions.ts'

export const view = (): View => ({ kind: 'other', label: 'replica' })

/** Returns a row for the store, plus a row of version vectors for each key that has siblings. */
export function visuals(server: NodeState<RegisterServer>): readonly Visual[] {
  const keys = sortedEntries(server)
  return [
    createRow('store', 'Store', keys.map(keyItem)),
    ...keys.filter(([, versions]) => versions.length > 1).map(siblingsRow),
  ]
}

const sortedEntries = ({
  context,
}: NodeState<RegisterServer>): readonly (readonly [string, readonly RegisterVersion[]])[] =>
  Object.entries(context.disk.store).toSorted(([a], [b]) => (a < b ? -1 : 1))

/** Returns the item for a key. Siblings are shown without their clocks: `tea | milk`. */
function keyItem([key, versions]: readonly [string, readonly RegisterVersion[]]): Item {
  const [only, second] = versions
  return {
    at: key,
    text: versions.map(({ value }) => formatRegisterValue(value)).join(' | '),
    ...(only && !second && { version: formatVersionClock(only), op: only.op, shortVersion: formatVersionClock(only) }),
    description: versions.map((version) => describeVersion(key, version)).join(' '),
  }
}

const formatShort = (version: RegisterVersion): string =>
  `${formatRegisterValue(version.value)}·${formatVersionClock(version)}`

const describeVersion = (key: string, version: RegisterVersion): string =>
  version.stamp.kind === 'vector'
    ? `${key} = ${formatRegisterValue(version.value)}, with all that it follows on: ${formatVersionClock(version)}.`
    : `${key} = ${formatRegisterValue(version.value)}, stamped ${formatVersionClock(version)} by ${version.by}.`

/** Returns a row with one column per sibling, named by its value, plus its dot if the values are ambiguous. */
function siblingsRow([key, versions]: readonly [string, readonly RegisterVersion[]]): Visual {
  const names = versions.map(({ value }) => formatRegisterValue(value))
  const areNamesUnique = new Set(names).size === names.length && !names.includes('')
  return createRow(
    `versions of ${key}`,
    `Versions of ${key}`,
    versions.map((version, i) => ({
      at: areNamesUnique ? (names[i] ?? '') : `${names[i]} (${version.by} ${version.stamp.time})`,
      text: formatVersionClock(version),
      description: describeVersion(key, version),
      op: version.op,
    })),
  )
}

/** Returns one replica entry for each stored version, including each sibling. */
export const replica = (server: NodeState<RegisterServer>): readonly ReplicaEntry[] =>
  sortedEntries(server).flatMap(([key, versions]) =>
    versions.map(({ op, value }): ReplicaEntry => ({ key, value, op, state: 'stored' })),
  )

export function label(message: RegisterMessage | ClientMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'replicate':
      return { text: `${message.key} = ${formatShort(message.version)}`, routine: false, carries: [message.version.op] }
    case 'sync':
      return {
        text: `sync ${message.held.map(({ version }) => formatShort(version)).join(' | ')}`,
        routine: true,
        carries: message.held.map(({ version }) => version.op),
      }
    case 'ask':
      return {
        text: message.stamp ? `may I stamp ${formatTimestamp(message.stamp)}?` : `stamp of ${message.key}?`,
        routine: false,
      }
    case 'tell':
      return { text: formatResponse(message.answer, message.stamp), routine: false }
    case 'redirect':
      return { text: 'refused', routine: false }
    default:
      return undefined
  }
}

const formatResponse = (answer: 'fine' | 'tooFarAhead', stamp: Timestamp | null): string =>
  answer === 'tooFarAhead' ? 'that is in my future' : stamp ? formatTimestamp(stamp) : 'fine'
