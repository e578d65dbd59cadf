import { chunkedSlice } from '../../../core/engine/chunked-list.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type { ReplicaEntry, CopyState, MessageLabel, NodeState, Value, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type ItemState, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { isId } from './log.ts'
import type { Entry, Write } from './log.ts'
import type { Disk, Server, ServerMessage, ShipAck } from './definitions.ts'

// ---------------------------------------------------------------- nodes

export function view(node: NodeState<Server>): View {
  const { epoch } = node.context.disk
  switch (node.leaf.path) {
    case 'primary':
      return { kind: 'leader', epoch, label: `PRIMARY E${epoch}` }
    case 'candidate.dryRun':
      return {
        kind: 'candidate',
        epoch,
        label: `could I lead E${epoch + 1}?`,
        badge: votesOf(node.context),
      }
    case 'candidate.election':
      return { kind: 'candidate', epoch, label: `candidate E${epoch}`, badge: votesOf(node.context) }
    default:
      return { kind: 'follower', epoch, label: `replica E${epoch}` }
  }
}

/** `1/2`: one of the two votes that it takes. */
const votesOf = ({ votes, members }: Server): string => `${votes.length}/${majorityOf(members.length)}`

/** The log, what a rollback took out of it, and the store that the log comes to. */
export function marks({ context: { disk, safe } }: NodeState<Server>): readonly Visual[] {
  const log = chunkedSlice(disk.log)
  const stateOf = (place: number): ItemState => (place < safe ? 'sure' : 'open')
  const latest = new Map<string, Item>()
  log.forEach(({ epoch, write }, i) => {
    if (write) latest.set(write.key, stored(write, epoch, i + 1, stateOf(i)))
  })
  return [
    createRow(
      'log',
      'Log',
      log.map((entry, i) => thing(entry, i + 1, stateOf(i))),
    ),
    {
      is: 'place',
      key: 'rollback',
      as: 'box',
      name: 'Rollback file, read by nobody',
      items: disk.rollback.map((entry, i) => thing(entry, i + 1, 'out')),
    },
    createRow('store', 'Store', [...latest.values()]),
    ...(disk.snapshot ? [snapshotOf(disk.snapshot)] : []),
  ]
}

const snapshotOf = ({ takenAt, values }: NonNullable<Disk['snapshot']>): Visual => ({
  is: 'place',
  key: 'snapshot',
  as: 'box',
  name: `Snapshot of ${(microsToMs(takenAt) / 1000).toFixed(1)} s`,
  items: Object.entries(values).map(([key, value]) => ({ text: `${key} = ${text(value)}` })),
})

const inWords = (state: ItemState): string => {
  if (state === 'out') return 'rolled back, no longer served'
  return state === 'sure' ? 'committed' : 'stored, not known to be committed'
}

function thing({ epoch, write }: Entry, at: number, state: ItemState): Item {
  const what = write ? `${write.key} = ${text(write.value)}, of epoch ${epoch}` : `epoch ${epoch} begins`
  return {
    at,
    text: write ? `${write.key}${isId(write.key) ? '' : ' ='} ${text(write.value)}` : '',
    version: `epoch ${epoch}`,
    state,
    description: `${state === 'out' ? '' : `Entry ${at}: `}${what}; ${inWords(state)}.`,
    ...(write && { op: write.id }),
  }
}

const text = (value: Value): string => (Array.isArray(value) ? value.map(text).join(',') : String(value))

/** What a read would be answered with, were this node to serve: a key holds what the log wrote to it last. */
const stored = ({ key, value, id }: Write, epoch: number, index: number, state: ItemState): Item => ({
  at: key,
  text: text(value),
  state,
  description: `${key} = ${text(value)}, by entry ${index}, of epoch ${epoch}; ${inWords(state)}.`,
  op: id,
})

/**
 * Every write in the log, and every write set aside. What is copied are entries, not the present value of a key: `x[3]` is
 * the third entry, which wrote x. So a write that no log holds is lost, and not taken for one that was overwritten.
 */
export function replica(node: NodeState<Server>): readonly ReplicaEntry[] {
  const { disk, safe } = node.context
  const copies: ReplicaEntry[] = []
  chunkedSlice(disk.log).forEach(({ write }, i) => {
    if (write) copies.push(copy(write, `${write.key}[${i + 1}]`, i < safe ? 'committed' : 'stored'))
  })
  for (const { write } of disk.rollback) if (write) copies.push(copy(write, write.key, 'undone'))
  return copies
}

const copy = ({ value, id: op }: Write, key: string, fate: CopyState): ReplicaEntry => ({ key, value, op, state: fate })

// ---------------------------------------------------------------- messages

export function label(sent: ServerMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'ship':
      return {
        text: `ship ${shipped(sent.entries)}, term ${sent.epoch}`,
        routine: false,
        carries: sent.entries.flatMap(({ write }) => write?.id ?? []),
      }
    case 'heartbeat':
      return { text: `heartbeat, term ${sent.epoch}`, routine: true }
    case 'shipAck':
      return acked(sent)
    case 'requestVote':
      return {
        text: sent.dryRun ? `would you vote, term ${sent.epoch}?` : `vote for me, term ${sent.epoch}`,
        routine: false,
      }
    case 'vote':
      return { text: `${sent.granted ? 'yes' : 'no'}, term ${sent.asked}`, routine: false }
    case 'request':
      // The row has no key yet.
      return sent.op === 'insert'
        ? { text: `insert ${text(sent.value ?? null)}`, routine: false, carries: [sent.id] }
        : undefined
    default:
      return undefined
  }
}

function shipped(entries: readonly Entry[]): string {
  const [first] = entries
  if (entries.length > 1 || !first) return `${entries.length} entries`
  return first.write ? `${first.write.key} = ${text(first.write.value)}` : 'new term'
}

function acked({ answer, length, epoch }: ShipAck): MessageLabel {
  switch (answer) {
    case 'has':
      return { text: `has ${length}`, routine: true }
    case 'differs':
      return { text: `differs after ${length}`, routine: false }
    case 'refused':
      return { text: `refused, term ${epoch}`, routine: false }
  }
}
