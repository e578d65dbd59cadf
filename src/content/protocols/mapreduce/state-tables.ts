import type {
  MessageComplexity,
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { formatMapReduceTask, type MapReduceConfig, type MapReduceMessage, type MapReduceState } from './definitions.ts'
import { getMapReduceTaskTable, MAPREDUCE_TASK_STYLES } from './view.ts'
import { formatWordCounts, getInputSplits } from './word-count.ts'

type Input = StateTableInput<MapReduceState, MapReduceConfig>
type Task = ReturnType<typeof getMapReduceTaskTable>[number]

const MAX_PAIRS_IN_CELL = 4

/** Returns a completed task's output as it is stored now: on a worker's disk, or in the shared store. */
function getOutputText(
  { servers }: Input,
  { job }: MapReduceState,
  { kind, index, state, workers }: Task,
): string | null {
  if (kind === 'reduce') {
    const disk = servers.find(({ context }) => context.role === 'store')?.context.disk
    const writes = disk?.job === job ? disk.writes.filter(({ reduce }) => reduce === index) : []
    return writes.length > 0
      ? formatWordCounts(
          writes.flatMap(({ pairs }) => pairs),
          MAX_PAIRS_IN_CELL,
        )
      : null
  }
  if (state !== 'completed') return null
  const output = servers.find(({ id }) => id === workers[0])?.context.outputs.find(({ map }) => map === index)
  return output?.partitions.map((pairs) => formatWordCounts(pairs, MAX_PAIRS_IN_CELL)).join(' | ') ?? 'unavailable'
}

function getTaskTable(input: Input): StateTable {
  const coordinator = input.servers.find(({ context }) => context.role === 'coordinator')?.context
  const rows = (coordinator ? getMapReduceTaskTable(coordinator) : []).map((task) => ({
    label: formatMapReduceTask(task),
    cells: [
      { text: task.state, status: MAPREDUCE_TASK_STYLES[task.state] },
      task.workers.join(', ') || null,
      coordinator ? getOutputText(input, coordinator, task) : null,
    ],
  }))
  return {
    title: 'Tasks',
    columns: ['state', 'worker', 'output'].map((label) => ({ label })),
    rows,
    footnote:
      rows.length > 0
        ? 'The coordinator knows only the states and workers. A | separates the partitions.'
        : 'The coordinator has no job.',
  }
}

function getMessageFields(message: MapReduceMessage): readonly MessageCardField[] {
  switch (message.type) {
    case 'assign':
      return [
        ['task', formatMapReduceTask(message)],
        ...(message.locations ?? []).map(
          ({ map, worker }) => [`M${map}`, worker ? `on ${worker}` : 'not completed'] as const,
        ),
      ]
    case 'done':
      return [['task', formatMapReduceTask(message)]]
    case 'location':
      return [[`M${message.map}`, `on ${message.worker}`]]
    case 'fetch':
      return [['partition', `M${message.map} for R${message.reduce}`]]
    case 'partition':
      return [
        ['partition', `M${message.map} for R${message.reduce}`],
        ['pairs', formatWordCounts(message.pairs)],
      ]
    case 'write':
    case 'commit':
      return [
        ['task', `R${message.reduce}`],
        ['output', formatWordCounts(message.pairs)],
      ]
    case 'committed':
      return [['task', `R${message.reduce}`]]
    case 'pong':
      return message.hasRestarted ? [['restarted', 'yes']] : []
    default:
      return []
  }
}

function getMessageCost({ config }: Input): MessageComplexity {
  const [m, r] = [getInputSplits(config).length, config.reduceTasks]
  const [tasks, shuffle, commits] = [`M + R = ${m + r}`, `≤ M × R = ${m * r}`, `R = ${r}`]
  return {
    per: 'per job',
    byType: { assign: tasks, done: tasks, fetch: shuffle, partition: shuffle, commit: commits, committed: commits },
    total: `≤ 2M + 4R + 2MR = ${2 * m + 4 * r + 2 * m * r}`,
    footnote: 'Without pings, faults or backup tasks. A worker reads a partition on its own disk without a message.',
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getTaskTable(input)],
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
