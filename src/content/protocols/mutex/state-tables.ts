import type { NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageComplexity,
  MessageCardField,
  StateTableGraph,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { groupBy } from '../../../lib/lists.ts'
import type { MutexConfig, MutexMessage, MutexNodeState, MutexRequest } from './definitions.ts'
import { formatMutexRequest, formatNodeList, getMutexPhase, shortenNodeId } from './request-and-phase-helpers.ts'
import { findMaekawaDeadlock, getMaekawaWaitForEdges } from './wait-for-graph.ts'

type Input = StateTableInput<MutexNodeState, MutexConfig>
type Node = NodeState<MutexNodeState>
type Column = readonly [label: string, getCell: (node: MutexNodeState) => StateTableCell | string | null]

const STATUS_BY_PHASE = { released: undefined, wanted: 'open', held: 'sure' } as const

function getStateCell(node: Node): StateTableCell | null {
  if (node.up === 'down') return null
  const phase = getMutexPhase(node)
  const status = STATUS_BY_PHASE[phase]
  return { text: phase.toUpperCase(), ...(status && { status }) }
}

/** Shows the first `max` items. The description has more. */
const createListCell = (items: readonly string[], max: number, description = formatNodeList(items)) =>
  items.length === 0
    ? null
    : { text: `${items.slice(0, max).join(' ')}${items.length > max ? ` +${items.length - max}` : ''}`, description }

const createQueueCell = (queue: readonly MutexRequest[], max: number) =>
  createListCell(
    queue.map(({ node }) => node),
    max,
    formatNodeList(queue.map(formatMutexRequest)),
  )

const createCountCell = ({ request, permissions }: MutexNodeState, needed: number): StateTableCell | null =>
  request && { text: `${permissions.length}/${needed}`, description: `From: ${formatNodeList(permissions)}` }

const clockColumns: readonly Column[] = [
  ['clock', ({ clock }) => String(clock)],
  ['T', ({ request }) => request && String(request.timestamp)],
]

const highestTokenColumn: Column = [
  'highest seen',
  ({ highestGeneration }) => (highestGeneration ? String(highestGeneration) : null),
]

function getColumns({ algorithm, regenerate, deadlockHandling }: MutexConfig): readonly Column[] {
  switch (algorithm) {
    case 'central':
      return []
    case 'token-ring':
      return [
        ['successor', ({ successor }) => successor],
        ['token', ({ token }) => (token === null ? null : regenerate ? String(token) : 'yes')],
        ...(regenerate ? [highestTokenColumn] : []),
      ]
    case 'lamport':
      return [
        ...clockColumns,
        ['later', (node) => createCountCell(node, node.others.length)],
        ['queue', ({ queue }) => createQueueCell(queue, 3)],
      ]
    case 'ricart-agrawala':
      return [
        ...clockColumns,
        ['replies', (node) => createCountCell(node, node.others.length)],
        ['deferred', ({ queue }) => createQueueCell(queue, 3)],
      ]
    case 'maekawa':
      return [
        ['set', ({ votingSet }) => createListCell(votingSet.map(shortenNodeId), 5, formatNodeList(votingSet))],
        ...(deadlockHandling ? clockColumns.slice(1) : []),
        ['votes', (node) => createCountCell(node, node.votingSet.length)],
        ['voted for', ({ votedFor }) => votedFor && { text: votedFor.node, description: formatMutexRequest(votedFor) }],
        ['queue', ({ queue }) => createQueueCell(queue, 2)],
      ]
  }
}

const FOOTNOTES: Readonly<Partial<Record<MutexConfig['algorithm'], string>>> = {
  lamport: 'T is the request’s timestamp. “later” counts the nodes that have sent a later message.',
  'ricart-agrawala': 'T is the timestamp of the node’s own request.',
}

function getProcessTable({ servers, config }: Input): StateTable {
  const columns = getColumns(config)
  const footnote = FOOTNOTES[config.algorithm]
  return {
    title: 'Processes',
    columns: ['state', ...columns.map(([label]) => label)].map((label) => ({ label })),
    rows: servers
      .filter(({ context }) => context.job === 'process')
      .map((node) => ({
        label: node.id,
        cells: [
          getStateCell(node),
          ...columns.map(([, getCell]) => (node.up === 'down' ? null : getCell(node.context))),
        ],
      })),
    ...(footnote !== undefined && { footnote }),
  }
}

function getTables(input: Input): readonly StateTable[] {
  const { servers, config } = input
  const createTable = (title: string, nodes: readonly Node[], ...columns: readonly Column[]): StateTable => ({
    title,
    columns: columns.map(([label]) => ({ label })),
    rows: nodes.map(({ id, context }) => ({ label: id, cells: columns.map(([, getCell]) => getCell(context)) })),
  })
  const processes = getProcessTable(input)
  const special = servers.filter(({ context }) => context.job !== 'process')
  if (config.algorithm === 'central') {
    const queue: Column = ['queue', ({ disk }) => createListCell(disk.queue, 6)]
    return [createTable('Coordinator', special, ['holder', ({ disk }) => disk.holder], queue), processes]
  }
  if (special.length === 0) return [processes]
  return [processes, createTable('Shared resource', special, highestTokenColumn)]
}

function getMessageFields(message: MutexMessage): readonly MessageCardField[] | undefined {
  if (message.type !== 'reply') return undefined
  return [
    ['answers the request T', String(message.request)],
    ['timestamp', String(message.timestamp)],
  ]
}

const formatDelays = (client: string, synchronization: string): string =>
  `In message delays, the client delay is ${client} and the synchronization delay is ${synchronization}.`

function getMaekawaCost({ servers, config }: Input): MessageComplexity {
  const remoteVoters = servers.map(({ id, context }) => context.votingSet.filter((voter) => voter !== id).length)
  const [min, max] = [Math.min(...remoteVoters), Math.max(...remoteVoters)]
  const times = (factor: number) => (min === max ? `${factor * max}` : `${factor * min} to ${factor * max}`)
  const each = `K − 1 = ${times(1)}`
  const contention = config.deadlockHandling
    ? ' With contention, deadlock handling can raise the total to about 5(K − 1).'
    : ''
  return {
    per: 'per entry',
    byType: { request: each, grant: each, release: each },
    total: `3(K − 1) = ${times(3)}`,
    footnote: `K is the size of a voting set. A node’s own vote needs no messages; textbooks that count them give 3K.${contention} ${formatDelays('2', '2 through a third node')}`,
  }
}

function getMessageCost(input: Input): MessageComplexity {
  const others = input.servers.length - 1
  const each = `n − 1 = ${others}`
  const per = 'per entry'
  switch (input.config.algorithm) {
    case 'central':
      return { per, byType: { request: '1', grant: '1', release: '1' }, total: '3', footnote: formatDelays('2', '2') }
    case 'token-ring': {
      const footnote = `1 if every node is waiting. There is no upper bound, because an unused token keeps circulating. ${formatDelays('0 to n', '1 to n − 1')}`
      return { per, byType: { token: '1 or more' }, total: '1 or more', footnote }
    }
    case 'lamport':
      return {
        per,
        byType: { request: each, ack: each, release: each },
        total: `3(n − 1) = ${3 * others}`,
        footnote: formatDelays('2', '1'),
      }
    case 'ricart-agrawala':
      return {
        per,
        byType: { request: each, reply: each },
        total: `2(n − 1) = ${2 * others}`,
        footnote: formatDelays('2', '1'),
      }
    case 'maekawa':
      return getMaekawaCost(input)
  }
}

function getWaitForGraphs({ servers }: Input): readonly StateTableGraph[] {
  const waits = getMaekawaWaitForEdges(servers)
  if (waits.length === 0) return []
  const cycle = findMaekawaDeadlock(waits)
  const edges = [...groupBy(waits, ({ from, to }) => `${from} ${to}`).values()].flatMap((group) =>
    group.slice(0, 1).map(({ from, to }) => ({
      from,
      to,
      label: group.map(({ voter }) => voter).join(', '),
      isInCycle: group.some((wait) => cycle.includes(wait)),
    })),
  )
  return [
    {
      title: 'Wait-for graph',
      vertices: servers.map(({ id }) => id).filter((id) => edges.some(({ from, to }) => from === id || to === id)),
      edges,
      footnote: 'An arrow points to the node that holds a needed vote, and names the voter. No node knows this graph.',
    },
  ]
}

export const stateTables: StateTableDefinition = {
  tables: getTables,
  messageFields: getMessageFields,
  messageCost: getMessageCost,
  graphs: getWaitForGraphs,
}
