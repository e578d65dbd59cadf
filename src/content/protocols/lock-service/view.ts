import type { ReplicaEntry, MessageLabel, NodeState, Value, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import { deadlineOf } from './rules/locking.ts'
import type { Client, File, Lock, LockMessage, Locks, Server } from './definitions.ts'

// ---------------------------------------------------------------- nodes

export function view({ leaf, context }: NodeState<Server>): View {
  const files = Object.values(context.disk.files)
  switch (leaf.path) {
    case 'locks':
      return { kind: 'other', label: lockLabel(context) }
    case 'files':
      return { kind: 'other', label: seenLabel(files) }
    default:
      return { kind: 'other', label: leaf.path }
  }
}

/** `33 is out`: the tokens of those who have a lock now. */
function lockLabel({ disk }: Server): string {
  const out = Object.values(disk.locks).flatMap(({ holder }) => holder?.token ?? [])
  return out.length === 0 ? 'lock is free' : `token ${out.join(', ')} is out`
}

/** Who waits for a lock, and how long whoever has it may keep it; what stands in the files. */
export const marks = ({ context: { disk } }: NodeState<Server>): readonly Visual[] => [
  {
    is: 'place',
    key: 'line',
    as: 'queue',
    name: 'In line',
    items: Object.entries(disk.locks).flatMap(([key, { line }]) =>
      line.map(({ client, id }, i): Item => ({
        text: client,
        description: `${client} waits for ${key}, ${i + 1} in line.`,
        op: id,
      })),
    ),
  },
  { is: 'dial', key: 'lease', timer: 'lease', text: nextOf(disk.locks)?.holder ? 'taken' : 'turn' },
  createRow(
    'files',
    'In the files',
    Object.values(disk.files)
      .flatMap(({ entries }) => entries)
      .map(thing),
  ),
]

/** The lock that runs out next. Who has it may keep it so long; of one that is free, whoever is first in line may come so long. */
const nextOf = (locks: Locks): Lock | undefined =>
  Object.values(locks)
    .filter((lock) => deadlineOf(lock) !== null)
    .toSorted((a, b) => (deadlineOf(a) ?? 0) - (deadlineOf(b) ?? 0))[0]

const seenLabel = (files: readonly File[]): string =>
  files.length === 0 ? 'empty' : `seen ${files.map(({ seen }) => seen).join(', ')}`

const text = (value: Value): string => (Array.isArray(value) ? value.map(text).join(',') : String(value))

const thing = ({ op, value, token }: File['entries'][number], i: number): Item => ({
  at: i + 1,
  text: `${text(value)}, token ${token}`,
  description: `${text(value)}, written with token ${token}.`,
  op,
})

/** What stands in the files, edit by edit. */
export const replica = ({ context }: NodeState<Server>): readonly ReplicaEntry[] =>
  Object.entries(context.disk.files).flatMap(([key, { entries }]) =>
    entries.map(({ op, value }): ReplicaEntry => ({ key, value, op, state: 'committed' })),
  )

// ---------------------------------------------------------------- clients

/** Who holds the lock, by its own belief. */
export function clientView(node: NodeState<Client>): View {
  const token = node.context.task?.token ?? 0
  return {
    kind: 'client',
    label: clientLabel(node),
    ...(token > 0 && { badge: `token ${token}` }),
  }
}

function clientLabel({ leaf, context }: NodeState<Client>): string {
  const token = context.task?.token ?? 0
  switch (leaf.path) {
    case 'idle':
      return 'idle'
    case 'looking':
      return 'reads'
    case 'asking':
      return 'wants the lock'
    case 'holding.reading':
      return `reads, with ${token}`
    case 'holding.working':
      return `works, with ${token}`
    case 'holding.checked':
      return `has checked ${token}`
    default:
      return `writes, with ${token}`
  }
}

/** From the grant to the end of its work a client believes that the lock of this file is its own, awake or not. */
export const lockBelievedOwn = ({ leaf, context }: NodeState): string | false =>
  leaf.path.startsWith('holding') && ((context as Client).task?.key ?? false)

// ---------------------------------------------------------------- messages

export function label(sent: LockMessage): MessageLabel {
  switch (sent.type) {
    case 'acquire':
      return { text: `lock ${sent.key}?`, routine: false }
    case 'release':
      return { text: `give back ${sent.token}`, routine: true }
    case 'granted':
      return { text: `token ${sent.token}`, routine: false }
    case 'wait':
      return { text: `wait, ${sent.place} in line`, routine: true }
    case 'free':
      return { text: 'it is free', routine: false }
    case 'fetch':
      return { text: sent.shown ? `read · ${sent.token}` : 'read', routine: false }
    case 'contents':
      return { text: `{${sent.entries.map(({ value }) => text(value)).join(', ')}}`, routine: false }
    case 'store':
      return {
        text: `write {${sent.entries.map(({ value }) => text(value)).join(', ')}} · ${sent.token}`,
        routine: false,
        carries: sent.entries.map(({ op }) => op),
      }
    case 'stored':
      return { text: 'ok', routine: false }
    case 'refused':
      return { text: `no: ${sent.seen} was here`, routine: false }
  }
}
