import {
  defineSpec,
  message,
  ProtocolNode,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type Micros,
  type NodeId,
  type NoteNameOf,
} from '#kit'

// The job that the cluster runs: counting the words of its input

export type Pair = readonly [word: string, count: number]

const DEFAULT_INPUT = 'a b a | b c | a c c | d a'

const getWords = (text: string): readonly string[] => text.match(/[\p{L}\p{N}]+/gu) ?? []

/** Returns the words of each split. With `mapTasks` set, the text is split evenly instead of at each `|`. */
export function getInputSplits({
  input,
  mapTasks,
}: {
  input: string
  mapTasks: number
}): readonly (readonly string[])[] {
  const text = input.trim() || DEFAULT_INPUT
  if (mapTasks === 0) return text.split('|').map(getWords)
  const words = getWords(text)
  const getStart = (split: number) => Math.ceil((split * words.length) / mapTasks)
  return Array.from({ length: mapTasks }, (_, split) => words.slice(getStart(split), getStart(split + 1)))
}

/** hash(word) mod R. The hash is the sum of the character codes, so that it can be computed by hand. */
export const getPartitionOfWord = (word: string, reduceTasks: number): number =>
  Array.from(word, (character) => character.codePointAt(0) ?? 0).reduce((sum, code) => sum + code) % reduceTasks

/** The reduce function, which is also the combiner: sorts the pairs by word and adds up each word's counts. */
export function sumCountsByWord(pairs: readonly Pair[]): readonly Pair[] {
  const sums = new Map<string, number>()
  for (const [word, count] of pairs) sums.set(word, (sums.get(word) ?? 0) + count)
  return [...sums].toSorted(([a], [b]) => (a < b ? -1 : 1))
}

/** The map function: emits `weight` for each word of a split, and applies the combiner if it is on. */
export function mapSplit(config: Config, split: number, weight: number): readonly Pair[] {
  const emitted = (getInputSplits(config)[split] ?? []).map((word) => [word, weight] as const)
  return config.combiner ? sumCountsByWord(emitted) : emitted
}

export function formatWordCounts(pairs: readonly Pair[], limit = 12): string {
  const shown = pairs.slice(0, limit).map(([word, count]) => `${word}:${count}`)
  return [...shown, ...(pairs.length > limit ? ['…'] : [])].join(' ') || '∅'
}

// Tasks and messages

export type Pairs = readonly Pair[]

export interface Task {
  readonly kind: 'map' | 'reduce'
  readonly index: number
}

export const formatTask = ({ kind, index }: Task): string => `${kind === 'map' ? 'M' : 'R'}${index}`

/**
 * The worker that stores a map task's output, or null if the task is not completed. A job has a list of M locations,
 * and a position in that list is called an `entry`. The list grows only if the coordinator records a second DONE.
 */
export interface MapOutputLocation {
  readonly map: number
  readonly worker: NodeId | null
}

/** One partition of a map task's output. `weight` is the count that this execution emitted for each word. */
export interface MapOutputPartition {
  readonly map: number
  readonly weight: number
  readonly pairs: Pairs
}

/** The lines that one execution of a reduce task adds to its output file. */
export interface ReduceOutput {
  readonly reduce: number
  readonly execution: number
  readonly pairs: Pairs
}

/** `job` identifies a job by its start time on the coordinator's clock. */
type InJob<Fields> = { job: Micros } & Fields

const MAX_PAIRS_IN_LABEL = 3

const routine = (text: string) => () => ({ text, routine: true })

export const MAX_MAP_TASKS = 32

const paper = (section: string) => `Dean & Ghemawat 2004, MapReduce, ${section}`

export const spec = defineSpec({
  messages: {
    /** `execution` numbers the job's assignments. */
    assign: message<InJob<Task & { execution: number; locations?: readonly MapOutputLocation[] }>>(
      'ASSIGN',
      (task) => `ASSIGN ${formatTask(task)}`,
    ),
    done: message<InJob<Task>>('DONE', (task) => `DONE ${formatTask(task)}`),
    location: message<InJob<{ entry: number; map: number; worker: NodeId }>>(
      'LOCATION',
      ({ map }) => `LOCATION M${map}`,
    ),
    fetch: message<InJob<{ entry: number; map: number; reduce: number }>>('FETCH', ({ map }) => `FETCH M${map}`),
    partition: message<InJob<MapOutputPartition & { entry: number; reduce: number }>>('PARTITION', ({ pairs }) =>
      formatWordCounts(pairs, MAX_PAIRS_IN_LABEL),
    ),
    write: message<InJob<ReduceOutput>>('WRITE', ({ reduce }) => `WRITE R${reduce}`),
    commit: message<InJob<ReduceOutput>>('COMMIT', ({ reduce }) => `COMMIT R${reduce}`),
    committed: message<InJob<{ reduce: number }>>('COMMITTED', routine('COMMITTED')),
    ping: message('PING', routine('PING')),
    pong: message<{ hasRestarted?: true }>('PONG', routine('PONG')),
  },
  timers: ['ping', 'map', 'reduce'],
  settings: {
    input: {
      kind: 'text',
      default: '',
      example: DEFAULT_INPUT,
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

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message<Type = keyof typeof spec.messages> = MessageOf<typeof spec, Type>
export type On<Type> = EventOf<typeof spec, Type>

/** The first server is the coordinator, the last is the shared store, and the others are workers. */
export class Server extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly coordinator = this.boot.members[0] ?? this.self
  readonly store = this.boot.members.at(-1) ?? this.self

  rejectJob() {
    if (this.self === this.coordinator) this.note('isBusy')
    else this.note('isNotCoordinator', { coordinator: this.coordinator })
  }

  ignoreStale({ from }: On<'done' | 'location' | 'partition' | 'write' | 'commit' | 'committed'>) {
    this.note('ignoresOld', { from }, 'routine')
  }
}

/** Every server’s reaction to an event that its state does not handle. */
export const defaultTransitions = {
  op: { actions: 'rejectJob' },
  done: { actions: 'ignoreStale' },
  location: { actions: 'ignoreStale' },
  partition: { actions: 'ignoreStale' },
  write: { actions: 'ignoreStale' },
  commit: { actions: 'ignoreStale' },
  committed: { actions: 'ignoreStale' },
} as const
