import type { Config, ReplicaEntry, MessageLabel, NodeState, Value, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { Got, Node, QuorumMessage, Task } from './definitions.ts'
import { isNewer, text } from './versions.ts'
import type { Stored } from './versions.ts'

// ---------------------------------------------------------------- nodes

export function view({ role, leaf, context: { tasks } }: NodeState<Node>): View {
  const working = Object.values(tasks).find(({ phase }) => phase !== 'linger')
  const badge = working && badgeOf(working)
  return {
    kind: role === 'client' ? 'client' : 'other',
    label: leaf.path.replace('serving.', ''),
    ...(badge !== undefined && { badge }),
  }
}

/** How many it has heard from: copies, then confirmations. */
function badgeOf({ phase, answers, kept }: Task): string | undefined {
  if (phase === 'gather') return `${answers.length} heard`
  return phase === 'store' ? `${kept.length} stored` : undefined
}

const keysOf = (copies: Readonly<Record<string, Stored>>): readonly (readonly [string, Stored])[] =>
  Object.entries(copies).toSorted(([a], [b]) => (a < b ? -1 : 1))

export const marks = ({ context: { disk } }: NodeState<Node>): readonly Visual[] => [
  createRow(
    'store',
    'Store',
    keysOf(disk?.copies ?? {}).map(([key, { value, version, op }]) => ({
      at: key,
      text: text(value),
      version: `v${version.number}`,
      description: `${key} = ${text(value)}, version ${version.number}.`,
      op,
    })),
  ),
]

export const replica = ({ context: { disk } }: NodeState<Node>): readonly ReplicaEntry[] =>
  keysOf(disk?.copies ?? {}).flatMap(([key, { value, op, addedBy }]) =>
    addedBy
      ? addedBy.map((by, i) => ({
          key,
          value: (value as readonly Value[])[i] ?? null,
          op: by,
          state: 'stored',
        }))
      : [{ key, value, op, state: 'stored' }],
  )

export function repairOverwrites(servers: readonly NodeState<Node>[], config: Config): readonly string[] {
  if (config['repair'] === 'none') return []
  const stores = servers.map(({ context }) => context.disk?.copies ?? {})
  const isOutdated = ([key, { version, addedBy }]: readonly [string, Stored]): boolean =>
    !addedBy && stores.some((store) => store[key] && isNewer(store[key].version, version))
  return stores.flatMap((store) => Object.entries(store).filter(isOutdated)).map(([, { op }]) => op)
}

// ---------------------------------------------------------------- messages

export function label(sent: QuorumMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'get':
      return { text: sent.op === 'write' ? `version of ${sent.key}?` : `${sent.key}?`, routine: false }
    case 'got':
      return { text: gotText(sent), routine: false }
    case 'put':
      return {
        text: `${PUTS[sent.why]} ${sent.key} = ${text(sent.stored.value)}`,
        routine: false,
        carries: [sent.stored.op],
      }
    case 'kept':
      return { text: 'kept', routine: true }
    default:
      return undefined
  }
}

const gotText = ({ op, key, stored }: Got): string =>
  op === 'write' ? `version ${stored?.version.number ?? 0}` : `${key} = ${text(stored?.value)}`

const PUTS = { write: 'keep', repair: 'repair', handoff: 'hand over' } as const
