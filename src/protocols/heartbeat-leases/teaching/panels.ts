import {
  getLeaseDriftBoundPpm,
  getNotesEmittedInStep,
  type MessageCardField,
  type NodeId,
  type NodeState,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { getLease } from '../protocol.ts'
import { getDeadlines, getKeyOwner, type Peer, type State } from '../server.ts'
import { formatMs, type Config, type Message, type NoteName, type On } from '../spec.ts'

/** The leases follow Gray and Cheriton 1989, and the indirect probes follow §3.1 of the SWIM paper. */
const text = `
# Failure detector
every heartbeat interval                     @ do:broadcastHeartbeat routine only:watch=everyone
  send a heartbeat to all other nodes
worker: every heartbeat interval             @ do:requestLease !on:invite routine only:watch=first
  send heartbeat(sentAt) to the monitor
on a heartbeat from p                        @ do:onHeartbeat routine
  lastHeard[p] := now                        @ show:heard routine
  if p was declared dead, trust it again     @ note:back
  renew p’s lease on its tasks               @ send:grant routine only:watch=first
when now − lastHeard[p] ≥ timeout            @ line:overdue
  if p’s window is full, the timeout is when φ reaches the threshold   @ line:isEstimated only:detector=accrual
  ask k trusted nodes to probe p             @ send:probe show:helpers only:watch=everyone only:helpers
  if there are none, declare p dead          @ note:dropped only:watch=everyone only:helpers
  declare p dead                             @ note:dropped only:watch=everyone only:!helpers
  declare p dead                             @ note:dropped only:watch=first
on probe(p), ping p                          @ do:onProbe only:watch=everyone only:helpers
on ping, send a pong                         @ do:onPing only:watch=everyone only:helpers
on p’s pong, send the asker a probe ack      @ do:onPong only:watch=everyone only:helpers
on a probe ack for p                         @ do:onProbeAck only:watch=everyone only:helpers
  lastHeard[p] := now, route via the helper  @ show:reached
on probe timeout, declare p dead             @ do:dropUnreachedPeers show:unreached only:watch=everyone only:helpers

# Leases
for each task of a dead worker               @ line:orphan only:watch=first
  once its lease and the margin are over     @ check:leases
  give it to the least loaded worker         @ note:handsOver show:newOwner
worker: on a new task, heartbeat now         @ on:invite send:beat only:watch=first
worker: on lease(tasks, sentAt)              @ on:grant routine only:watch=first
  ignore it if outdated or expired           @ line:ignored
  expiry := now + lease duration             @ set:lease routine only:leases
    − (now − sentAt)                         @ show:expiry routine rule:count-from-request
  start the new tasks                        @ note:takesTask
  stop the tasks that are not listed         @ note:losesTask
worker: for each unit of work                @ on:workTimeout routine only:watch=first
  if now ≥ expiry, stop instead              @ check:look-before-work only:leases
  work on each task                          @ set:work routine
worker: at expiry, stop all tasks            @ on:leaseTimeout set:lease show:expired rule:leases only:watch=first

## Startup and client requests
on start, lastHeard[p] := now for all p      @ do:startDetector routine
  assign the tasks, or load them from disk   @ do:assignTasks routine only:watch=first
on a request for node p                      @ on:request show:requestedNode
  if p is this node, respond                 @ send:response !note:refuses
  if p is declared dead, reject it           @ note:refuses
  otherwise forward it toward p              @ send:forward
on a forwarded request, answer or pass it on @ on:forward
on its response, pass it back                @ on:answer
`

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>

const formatExpiry = (state: State): string => formatMs(getLease(state)?.expiresAt ?? 0)

const values = {
  heard: ({ event }: Step<'beat'>) => `lastHeard[${event.from}] is ${formatMs(event.mono)}`,
  helpers: (step: Step) => `sent to ${getNotesEmittedInStep(step, 'probes')[0]?.['helpers']}`,
  reached: ({ event }: Step<'reached'>) => `${event.from} reached ${event.message.target}`,
  unreached: (step: Step) =>
    getNotesEmittedInStep(step, 'droppedAfterProbe')
      .map(({ peer }) => peer)
      .join(', ') || undefined,
  newOwner: (step: Step) =>
    getNotesEmittedInStep(step, 'handsOver')
      .map(({ task, next }) => `task ${task} goes to ${next}`)
      .join(', '),
  expiry: ({ after, event }: Step<'grant'>) =>
    `sentAt is ${formatMs(event.message.askedAt)}, expiry is ${formatExpiry(after)}`,
  expired: ({ before, event }: Step) => `now is ${formatMs(event.mono)}, expiry is ${formatExpiry(before)}`,
  requestedNode: ({ before, event }: Step<'request'>) => `p is ${getKeyOwner(event.message.key ?? '', before.members)}`,
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ watch, clockMarginPct }: Config) => ({
    timing:
      watch === 'first'
        ? `asynchronous, so a live node can be declared dead; leases need clocks that drift by at most ${getLeaseDriftBoundPpm(100, clockMarginPct)} ppm`
        : 'asynchronous, so a live node can be declared dead',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery',
  }),
  text,
  values,
}

