import type { ReplicaEntry, MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatWriteTimestamp, type WriteTimestamp } from './timestamps.ts'
import type { RegisterMessage, RegisterServerState } from './definitions.ts'
import { formatVersionClock, formatRegisterValue, type RegisterVersion } from './versions.ts'

export const viewRegisterNode = ({
  context: { disk, commitWaits },
}: NodeState<RegisterServerState>): NodeRoleDisplay => ({
  kind: 'other',
  label: 'replica',
  ...(disk.lastTimestamp?.kind === 'counter' && { detail: `C = ${disk.lastTimestamp.time}` }),
  ...(commitWaits.length > 0 && { detail: 'commit wait', timer: 'stamp' }),
})

export function getRegisterVisuals(server: NodeState<RegisterServerState>): readonly ProtocolVisual[] {
  const keys = sortedEntries(server)
  return [
    createCollectionRowVisual('store', 'Store', keys.map(keyItem)),
    ...keys.filter(([, versions]) => versions.length > 1).map(siblingsRow),
  ]
}

type StoreEntry = readonly [key: string, versions: readonly RegisterVersion[]]

const sortedEntries = ({ context }: NodeState<RegisterServerState>): readonly StoreEntry[] =>
  Object.entries(context.disk.store).toSorted(([a], [b]) => (a < b ? -1 : 1))

/** Returns the display item for a key. Concurrent values are shown side by side: `tea | milk`. */
function keyItem([key, versions]: StoreEntry): CollectionVisualItem {
  const [only, second] = versions
  return {
    at: key,
    text: versions.map(({ value }) => formatRegisterValue(value)).join(' | '),
    ...(only && !second && { version: formatVersionClock(only), op: only.op, shortVersion: formatVersionClock(only) }),
    description: versions.map((version) => describeVersion(key, version)).join(' '),
  }
}

const formatShort = (version: RegisterVersion): string =>
  `${formatRegisterValue(version.value)} · ${formatVersionClock(version)}`

const describeVersion = (key: string, version: RegisterVersion): string =>
  version.stamp.kind === 'vector'
    ? `${key} = ${formatRegisterValue(version.value)}, with version vector ${formatVersionClock(version)}.`
    : `${key} = ${formatRegisterValue(version.value)}, with timestamp ${formatVersionClock(version)} from ${version.by}.`

/** Draws the concurrent values (siblings) of a key, each with its version vector. */
function siblingsRow([key, versions]: StoreEntry): ProtocolVisual {
  const names = versions.map(({ value }) => formatRegisterValue(value))
  const areNamesUnique = new Set(names).size === names.length && !names.includes('')
  return createCollectionRowVisual(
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

export const getRegisterReplicaEntries = (server: NodeState<RegisterServerState>): readonly ReplicaEntry[] =>
  sortedEntries(server).flatMap(([key, versions]) =>
    versions.map(({ op, value }): ReplicaEntry => ({ key, value, op, state: 'stored' })),
  )

export function labelRegisterMessage(message: RegisterMessage | ClientServerMessage): MessageLabel | undefined {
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
        text: message.stamp ? `propose ${formatWriteTimestamp(message.stamp)}` : `get timestamp(${message.key})`,
        routine: false,
      }
    case 'tell':
      return { text: formatResponse(message.answer, message.stamp), routine: false }
    case 'redirect':
      return { text: 'rejected', routine: false }
    default:
      return undefined
  }
}

const formatResponse = (answer: 'fine' | 'tooFarAhead', stamp: WriteTimestamp | null): string =>
  answer === 'tooFarAhead' ? 'timestamp too high' : stamp ? formatWriteTimestamp(stamp) : 'ack'
