import type { MessageLabel, NodeId, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type CollectionVisualItem,
  type ProtocolVisual,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatMapReduceTask, type MapReduceMessage, type MapReduceState, type MapReduceTask } from './definitions.ts'
import { formatWordCounts, type WordCountPair } from './word-count.ts'

export function viewMapReduceNode({
  context: { role, map, reduce },
  leaf,
}: NodeState<MapReduceState>): NodeRoleDisplay {
  const phase = /(map|reduce)Phase/.exec(leaf.path)?.[1]
  if (role === 'coordinator') return { kind: 'leader', label: phase ? `${phase} phase` : 'coordinator', timer: 'ping' }
  if (role === 'store') return { kind: 'other', label: 'store' }
  const tasks = [...(reduce ? [`R${reduce.index}`] : []), ...(map === null ? [] : [`M${map}`])]
  const label = tasks.length > 0 ? leaf.path.slice(leaf.path.lastIndexOf('.') + 1) : 'idle'
  return {
    kind: 'follower',
    label,
    timer: map === null ? 'reduce' : 'map',
    ...(tasks.length > 0 && { detail: tasks.join(' + ') }),
  }
}

interface TaskRecord extends MapReduceTask {
  readonly state: 'idle' | 'in progress' | 'completed'
  readonly workers: readonly NodeId[]
}

/** Returns the coordinator's task table (§3.2). */
export function getMapReduceTaskTable({ locations, reducedBy, workers }: MapReduceState): readonly TaskRecord[] {
  const toRecord = (task: MapReduceTask, completedBy: readonly NodeId[]): TaskRecord => {
    if (completedBy.length > 0) return { ...task, state: 'completed', workers: completedBy }
    const runners = workers.flatMap((worker) => (worker[task.kind] === task.index ? worker.id : []))
    return { ...task, state: runners.length > 0 ? 'in progress' : 'idle', workers: runners }
  }
  return [
    ...[...new Set(locations.map(({ map }) => map))].map((index) =>
      toRecord(
        { kind: 'map', index },
        locations.flatMap(({ map, worker }) => (map === index && worker) || []),
      ),
    ),
    ...reducedBy.map((by, index) => toRecord({ kind: 'reduce', index }, by ? [by] : [])),
  ]
}

export const MAPREDUCE_TASK_STYLES = { idle: 'plain', 'in progress': 'open', completed: 'sure' } as const

const toItems = (pairs: readonly WordCountPair[], state: 'plain' | 'open' | 'sure'): readonly CollectionVisualItem[] =>
  pairs.map((pair, at) => ({ at, text: formatWordCounts([pair]), state }))

/** Shows the coordinator's tasks, the store's output, and a worker's reduce input or else its map output. */
export function getMapReduceVisuals({ context }: NodeState<MapReduceState>): readonly ProtocolVisual[] {
  const { role, disk, reduce, outputs } = context
  if (role === 'store')
    return [
      createCollectionRowVisual('output', 'Output', toItems(disk?.writes.flatMap(({ pairs }) => pairs) ?? [], 'sure')),
    ]
  if (role === 'coordinator') {
    const items = getMapReduceTaskTable(context).map((task, at) => {
      const text = formatMapReduceTask(task)
      return { at, text, state: MAPREDUCE_TASK_STYLES[task.state], description: `${text}: ${task.state}.` }
    })
    return [createCollectionRowVisual('tasks', 'Tasks', items)]
  }
  if (!reduce)
    return [
      createCollectionRowVisual(
        'mapOutput',
        'Map output',
        toItems(
          outputs.flatMap(({ partitions }) => partitions.flat()),
          'plain',
        ),
      ),
    ]
  return [
    createCollectionRowVisual(
      'reduceInput',
      'Reduce input',
      toItems(
        reduce.inputs.flatMap(({ pairs }) => pairs),
        'open',
      ),
    ),
  ]
}

const MAX_PAIRS_IN_LABEL = 3

function getMessageText(message: MapReduceMessage | ClientServerMessage): string | undefined {
  switch (message.type) {
    case 'assign':
    case 'done':
      return `${message.type.toUpperCase()} ${formatMapReduceTask(message)}`
    case 'location':
    case 'fetch':
      return `${message.type.toUpperCase()} M${message.map}`
    case 'partition':
      return formatWordCounts(message.pairs, MAX_PAIRS_IN_LABEL)
    case 'write':
    case 'commit':
      return `${message.type.toUpperCase()} R${message.reduce}`
    case 'committed':
    case 'ping':
    case 'pong':
      return message.type.toUpperCase()
    default:
      return undefined
  }
}

export function labelMapReduceMessage(message: MapReduceMessage | ClientServerMessage): MessageLabel | undefined {
  const text = getMessageText(message)
  return text === undefined ? undefined : { text, routine: ['ping', 'pong', 'committed'].includes(message.type) }
}
