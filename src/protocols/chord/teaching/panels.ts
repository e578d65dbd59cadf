import type {
  MessageCardField,
  NodeState,
  Pseudocode,
  PseudocodeHandledEvent,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '#kit'
import { formatPeer, getFingerStart, getId, getOwnId } from '../identifier-ring.ts'
import { getLiveSuccessor, isForClient, isUnsuspected, type Message, type NoteName, type State } from '../protocol.ts'

/** Follows Figures 4 and 7 of the Chord paper, with recursive lookups. `n` is the peer that runs the code. */
const text = `
# Lookup (recursive variant)
n.find_successor(id)                         @ note:begins | on:find | on:answerTimeout line:findSuccessor
  if id ∈ (predecessor, n], or the sender found that n is the owner   @ line:isOwner
    return n
  else if id ∈ (n, successor]                @ line:isSuccessorOwner
    forward to successor, as the owner
  else forward to                            @ line:forward
    the closest finger that precedes id      @ line:finger rule:fingers
    or, if there is none, to successor       @ line:noFinger
  if all of these are suspected, fail        @ note:isStuck
on lookup, send an ack                       @ on:find routine
on timeout, suspect the silent peer          @ note:passesOver show:suspects
  skip it in the finger table                @ only:fingers
  use the next successor in the list         @ line:nextSuccessor rule:several-successors

# Joining
n.join(n′), repeated until it ends           @ note:joins | note:isOutside
  predecessor := nil                         @ note:joins
  ask n′ to find_successor(n)                @ note:joins
  until then, reject the clients’ lookups    @ note:isOutside
on join’s result s                           @ on:joined
  if s has the same ID, give up              @ note:isIdTaken
  successor := s, and stabilize at once      @ note:joined

# Stabilization
n.stabilize(), periodically                  @ on:stabiliseTimeout send:check routine
  notify successor, ask for its predecessor  @ on:stabiliseTimeout send:check routine
    (in the paper, notify comes after the reply)   @ routine
  if predecessor is silent for 3 periods     @ set:predecessor show:silentPredecessor
    predecessor := nil
n.notify(n′)                                 @ on:check routine
  if predecessor is nil or n′ ∈ (predecessor, n)   @ line:isCloserPredecessor
    predecessor := n′
  reply with the old predecessor x and the successor list
on that reply from s                         @ on:about routine
  if x ∈ (n, s) and x is not suspected       @ line:isCloserSuccessor
    successor := x
  else successor := s                        @ line:adoptsSender
  append s’s successors to the list          @ routine rule:several-successors
n.fix_fingers(), periodically                @ on:fingersTimeout set:nextFinger routine rule:fingers
  for the next i, look up n + 2^(i−1)        @ line:fingerStart routine
on the result, finger[i] := its owner        @ on:found | on:find set:fingers | on:fingersTimeout set:fingers | on:answerTimeout set:fingers routine only:fingers
  the entry changes                          @ line:changedFinger

## Bookkeeping
an initial peer starts with full tables      @ on:start routine
  (unlike in the paper, its ID is not a hash of its address)   @ routine
on an ack, stop waiting for that peer        @ on:got routine
on timeout, route any overdue lookups again  @ on:answerTimeout routine
`

type Step = PseudocodeHandledEvent<State>

const values = {
  suspects: ({ before, after }: Step) =>
    after.suspected
      .slice(before.suspected.length)
      .map(({ id }) => formatPeer(after, id))
      .join(', '),
  silentPredecessor: ({ before }: Step) => formatPeer(before, before.predecessor?.id ?? ''),
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'partially synchronous; a peer that misses a timeout is skipped',
    links: 'may lose, duplicate and reorder messages; a partition can split the ring for good',
    failures: 'crash-recovery; each peer needs one live peer in its successor list',
  }),
  text,
  values,
}

// State tables

/** Returns the selected peer, or else the one that last forwarded a client's lookup in progress, or else the first. */
function findShownPeer({ servers, selected }: StateTableInput<State>): NodeState<State> | undefined {
  const getHops = ({ context }: NodeState<State>) =>
    Math.max(0, ...context.pending.map(({ lookup }) => (typeof lookup?.of === 'string' ? lookup.way.length : 0)))
  const running = servers.filter(({ up }) => up !== 'down').toSorted((a, b) => getHops(b) - getHops(a))
  return servers.find(({ id }) => id === selected) ?? running[0] ?? servers[0]
}

function getFingerCell(state: State, index: number): StateTableCell | null {
  const peer = state.fingers[index]
  if (peer === undefined) return null
  const isInUse =
    state.fingers.lastIndexOf(peer) === index &&
    state.pending.some(({ to, lookup }) => to === peer && isForClient(lookup))
  const status = isUnsuspected(state, peer) ? (isInUse ? 'open' : 'plain') : 'out'
  return { text: formatPeer(state, peer), status }
}

function describeNeighbors(state: State): string {
  const { predecessor, successors } = state
  const list = successors.map((id) => `${getId(state, id)}${isUnsuspected(state, id) ? '' : ' (suspected)'}`)
  return `Predecessor: ${predecessor ? getId(state, predecessor.id) : 'nil'}. Successors: ${list.join(', ') || 'none'}.`
}

/** Shows a finger table as in Figure 3 of the Chord paper. */
function getFingerTable({ id, up, context }: NodeState<State>): StateTable {
  const getStart = (index: number) => getFingerStart(context.ring, getOwnId(context), index)
  return {
    title: `Finger table of ${id} (ID ${getOwnId(context)})`,
    columns: ['start', 'interval', 'successor'].map((label) => ({ label })),
    rows: Array.from({ length: context.ring.bits }, (_, i) => ({
      label: `i = ${i + 1}`,
      cells: [
        String(getStart(i)),
        `[${getStart(i)}, ${getStart(i + 1)})`,
        up === 'down' ? null : getFingerCell(context, i),
      ],
    })),
    legend: { open: 'next hop of a lookup', out: 'suspected' },
    footnote: up === 'down' ? 'A crashed peer keeps no routing state.' : describeNeighbors(context),
  }
}

/** Shows the ring pointers, which are all the routing state if the peers keep no finger tables. */
const getRingTable = ({ servers }: StateTableInput<State>): StateTable => ({
  title: 'Ring pointers',
  columns: ['ID', 'predecessor', 'successor'].map((label) => ({ label })),
  rows: servers.map(({ id, up, context }) => ({
    label: id,
    cells: [
      String(getOwnId(context)),
      ...[context.predecessor?.id, getLiveSuccessor(context)].map((peer) =>
        up === 'down' ? null : peer === undefined ? 'nil' : formatPeer(context, peer),
      ),
    ],
  })),
})

function getMessageFields(message: Message): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'find': {
      const { point, way, asker, of } = message.search
      return [
        ['id', String(point)],
        [
          'for',
          typeof of === 'number' ? `finger[${of + 1}] of ${asker}` : of === null ? `the join of ${asker}` : asker,
        ],
        ['path', way.join(' → ')],
        ['to the owner', message.isLast ? 'yes' : 'no'],
      ]
    }
    case 'found':
      return [['i', String(message.finger + 1)]]
    case 'joined':
      return [['successors', message.successors.join(', ')]]
    case 'about':
      return [
        ['predecessor', message.predecessor ?? 'nil'],
        ['successors', message.successors.join(', ')],
      ]
    case 'got':
    case 'check':
      return []
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables(input: StateTableInput<State>) {
    const peer = findShownPeer(input)
    return [peer?.context.fingers.length ? getFingerTable(peer) : getRingTable(input)]
  },
  messageFields: getMessageFields,
}
