import type { ReplicaEntry, MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import { formatFlatValue } from '../../../lib/format-text.ts'
import { getLockDeadline } from './rules/lock-server.ts'
import type {
  LockClientState,
  FencedFile,
  LockState,
  LockServiceMessage,
  LocksByKey,
  LockServerState,
} from './definitions.ts'

export function viewLockServiceNode({ leaf, context }: NodeState<LockServerState>): NodeRoleDisplay {
  if (leaf.path === 'locks') {
    const tokens = Object.values(context.disk.locks).flatMap(({ holder }) => holder?.token ?? [])
    return { kind: 'other', label: tokens.length === 0 ? 'lock is free' : `held: token ${tokens.join(', ')}` }
  }
  if (leaf.path !== 'files') return { kind: 'other', label: leaf.path }
  const tokens = Object.values(context.disk.files).map(({ maxToken }) => maxToken)
  return { kind: 'other', label: tokens.length === 0 ? 'empty' : `max token ${tokens.join(', ')}` }
}

/** Shows the queue of waiters, a countdown for the next lease or reservation, and the file contents. */
export const getLockServiceVisuals = ({ context: { disk } }: NodeState<LockServerState>): readonly ProtocolVisual[] => [
  {
    is: 'place',
    key: 'line',
    as: 'queue',
    name: 'Queue',
    items: Object.entries(disk.locks).flatMap(([key, { waiters }]) =>
      waiters.map(({ client, id }, i): CollectionVisualItem => ({
        text: client,
        description: `${client} is number ${i + 1} in the queue for ${key}.`,
        op: id,
      })),
    ),
  },
  { is: 'dial', key: 'lease', timer: 'lease', text: findNextToExpire(disk.locks)?.holder ? 'lease' : 'reserved' },
  createCollectionRowVisual(
    'files',
    'File contents',
    Object.values(disk.files)
      .flatMap(({ entries }) => entries)
      .map(toFileItem),
  ),
]

const findNextToExpire = (locks: LocksByKey): LockState | undefined =>
  Object.values(locks)
    .filter((lock) => getLockDeadline(lock) !== null)
    .toSorted((a, b) => (getLockDeadline(a) ?? 0) - (getLockDeadline(b) ?? 0))[0]

const MAX_LISTED_ENTRIES = 4

/** Formats a file's last entries, such as `{…, 4, 5, 6, 7}`. */
export function formatFencedFileContents(entries: FencedFile['entries']): string {
  const values = entries.slice(-MAX_LISTED_ENTRIES).map(({ value }) => formatFlatValue(value))
  return `{${entries.length > values.length ? '…, ' : ''}${values.join(', ')}}`
}

const toFileItem = ({ op, value, token }: FencedFile['entries'][number], i: number): CollectionVisualItem => ({
  at: i + 1,
  text: `${formatFlatValue(value)}, token ${token}`,
  description: `${formatFlatValue(value)}, written with token ${token}.`,
  op,
})

export const getLockFileReplicaEntries = ({ context }: NodeState<LockServerState>): readonly ReplicaEntry[] =>
  Object.entries(context.disk.files).flatMap(([key, { entries }]) =>
    entries.map(({ op, value }): ReplicaEntry => ({ key, value, op, state: 'committed' })),
  )

const CLIENT_PHASES: Readonly<Record<string, string>> = {
  idle: 'idle',
  looking: 'reading',
  asking: 'waiting for lock',
  'holding.reading': 'reading',
  'holding.working': 'working',
  'holding.checked': 'about to write',
}

export const getLockClientPhase = ({ leaf }: NodeState): string => CLIENT_PHASES[leaf.path] ?? 'writing'

/** Shows the client's phase and the token that it believes it holds. */
export function viewLockClient(client: NodeState<LockClientState>): NodeRoleDisplay {
  const { leaf, context } = client
  const token = context.task?.token ?? 0
  const phase = getLockClientPhase(client)
  const text = leaf.path.startsWith('holding') ? `${phase} (${token})` : phase
  return { kind: 'client', label: text, ...(token > 0 && { badge: `token ${token}` }) }
}

/** Returns the key of the lock that a client believes it holds, even while paused, or `false` if there is none. */
export const getLockKeyHeldByClient = ({ leaf, context }: NodeState): string | false =>
  leaf.path.startsWith('holding') && ((context as LockClientState).task?.key ?? false)

export function labelLockServiceMessage(message: LockServiceMessage): MessageLabel {
  switch (message.type) {
    case 'acquire':
      return { text: `acquire ${message.key}`, routine: false }
    case 'release':
      return { text: `release ${message.token}`, routine: true }
    case 'granted':
      return { text: `token ${message.token}`, routine: false }
    case 'wait':
      return { text: `queued, position ${message.place}`, routine: true }
    case 'free':
      return { text: 'lock is free', routine: false }
    case 'fetch':
      return { text: message.shown ? `read · ${message.token}` : 'read', routine: false }
    case 'contents':
      return { text: formatFencedFileContents(message.entries), routine: false }
    case 'store':
      return {
        text: `write ${formatFencedFileContents(message.entries)} · ${message.token}`,
        routine: false,
        carries: message.entries.map(({ op }) => op),
      }
    case 'stored':
      return { text: 'ok', routine: false }
    case 'refused':
      return { text: `rejected: ${message.token} < ${message.seen}`, routine: false }
  }
}
