import {
  getNotesEmittedInStep,
  type MessageCardField,
  type MessageComplexity,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { listTasks, type CoordinatorState, type TaskRecord } from '../coordinator.ts'
import { TASK_STYLES, type State } from '../protocol.ts'
import { formatTask, formatWordCounts, getInputSplits, type Config, type Message, type NoteName } from '../spec.ts'

/** Follows §3.1, §3.3 and §3.6 of the paper. */
const text = `
# Coordinator
on a new job, mark all M + R tasks idle        @ do:startJob show:taskCounts
when a worker is available                     @ send:assign
  assign it an idle map task                   @ line:assignsMap show:assignedMaps
  if no map task is idle, an idle reduce task  @ line:assignsReduce show:assignedReduces
    but only if all maps are completed         @ rule:wait-for-all-maps
  or else a backup of a task in progress       @ note:assignsBackup show:backups only:backupTasks
on DONE(task)                                  @ do:recordDone
  its worker no longer runs the task
  if the task is completed, ignore this DONE   @ line:isCompleted rule:ignore-second-done
  ignore a second DONE of a reduce task        @ note:ignoresDone only:!ignore-second-done
  otherwise mark it completed                  @ note:completes | note:recordsTwice
    send a map’s LOCATION to the reducers      @ send:location
  if all reduces are completed, end the job    @ line:isJobDone
when a worker misses a PING or restarts        @ note:marksFailed | note:seesRestart show:failedWorkers
  if it missed the PING, mark it as failed     @ note:marksFailed
  reset its tasks in progress                  @ note:resetsRunning show:runningTasks
  reset its completed map tasks to idle        @ note:resetsCompleted show:completedMaps rule:rerun-completed-maps

# Map task
on ASSIGN(map m), read split m                 @ do:startMap show:split
when the split is processed                    @ do:finishMap
  emit (word, 1) for each word                 @ only:!nondeterministic
  emit (word, d) for one die roll d            @ only:nondeterministic
  add up the counts of each word               @ only:combiner
  write each pair to the local partition hash(word) mod R   @ note:maps show:partitions
  send DONE
on FETCH(m, r), send that PARTITION            @ do:sendPartition send:partition

# Reduce task
on ASSIGN(reduce r) or a new LOCATION          @ do:startShuffle | do:fetchFromNewLocation
  FETCH the missing partitions for r           @ send:fetch
on reading a partition, keep its pairs         @ note:reads show:reads
when no partition is missing                   @ note:reads | note:sorts line:hasAllPartitions only:wait-for-all-maps
  sort the pairs by key
when no partition of a completed map is missing   @ note:reads | note:sorts line:hasAllPartitions only:!wait-for-all-maps
  sort the pairs by key
emit (word, sum of its counts) for each key    @ note:reduces | note:writesEarly show:output
  write a temporary file, and COMMIT it by an atomic rename   @ rule:atomic-rename
  WRITE the first half to the final file, and COMMIT the rest   @ only:!atomic-rename
on COMMITTED, send DONE                        @ do:finishReduce

## Shared store
on COMMIT(r)                                   @ do:commit only:atomic-rename
  if r has no output file, rename to it        @ line:isFirstCommit
  respond with COMMITTED                       @ send:committed
on WRITE or COMMIT, append to r’s file         @ note:appends only:!atomic-rename
  respond to COMMIT with COMMITTED             @ send:committed

## Pings and other cases
coordinator: PING all workers periodically     @ do:pingWorkers routine
worker: respond with PONG                      @ do:respondToPing routine
coordinator: note that the worker is alive     @ do:markAlive on:pong routine
  stop treating it as failed                   @ note:revives
worker: after a restart, report it             @ do:reportRestart send:pong
ignore a FETCH for output that is gone         @ note:hasNoOutput
ignore a message that is no longer needed      @ do:ignoreStale
only an idle coordinator starts a job          @ do:rejectJob
`

type NoteValues = Readonly<Record<string, string | number>>

/** Returns a function that lists the step's notes with these names, except those for which `format` returns false. */
const listNotes =
  (names: NoteName | readonly NoteName[], format: (note: NoteValues) => string | false) =>
  (step: PseudocodeHandledEvent<unknown, unknown, NoteName>): string =>
    getNotesEmittedInStep(step, ...[names].flat())
      .flatMap((note) => format(note) || [])
      .join('; ')

const listAssignments = (prefix: string) =>
  listNotes('assigns', ({ task, worker }) => String(task).startsWith(prefix) && `${task} to ${worker}`)

const values = {
  taskCounts: listNotes('startsJob', ({ maps, reduces }) => `M = ${maps}, R = ${reduces}`),
  assignedMaps: listAssignments('M'),
  assignedReduces: listAssignments('R'),
  backups: listNotes('assignsBackup', ({ task, worker }) => `${task} to ${worker}`),
  failedWorkers: listNotes(['marksFailed', 'seesRestart'], ({ worker }) => String(worker)),
  runningTasks: listNotes('resetsRunning', ({ tasks }) => String(tasks)),
  completedMaps: listNotes('resetsCompleted', ({ tasks }) => String(tasks)),
  split: listNotes('startsMap', ({ task, split }) => `${task}: “${split}”`),
  partitions: listNotes('maps', ({ partitions }) => String(partitions)),
  reads: listNotes('reads', ({ map, pairs }) => `${map} has ${pairs}`),
  output: listNotes(['reduces', 'writesEarly'], ({ pairs }) => String(pairs)),
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'partially synchronous: a slow worker may be marked as failed, which only repeats work',
    links: 'reliable FIFO links',
    failures:
      'a worker can crash and lose its map output; a crash of the coordinator aborts the job; the job needs the shared store to stay up',
  }),
  text,
  values,
}