// State tables

type Input = StateTableInput<State, Config>

/** The largest group for which every node's view of every other node is shown. */
const MAX_MATRIX_SIZE = 5

const STATUS_CELLS: Readonly<Record<Peer['status'], StateTableCell>> = {
  trusted: { text: 'alive', status: 'plain' },
  probed: { text: 'suspect', status: 'uncertain' },
  dropped: { text: 'dead', status: 'out' },
}

const formatTasks = (tasks: readonly string[]): string => tasks.map((task) => `T${task}`).join(' ') || '–'

const getAssignedTasks = ({ disk }: State, worker: NodeId): readonly string[] =>
  Object.entries(disk ?? {}).flatMap(([task, { node }]) => (node === worker ? [task] : []))

/** Shows one node's failure detector, with one row for each node that it monitors. */
function getDetectorTable({ id: self, context }: NodeState<State>, { servers, config }: Input): StateTable {
  const deadlines = new Map(getDeadlines(context.peers, 'trusted', config).map(({ id, at }) => [id, at]))
  const hasTasks = context.disk !== null
  return {
    title: `Failure detector of ${self}`,
    columns: ['lastHeard', 'deadline', 'status', ...(hasTasks ? ['assigned'] : [])].map((label) => ({ label })),
    rows: servers
      .filter(({ id }) => id !== self)
      .map(({ id }) => {
        const peer = context.peers[id]
        const deadline = deadlines.get(id)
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
  rows: servers.slice(1).map(({ id, context }) => {
    const lease = getLease(context)
    const tasks = formatTasks(lease?.assignments.map(({ task }) => task) ?? [])
    return { label: id, cells: [tasks, lease && config.rules['leases'] ? formatMs(lease.expiresAt) : '–'] }
  }),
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
  const isCentral = first.up === 'down' ? config.watch === 'first' : first.context.kind === 'monitor'
  if (isCentral) return [getDetectorTable(first, input), getLeaseTable(input)]
  if (servers.length <= MAX_MATRIX_SIZE) return [getViewMatrix(input)]
  return [getDetectorTable(servers.find(({ id }) => id === selected) ?? first, input)]
}

function getMessageFields(message: Message): readonly MessageCardField[] | undefined {
  if (message.type === 'beat') return [['sentAt', formatMs(message.askedAt)]]
  if (message.type !== 'grant') return undefined
  return [
    ['tasks', formatTasks(message.loans.map(({ task }) => task))],
    ['sentAt', formatMs(message.askedAt)],
  ]
}

export const stateTables: StateTableDefinition = { tables: getTables, messageFields: getMessageFields }
