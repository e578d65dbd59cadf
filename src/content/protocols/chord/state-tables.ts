import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { ChordMessage, ChordNodeState } from './definitions.ts'
import { getFingerStart } from './identifier-ring.ts'
import { getChordIdOfPeer, getLiveSuccessor, getOwnChordId, isChordPeerUnsuspected } from './rules/lookup.ts'

/** Returns the selected peer, or else the one that last forwarded a client's lookup in progress, or else the first. */
function findShownPeer({ servers, selected }: StateTableInput<ChordNodeState>): NodeState<ChordNodeState> | undefined {
  const getHops = ({ context }: NodeState<ChordNodeState>) =>
    Math.max(0, ...context.pending.map(({ lookup }) => (typeof lookup?.of === 'string' ? lookup.way.length : 0)))
  const running = servers.filter(({ up }) => up !== 'down').toSorted((a, b) => getHops(b) - getHops(a))
  return servers.find(({ id }) => id === selected) ?? running[0] ?? servers[0]
}

const formatPeer = (state: ChordNodeState, peer: NodeId): string => `${peer} (${getChordIdOfPeer(state, peer)})`

function getFingerCell(state: ChordNodeState, index: number): StateTableCell | null {
  const peer = state.fingers[index]
  if (peer === undefined) return null
  const isInUse =
    state.fingers.lastIndexOf(peer) === index &&
    state.pending.some(({ to, lookup }) => to === peer && typeof lookup?.of === 'string')
  const status = isChordPeerUnsuspected(state, peer) ? (isInUse ? 'open' : 'plain') : 'out'
  return { text: formatPeer(state, peer), status }
}

function describeNeighbors(state: ChordNodeState): string {
  const { predecessor, successors } = state
  const list = successors.map(
    (id) => `${getChordIdOfPeer(state, id)}${isChordPeerUnsuspected(state, id) ? '' : ' (suspected)'}`,
  )
  return `Predecessor: ${predecessor ? getChordIdOfPeer(state, predecessor.id) : 'nil'}. Successors: ${list.join(', ') || 'none'}.`
}

/** Shows a finger table as in Figure 3 of the Chord paper. */
function getFingerTable({ id, up, context }: NodeState<ChordNodeState>): StateTable {
  const getStart = (index: number) => getFingerStart(context.ring, getOwnChordId(context), index)
  return {
    title: `Finger table of ${id} (ID ${getOwnChordId(context)})`,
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
const getRingTable = ({ servers }: StateTableInput<ChordNodeState>): StateTable => ({
  title: 'Ring pointers',
  columns: ['ID', 'predecessor', 'successor'].map((label) => ({ label })),
  rows: servers.map(({ id, up, context }) => ({
    label: id,
    cells: [
      String(getOwnChordId(context)),
      ...[context.predecessor?.id, getLiveSuccessor(context)].map((peer) =>
        up === 'down' ? null : peer === undefined ? 'nil' : formatPeer(context, peer),
      ),
    ],
  })),
})

function getMessageFields(message: ChordMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'find': {
      const { point, way, asker, of } = message.search
      return [
        ['id', String(point)],
        ['for', typeof of === 'number' ? `finger[${of + 1}] of ${asker}` : asker],
        ['path', way.join(' → ')],
        ['to the owner', message.isLast ? 'yes' : 'no'],
      ]
    }
    case 'found':
      return [['i', String(message.finger + 1)]]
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
  tables(input: StateTableInput<ChordNodeState>) {
    const peer = findShownPeer(input)
    return [peer?.context.fingers.length ? getFingerTable(peer) : getRingTable(input)]
  },
  messageFields: getMessageFields,
}