type Input = StateTableInput<State, Config>

const MAX_PAIRS_IN_CELL = 4

/** Returns a completed task's output as it is stored now: on a worker's disk, or in the shared store. */
function getOutputText(
  { servers }: Input,
  { job }: CoordinatorState,
  { kind, index, state, workers }: TaskRecord,
): string | null {
  if (kind === 'reduce') {
    const disk = servers.map(({ context }) => context).find((server) => server.role === 'store')?.disk
    const writes = disk?.job === job ? disk.writes.filter(({ reduce }) => reduce === index) : []
    const lines = writes.flatMap(({ pairs }) => pairs)
    return writes.length > 0 ? formatWordCounts(lines, MAX_PAIRS_IN_CELL) : null
  }
  if (state !== 'completed') return null
  const worker = servers.find(({ id }) => id === workers[0])?.context
  const output = worker?.role === 'worker' ? worker.outputs.find(({ map }) => map === index) : undefined
  return output?.partitions.map((pairs) => formatWordCounts(pairs, MAX_PAIRS_IN_CELL)).join(' | ') ?? 'unavailable'
}

function getTaskTable(input: Input): StateTable {
  const coordinator = input.servers.map(({ context }) => context).find((server) => server.role === 'coordinator')
  const rows = (coordinator ? listTasks(coordinator) : []).map((task) => ({
    label: formatTask(task),
    cells: [
      { text: task.state, status: TASK_STYLES[task.state] },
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

function getMessageFields(message: Message): readonly MessageCardField[] {
  switch (message.type) {
    case 'assign':
      return [
        ['task', formatTask(message)],
        ...(message.locations ?? []).map(
          ({ map, worker }) => [`M${map}`, worker ? `on ${worker}` : 'not completed'] as const,
        ),
      ]
    case 'done':
      return [['task', formatTask(message)]]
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

function getMessageCost({ config }: Input, { formula }: Notation): MessageComplexity {
  const m = getInputSplits(config).length
  const r = config.reduceTasks
  const tasks = formula('M + R', m + r)
  const shuffle = formula('≤ M × R', m * r)
  const commits = formula('R', r)
  return {
    per: 'per job',
    byType: { assign: tasks, done: tasks, fetch: shuffle, partition: shuffle, commit: commits, committed: commits },
    total: formula('≤ 2M + 4R + 2MR', 2 * m + 4 * r + 2 * m * r),
    footnote: 'Without pings, faults or backup tasks. A worker reads a partition on its own disk without a message.',
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getTaskTable(input)],
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
