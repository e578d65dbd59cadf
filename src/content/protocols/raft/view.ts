import type { ReplicaEntry, MessageLabel, NodeState, Value, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { unjoinedNodeView } from '../../../core/protocol-kit/unjoined-node.ts'
import { countVotes, majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { entryAt, expectedAndNext, isUpToDate, spoken, spokenValue, termAt, type Command, type Entry } from './log.ts'
import { isOutsider } from './rules/servers.ts'
import { read } from './store.ts'
import type { Rpc, Server } from './definitions.ts'

// ------------------------------------------------------------- nodes

export function view({ leaf, context }: NodeState<Server>): View {
  const { currentTerm: term } = context
  switch (leaf.path) {
    case 'leader':
      return { kind: 'leader', epoch: term, label: `LEADER T${term}` }
    case 'candidate':
      return { kind: 'candidate', epoch: term, label: `candidate T${term}`, badge: votes(context) }
    case 'preCandidate':
      return { kind: 'candidate', epoch: term, label: `pre-candidate T${term}`, badge: votes(context) }
    default:
      return isOutsider(context) ? unjoinedNodeView : { kind: 'follower', epoch: term, label: `follower T${term}` }
  }
}

/** `2/3`: two of the three votes that it takes. */
const votes = ({ ballots, members }: Server): string => `${countVotes(ballots, true)}/${majorityOf(members.length)}`

/** The log, and the state machine that the committed entries have come to. Only a leader answers reads from it. */
export const marks = ({ context }: NodeState<Server>): readonly Visual[] => [
  createRow('log', 'Log', viewEntries(context, thingsOf, thing).flat()),
  createRow('store', 'Store', storeOf(context)),
]

const thingsOf: Known<Item> = new WeakMap()

function thing({ term, command, members }: Entry, index: number, isCommitted: boolean): Item {
  const what = members
    ? `the members are ${members.join(', ')}, of term ${term}`
    : command
      ? `${spoken(command)}, of term ${term}`
      : `the no-op of the leader of term ${term}`
  return {
    at: index,
    text: members ? `${members.length} members` : command === null || command.op === 'read' ? '' : deed(command),
    version: `term ${term}`,
    shortVersion: `T${term}`,
    state: isCommitted ? 'sure' : 'open',
    description: `Entry ${index}: ${what}; ${isCommitted ? 'committed' : 'stored, not known to be committed'}.`,
    ...(command && { op: command.id }),
  }
}

/** What stands in the box: what is written, or of a read the key. */
const shown = ({ op, key, value }: Command): string => (op === 'read' ? key : spokenValue(written({ op, value })))

const written = ({ op, value }: Pick<Command, 'op' | 'value'>): Value =>
  op === 'cas' ? expectedAndNext(value)[1] : value

/** What an entry does, short: only a write makes its key what it says. */
const deed = (command: Command): string =>
  command.op === 'append' ? `append ${shown(command)}` : `${command.key} = ${shown(command)}`

/** The entries of its log that change something, as far as is known yet: reads and no-ops leave no copy of anything. */
export const replica = (node: NodeState<Server>): readonly ReplicaEntry[] => replicaInPieces(node).flat()

export function replicaInPieces({ context }: NodeState<Server>): readonly (readonly ReplicaEntry[])[] {
  const idle = new Set(context.store.idle)
  return viewEntries(context, copiesOf, (entry, index, isCommitted) =>
    idle.has(index) ? null : copy(entry, isCommitted),
  )
}

const copiesOf: Known<ReplicaEntry> = new WeakMap()

function copy({ command }: Entry, isCommitted: boolean): ReplicaEntry | null {
  if (command === null || command.op === 'read') return null
  const { id, op, key, value } = command
  return { key, value: written({ op, value }), op: id, state: isCommitted ? 'committed' : 'stored' }
}

/** From the last applied entry back, until each key has met the one that gave it its value: a few steps in a long log. */
function storeOf({ log, commitIndex, store }: Server): readonly Item[] {
  const sought = new Set([...Object.keys(store.registers), ...Object.keys(store.lists)])
  const idle = new Set(store.idle)
  const things: Item[] = []
  for (let index = commitIndex; index > 0 && sought.size > 0; index--) {
    const entry = entryAt(log, index)
    if (!entry?.command || idle.has(index)) continue
    const { id, key, op } = entry.command
    const isList = store.lists[key] !== undefined
    if (!changes(op, isList) || !sought.delete(key)) continue
    const text = spokenValue(read(store, key))
    const what = isList ? `${key} ends with ${spokenValue(entry.command.value)}` : `${key} = ${text}`
    const says = `${what}, by entry ${index}, of term ${entry.term}; committed.`
    things.push({ at: key, text, state: 'sure', description: says, op: id })
  }
  return things
}

/** A key that was appended to is read as its list. */
const changes = (op: Command['op'], isList: boolean): boolean =>
  isList ? op === 'append' : op === 'write' || op === 'cas'

/** By the newest log that there is: nobody tells a server that it was taken out. */
export function keepsCopies({ id, context }: NodeState<Server>, _key?: string, servers: Servers = []): boolean {
  const newest = servers.reduce(
    (one, { context: other }) =>
      isUpToDate(one.log, termAt(other.log, other.log.length), other.log.length) ? other : one,
    context,
  )
  return newest.members.includes(id)
}
type Servers = readonly NodeState<Server>[]

// ------------------------------------------------------------- messages

export function label(sent: Rpc | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'requestVote':
      return {
        text: sent.preVote ? `could I win term ${sent.term}?` : `vote for me, term ${sent.term}`,
        routine: false,
      }
    case 'requestVoteReply':
      return { text: `${sent.granted ? 'yes' : 'no'}, term ${sent.term}`, routine: false }
    case 'appendEntries':
      return sent.entries.length === 0
        ? { text: `heartbeat, term ${sent.term}`, routine: true }
        : {
            text: `Append ${entries(sent.entries)}, term ${sent.term}`,
            routine: false,
            carries: sent.entries.flatMap(({ command }) => command?.id ?? []),
          }
    case 'appendEntriesReply':
      return sent.success
        ? { text: `stored up to ${sent.index}`, routine: true }
        : { text: `refused ${sent.index}, term ${sent.term}`, routine: false }
    default:
      return undefined
  }
}

function entries(sent: readonly Entry[]): string {
  const [first] = sent
  if (sent.length > 1 || !first) return `${sent.length} entries`
  const { command, members } = first
  if (members) return `${members.length} members`
  if (!command) return 'no-op'
  return command.op === 'read' ? `read ${command.key}` : deed(command)
}

/** What full pieces of a log have come to. */
type Known<T> = WeakMap<readonly Entry[], readonly T[]>

/**
 * What the entries of a log come to, in order and piece by piece; null leaves one out. A full piece that is committed and in which
 * every entry had its effect never changes again, so it is remembered: logs grow long, and are looked at after each event.
 */
function viewEntries<T>(
  { log, commitIndex, store }: Server,
  known: Known<T>,
  make: (entry: Entry, index: number, isCommitted: boolean) => T | null,
): readonly (readonly T[])[] {
  const parts: (readonly T[])[] = []
  let before = 0
  const made = (piece: readonly Entry[]): readonly T[] =>
    piece.map((entry, i) => make(entry, before + i + 1, before + i + 1 <= commitIndex)).filter((item) => item !== null)
  for (const piece of log.full) {
    const until = before + piece.length
    const isSettled = until <= commitIndex && !store.idle.some((index) => index > before && index <= until)
    const part = (isSettled ? known.get(piece) : undefined) ?? made(piece)
    if (isSettled) known.set(piece, part)
    parts.push(part)
    before = until
  }
  parts.push(made(log.tail))
  return parts
}
