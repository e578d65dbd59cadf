import { microsToMs, type Micros, type NodeId, type NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { HeartbeatConfig, HeartbeatMessage, HeartbeatState, MonitoredPeer } from './definitions.ts'
import { getSuspicionDeadlines } from './failure-detector.ts'

type Input = StateTableInput<HeartbeatState, HeartbeatConfig>

/** The largest group for which every node's view of every other node is shown. */
const MAX_MATRIX_SIZE = 5

const STATUS_CELLS: Readonly<Record<MonitoredPeer['status'], StateTableCell>> = {
  trusted: { text: 'alive', status: 'plain' },
  probed: { text: 'suspect', status: 'doubt' },
  dropped: { text: 'dead', status: 'out' },
}

const formatMs = (us: Micros): string => `${Math.round(microsToMs(us))} ms`
const formatTasks = (tasks: readonly string[]): string => tasks.map((task) => `T${task}`).join(' ') || '–'

const getAssignedTasks = ({ disk }: HeartbeatState, worker: NodeId): readonly string[] =>
  Object.entries(disk ?? {}).flatMap(([task, { node }]) => (node === worker ? [task] : []))

/** Shows one node's failure detector, with one row for each node that it monitors. */
function getDetectorTable({ id: self, context }: NodeState<HeartbeatState>, { servers, config }: Input): StateTable {
  const deadlines = new Map(getSuspicionDeadlines(context.peers, 'trusted', config))
  const hasTasks = context.disk !== null
  return {
    title: `Failure detector of ${self}`,
    columns: ['lastHeard', 'deadline', 'status', ...(hasTasks ? ['assigned'] : [])].map((label) => ({ label })),
    rows: servers
      .filter(({ id }) => id !== self)
      .map(({ id }) => {
        const [peer, deadline] = [context.peers[id], deadlines.get(id)]
        const cells = [
          peer ? formatMs(peer.lastHeartbeatAt) : '–',
          deadline === undefined ? '–' : formatMs(deadline),
          peer ? STATUS_CELLS[peer.status] : '–',
        ]
        return { label: id, cells: hasTasks ? [...cells, formatTasks(getAssignedTasks(context, id))] : cells }
      }),
  }
}

const getLeaseTable = ({ servers, config }: Input): StateTable => ({
  title: 'Workers',
  columns: [{ label: 'working on' }, { label: 'lease expiry' }],
  rows: servers.slice(1).map(({ id, context: { lease } }) => ({
    label: id,
    cells: [
      formatTasks(lease?.assignments.map(({ task }) => task) ?? []),
      lease && config.rules['leases'] ? formatMs(lease.expiresAt) : '–',
    ],
  })),
  footnote: 'Each node reads its times from its own clock.',
})

const getViewMatrix = ({ servers }: Input): StateTable => ({
  title: 'Failure detectors',
  columns: servers.map(({ id }) => ({ label: id })),
  rows: servers.map(({ id, context: { peers } }) => ({
    label: id,
    cells: servers.map(({ id: other }) => {
      const peer = peers[other]
      return peer ? { ...STATUS_CELLS[peer.status], detail: formatMs(peer.lastHeartbeatAt) } : null
    }),
  })),
  footnote: 'Each row is one node’s view, with lastHeard on its own clock.',
})

function getTables(input: Input): readonly StateTable[] {
  const { servers, selected, config } = input
  const [first] = servers
  if (!first) return [getViewMatrix(input)]
  // A node keeps the monitoring scheme that it started with, even if the setting changes.
  const isCentral = first.leaf.path === 'booting' ? config.watch === 'first' : first.leaf.path === 'monitor'
  if (isCentral) return [getDetectorTable(first, input), getLeaseTable(input)]
  if (servers.length <= MAX_MATRIX_SIZE) return [getViewMatrix(input)]
  return [getDetectorTable(servers.find(({ id }) => id === selected) ?? first, input)]
}

function getMessageFields(message: HeartbeatMessage): readonly MessageCardField[] | undefined {
  if (message.type === 'beat') return [['sentAt', formatMs(message.askedAt)]]
  if (message.type !== 'grant') return undefined
  return [
    ['tasks', formatTasks(message.loans.map(({ task }) => task))],
    ['sentAt', formatMs(message.askedAt)],
  ]
}

export const stateTables: StateTableDefinition = { tables: getTables, messageFields: getMessageFields }
