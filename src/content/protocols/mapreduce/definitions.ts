import type { Micros, NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { DEFAULT_WORD_COUNT_INPUT, type WordCountPair } from './word-count.ts'

type Pairs = readonly WordCountPair[]

export interface MapReduceTask {
  readonly kind: 'map' | 'reduce'
  readonly index: number
}

export const formatMapReduceTask = ({ kind, index }: MapReduceTask): string => `${kind === 'map' ? 'M' : 'R'}${index}`

/**
 * The worker that stores a map task's output, or null if the task is not completed. A job has a list of M locations,
 * and a position in that list is called an `entry`. The list grows only if the coordinator records a second DONE.
 */
interface MapOutputLocation {
  readonly map: number
  readonly worker: NodeId | null
}

/** One partition of a map task's output. `weight` is the count that this execution emitted for each word. */
interface MapOutputPartition {
  readonly map: number
  readonly weight: number
  readonly pairs: Pairs
}

/** `job` identifies a job by its start time on the coordinator's clock. `execution` numbers the job's assignments. */
export type MapReduceMessage =
  | { readonly type: 'ping' }
  | { readonly type: 'pong'; readonly hasRestarted?: true }
  | ({ readonly job: Micros } & (
      | (MapReduceTask & {
          readonly type: 'assign'
          readonly execution: number
          readonly locations?: readonly MapOutputLocation[]
        })
      | (MapReduceTask & { readonly type: 'done' })
      | { readonly type: 'location'; readonly entry: number; readonly map: number; readonly worker: NodeId }
      | { readonly type: 'fetch'; readonly entry: number; readonly map: number; readonly reduce: number }
      | (MapOutputPartition & { readonly type: 'partition'; readonly entry: number; readonly reduce: number })
      | (ReduceOutput & { readonly type: 'write' })
      | (ReduceOutput & { readonly type: 'commit' })
      | { readonly type: 'committed'; readonly reduce: number }
    ))

/** The lines that one execution of a reduce task adds to its output file. */
interface ReduceOutput {
  readonly reduce: number
  readonly execution: number
  readonly pairs: Pairs
}

/** The coordinator's record of a worker. A worker that runs a reduce task can also rerun a map task. */
export interface MapReduceWorkerRecord {
  readonly id: NodeId
  readonly isFailed: boolean
  /** True if the worker has sent anything since the last ping. */
  readonly hasResponded: boolean
  readonly map: number | null
  readonly reduce: number | null
  readonly freeSince: Micros
}

export interface RunningReduceTask {
  readonly index: number
  readonly execution: number
  readonly locations: readonly MapOutputLocation[]
  readonly inputs: readonly (MapOutputPartition & { readonly entry: number })[]
  /** The number of output lines already written to the final file. Always 0 with atomic rename. */
  readonly written: number
}

export interface MapReduceState {
  readonly self: NodeId
  readonly role: 'coordinator' | 'worker' | 'store'
  readonly coordinator: NodeId
  readonly store: NodeId
  readonly job: Micros | null

  // The coordinator's state.
  readonly workers: readonly MapReduceWorkerRecord[]
  readonly locations: readonly MapOutputLocation[]
  /** The worker that completed each reduce task, or null. */
  readonly reducedBy: readonly (NodeId | null)[]
  readonly executions: number

  // A worker's state. `outputs` is its local disk, which a crash makes unavailable.
  readonly map: number | null
  readonly reduce: RunningReduceTask | null
  readonly outputs: readonly { readonly map: number; readonly weight: number; readonly partitions: readonly Pairs[] }[]

  /** The shared store's output files. */
  readonly disk: { readonly job: Micros; readonly writes: readonly ReduceOutput[] } | null
}

/** The first server is the coordinator, the last is the shared store, and the others are workers. */
export function initMapReduceNode({ self, members, disk }: NodeBootInfo<MapReduceConfig>): MapReduceState {
  const [coordinator = self, store = self] = [members[0], members.at(-1)]
  return {
    self,
    role: self === coordinator ? 'coordinator' : self === store ? 'store' : 'worker',
    coordinator,
    store,
    job: null,
    workers: members
      .slice(1, -1)
      .map((id) => ({ id, isFailed: false, hasResponded: true, map: null, reduce: null, freeSince: 0 })),
    locations: [],
    reducedBy: [],
    executions: 0,
    map: null,
    reduce: null,
    outputs: [],
    disk: (disk as MapReduceState['disk'] | undefined) ?? null,
  }
}

export const MAX_MAP_TASKS = 32

const paper = (section: string) => `Dean & Ghemawat 2004, MapReduce, ${section}`

export const mapReduceSpec = defineProtocolSpec({
  types: {} as { state: MapReduceState; messages: MapReduceMessage },
  timers: ['ping', 'map', 'reduce'],
  settings: {
    input: {
      kind: 'text',
      default: '',
      example: DEFAULT_WORD_COUNT_INPUT,
      isFixed: true,
      label: 'Input text',
      help: 'The job counts these words. A | separates two splits. A word consists of letters and digits, and case matters.',
    },
    mapTasks: {
      kind: 'number',
      default: 0,
      min: 0,
      max: MAX_MAP_TASKS,
      step: 1,
      isFixed: true,
      label: 'Map tasks (M)',
      help: 'Divides the words evenly into this many splits. With 0, the | signs in the text define the splits.',
    },
    reduceTasks: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 16,
      step: 1,
      isFixed: true,
      label: 'Reduce tasks (R)',
      help: 'A word goes to the reduce task hash(word) mod R. The hash is the sum of its character codes: a = 97, b = 98.',
    },
    combiner: {
      kind: 'flag',
      default: false,
      label: 'Combiner',
      help: 'A map task adds up the counts of each word before it writes them, so fewer pairs are shuffled.',
    },
    backupTasks: {
      kind: 'flag',
      default: false,
      label: 'Backup tasks',
      help: 'When no task of a phase is idle, a free worker starts a second execution of a task that is in progress.',
    },
    nondeterministic: {
      kind: 'flag',
      default: false,
      isFixed: true,
      label: 'Nondeterministic map function',
      help: 'Each execution of a map task rolls a die and emits that number instead of 1. Two executions can then disagree.',
    },
    taskMs: { kind: 'number', default: 100, min: 1, max: 60_000, unit: 'ms', label: 'Task duration' },
    stragglerMs: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 600_000,
      unit: 'ms',
      label: 'Extra task duration on the last worker',
      help: 'Makes that worker a straggler. It still responds to pings at once.',
    },
    timeoutMs: {
      kind: 'number',
      default: 300,
      min: 10,
      max: 60_000,
      unit: 'ms',
      label: 'Ping timeout',
      help: 'The coordinator pings the workers at this interval. A worker that has sent nothing by the next ping is marked as failed.',
    },
  },
  safety: {
    'rerun-completed-maps': {
      title: 'The completed map tasks of a failed worker run again',
      why: 'Their output is on the failed worker’s local disk, so the reduce tasks wait for it forever.',
      source: paper('§3.3'),
    },
    'wait-for-all-maps': {
      title: 'A reduce task runs only when it has the output of every map task',
      why: 'It misses the words of the unfinished map tasks, so its counts are too low.',
      source: paper('§3.1'),
    },
    'ignore-second-done': {
      title: 'The coordinator ignores a DONE for a map task that is already completed',
      why: 'The reduce tasks read the output of both executions, so their counts are too high.',
      source: paper('§3.3'),
    },
    'atomic-rename': {
      title: 'A reduce task writes a temporary file and commits it by an atomic rename',
      why: 'A crash leaves a partial output file, and a second execution adds its lines to the same file.',
      source: paper('§3.3'),
    },
  },
  sentences: {
    startsJob: '{node} starts a job with M = {maps} and R = {reduces}.',
    assigns: '{node} assigns {task} to {worker}.',
    assignsBackup: '{task} is still in progress on {other}, so {node} starts a backup task on {worker}.',
    completes: '{node} marks {task} as completed by {worker}.',
    ignoresDone: '{task} is already completed, so {node} ignores the DONE from {worker}.',
    recordsTwice: '{task} is already completed, but {node} also records the output on {worker}.',
    marksFailed: '{worker} has not responded to a ping, so {node} marks it as failed.',
    seesRestart: '{worker} reports that it has restarted and lost its tasks and their output.',
    revives: '{worker} responds again, so {node} no longer treats it as failed.',
    resetsRunning: '{node} no longer counts on {worker} to finish {tasks}.',
    resetsCompleted: 'The output of {tasks} is on {worker}’s local disk, so {node} resets that work to idle.',
    keepsCompleted:
      'The output of {tasks} is on {worker}’s local disk, but {node} still treats that work as completed.',
    finishes: 'Every reduce task is completed, so {node} ends the job.',
    isBusy: '{node} is already running a job, so it does not start another.',
    isNotCoordinator: 'Only the coordinator, {coordinator}, can start a job, so {node} does nothing.',
    startsMap: '{node} starts {task} on the split “{split}”.',
    maps: '{node} finishes {task} and writes its partitions to its local disk: {partitions}.',
    startsReduce: '{node} starts {task} and fetches its partition of each map task’s output.',
    reads: '{node} reads the partition of {map} for {task} from {from}: {pairs}.',
    sorts: '{node} has {count} of {total} partitions for {task}. It sorts the pairs by key and starts to reduce.',
    writesEarly: '{node} writes {pairs} directly to the final output file of {task}.',
    reduces: '{node} finishes {task} and commits its output: {pairs}.',
    renames: '{node} atomically renames the temporary file from {worker} to the output file of {task}.',
    keepsFile: '{task} already has an output file, so {node} discards the temporary file from {worker}.',
    appends: '{node} appends {pairs} from {worker} to the output file of {task}.',
    hasNoOutput: '{node} does not have the output of {task}, so it cannot respond to {from}.',
    ignoresOld: '{node} no longer needs the message from {from} and ignores it.',
  },
})

export type MapReduceConfig = ProtocolConfigOf<typeof mapReduceSpec>
export type MapReduceEvent = ProtocolEventOf<typeof mapReduceSpec>
export type MapReduceEventOf<Type extends MapReduceEvent['type']> = Extract<MapReduceEvent, { readonly type: Type }>
export type MapReduceHandlerResult = HandlerResult<MapReduceState>
