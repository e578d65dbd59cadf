import type {
  Config,
  ReplicaEntry,
  MessageLabel,
  NodeState,
  Value,
  NodeRoleDisplay,
} from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { ReplicaGetResponse, QuorumNodeState, QuorumMessage, InFlightQuorumOp } from './definitions.ts'
import { isNewerVersionTag, formatQuorumValue, type VersionedValue } from './versioned-values.ts'

export function viewQuorumNode({ role, leaf, context: { tasks } }: NodeState<QuorumNodeState>): NodeRoleDisplay {
  const active = Object.values(tasks).find(({ phase }) => phase !== 'linger')
  const badge = active && progressBadge(active)
  return {
    kind: role === 'client' ? 'client' : 'other',
    label: leaf.path.replace('serving.', ''),
    ...(badge !== undefined && { badge }),
  }
}

/** Formats how many replicas have responded to an operation so far, such as `2 replies` or `1 ack`. */
function progressBadge({ phase, replies, acks }: InFlightQuorumOp): string | undefined {
  if (phase === 'gather') return `${replies.length} ${replies.length === 1 ? 'reply' : 'replies'}`
  return phase === 'store' ? `${acks.length} ${acks.length === 1 ? 'ack' : 'acks'}` : undefined
}

const sortedCopies = ({ disk }: QuorumNodeState) =>
  Object.entries(disk?.copies ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1))

export function getQuorumVisuals({ context }: NodeState<QuorumNodeState>): readonly ProtocolVisual[] {
  const items = sortedCopies(context).map(([key, { value, version, op }]) => {
    const text = formatQuorumValue(value)
    const description = `${key} = ${text}, version ${version.number}.`
    return { at: key, text, version: `v${version.number}`, description, op }
  })
  return [createCollectionRowVisual('store', 'Store', items)]
}

export const getQuorumReplicaEntries = ({ context }: NodeState<QuorumNodeState>): readonly ReplicaEntry[] =>
  sortedCopies(context).flatMap(([key, { value, op, addedBy }]) =>
    addedBy
      ? addedBy.map((by, i) => ({ key, value: (value as readonly Value[])[i] ?? null, op: by, state: 'stored' }))
      : [{ key, value, op, state: 'stored' }],
  )

/** Returns the ids of the writes that read repair would overwrite, because another replica has a newer version. */
export function getWritesLostToReadRepair(
  servers: readonly NodeState<QuorumNodeState>[],
  config: Config,
): readonly string[] {
  if (config['repair'] === 'none') return []
  const stores = servers.map(({ context }) => context.disk?.copies ?? {})
  const isOutdated = ([key, { version, addedBy }]: readonly [string, VersionedValue]): boolean =>
    !addedBy && stores.some((store) => store[key] && isNewerVersionTag(store[key].version, version))
  return stores.flatMap((store) => Object.entries(store).filter(isOutdated)).map(([, { op }]) => op)
}

export function labelQuorumMessage(message: QuorumMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'get':
      return { text: message.op === 'write' ? `get version(${message.key})` : `get ${message.key}`, routine: false }
    case 'got':
      return { text: formatGetResponse(message), routine: false }
    case 'put':
      return {
        text: `${PUT_LABELS[message.why]} ${message.key} = ${formatQuorumValue(message.stored.value)}`,
        routine: false,
        carries: [message.stored.op],
      }
    case 'kept':
      return { text: 'ack', routine: true }
    default:
      return undefined
  }
}

const formatGetResponse = ({ op, key, stored }: ReplicaGetResponse): string =>
  op === 'write' ? `version ${stored?.version.number ?? 0}` : `${key} = ${formatQuorumValue(stored?.value)}`

const PUT_LABELS = { write: 'put', repair: 'repair', handoff: 'sync' } as const
