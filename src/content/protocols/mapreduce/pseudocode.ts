import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { MapReduceEvent, MapReduceState } from './definitions.ts'

/** Follows §3.1, §3.3 and §3.6 of the paper. */
const text = `
# Coordinator
on a new job, mark all M + R tasks idle        @ do:startMapReduceJob eval:taskCounts
when a worker is available                     @ send:assign
  assign it an idle map task                   @ eval:assignedMaps
  if no map task is idle, an idle reduce task  @ eval:assignedReduces
    but only if all maps are completed         @ rule:wait-for-all-maps
  or else a backup of a task in progress       @ eval:backups only:backupTasks
on DONE(task)                                  @ do:recordMapReduceTaskDone
  if it is already completed, ignore this      @ eval:isCompleted rule:ignore-second-done
  otherwise mark it completed                  @ note:completes | note:recordsTwice
    send a map’s LOCATION to the reducers      @ send:location
  if all reduces are completed, end the job    @ eval:isJobDone
when a worker misses a PING or restarts        @ eval:failedWorkers
  reset its tasks in progress                  @ eval:runningTasks
  reset its completed map tasks to idle        @ eval:completedMaps rule:rerun-completed-maps

# Map task
on ASSIGN(map m), read split m                 @ eval:split
when the split is processed                    @ do:finishMapTask
  emit (word, 1) for each word                 @ only:!nondeterministic
  emit (word, d) for one die roll d            @ only:nondeterministic
  add up the counts of each word               @ only:combiner
  write each pair to the local partition hash(word) mod R   @ eval:partitions
  send DONE
on FETCH(m, r), send that PARTITION            @ do:sendShufflePartition send:partition

# Reduce task
on ASSIGN(reduce r) or a new LOCATION          @ do:startShuffle | do:fetchRelocatedMapOutput
  FETCH the missing partitions for r           @ send:fetch
on reading a partition, keep its pairs         @ eval:reads
when no partition is missing                   @ eval:hasAllPartitions
  sort the pairs by key
emit (word, sum of its counts) for each key    @ eval:output
  write a temporary file, and COMMIT it by an atomic rename   @ rule:atomic-rename
on COMMITTED, send DONE                        @ do:reportReduceDone

## Shared store
on COMMIT(r)                                   @ do:storeReduceOutput only:atomic-rename
  if r has no output file, rename to it        @ eval:isFirstCommit
  respond with COMMITTED                       @ send:committed
on WRITE or COMMIT, append to r’s file         @ note:appends only:!atomic-rename

## Pings and other cases
coordinator: PING all workers periodically     @ do:pingWorkers routine
worker: respond with PONG                      @ do:answerMapReducePing routine
coordinator: note that the worker is alive     @ do:markWorkerAlive on:pong routine
  stop treating it as failed                   @ note:revives
worker: after a restart, report it             @ do:reportWorkerRestart send:pong
ignore a FETCH for output that is gone         @ note:hasNoOutput
ignore a message that is no longer needed      @ do:ignoreStaleJobMessage
only an idle coordinator starts a job          @ do:rejectMapReduceJob
`

type Step = PseudocodeHandledEvent<MapReduceState, MapReduceEvent>
type Values = Readonly<Record<string, string | number>>

/** Returns an evaluator that lists the step's notes with these names. The line runs only if `format` returns a string. */
const listNotes =
  (names: string, format: (values: Values) => string | false) =>
  (step: Step): PseudocodeLineEvaluation =>
    getNotesEmittedInStep(step, ...names.split(' '))
      .flatMap((values) => format(values) || [])
      .join('; ') || false

const listAssignments = (prefix: string) =>
  listNotes('assigns', ({ task, worker }) => String(task).startsWith(prefix) && `${task} to ${worker}`)

const evaluators = {
  taskCounts: listNotes('startsJob', ({ maps, reduces }) => `M = ${maps}, R = ${reduces}`),
  assignedMaps: listAssignments('M'),
  assignedReduces: listAssignments('R'),
  backups: listNotes('assignsBackup', ({ task, worker }) => `${task} to ${worker}`),
  isCompleted(step: Step): PseudocodeLineEvaluation {
    const [{ note, task } = {}] = getNotesEmittedInStep(step, 'completes', 'ignoresDone', 'recordsTwice')
    return note === 'completes' ? [false, `${task} is not completed yet`] : [true, `${task} is completed`]
  },
  isJobDone({ after: { reducedBy } }: Step): PseudocodeLineEvaluation {
    const count = reducedBy.filter(Boolean).length
    return [count === reducedBy.length, `${count} of ${reducedBy.length}`]
  },
  failedWorkers: listNotes('marksFailed seesRestart', ({ worker }) => String(worker)),
  runningTasks: listNotes('resetsRunning', ({ tasks }) => String(tasks)),
  completedMaps: listNotes('resetsCompleted', ({ tasks }) => String(tasks)),
  split: listNotes('startsMap', ({ task, split }) => `${task}: “${split}”`),
  partitions: listNotes('maps', ({ partitions }) => String(partitions)),
  reads: listNotes('reads', ({ map, pairs }) => `${map} has ${pairs}`),
  hasAllPartitions({ has, after: { reduce } }: Step): PseudocodeLineEvaluation {
    if (!reduce || !(has('note:sorts') || has('note:reads'))) return false
    return [has('note:sorts'), `${reduce.inputs.length} of ${reduce.locations.length} are here`]
  },
  output: listNotes('reduces writesEarly', ({ pairs }) => String(pairs)),
  isFirstCommit: ({ has }: Step): PseudocodeLineEvaluation =>
    has('note:keepsFile') ? [false, 'another execution committed first'] : [true, 'this is the first COMMIT'],
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'partially synchronous: a slow worker may be marked as failed, which only repeats work',
    links: 'reliable FIFO links',
    failures:
      'a worker can crash and lose its map output; a crash of the coordinator aborts the job; the job needs the shared store to stay up',
  }),
  text,
  evaluators,
}
