import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { mapReduceSpec } from './definitions.ts'
import type {
  MapReduceEvent as Event,
  MapReduceEventOf as EventOf,
  MapReduceHandlerResult as Result,
  MapReduceState as State,
  RunningReduceTask,
} from './definitions.ts'
import { formatWordCounts, getInputSplits, getPartitionOfWord, sumCountsByWord } from './word-count.ts'

const { note, send, startTimer, stopTimer } = mapReduceSpec

const getTaskMs = ({ self, workers }: State, { config }: Event): number =>
  config.taskMs + (self === workers.at(-1)?.id ? config.stragglerMs : 0)

export const ignoreStaleJobMessage = (
  _state: State,
  { from }: EventOf<'done' | 'location' | 'partition' | 'write' | 'commit' | 'committed'>,
): Result => ({ effects: [note('ignoresOld', { from }, 'routine')] })

export const answerMapReducePing = (_state: State, { from }: EventOf<'ping'>): Result => ({
  effects: [send(from, { type: 'pong' })],
})

/** A worker that restarts between two pings would otherwise lose its tasks unnoticed. */
export const reportWorkerRestart = ({ coordinator }: State, { mono }: Event): Result =>
  mono > 0 ? { effects: [send(coordinator, { type: 'pong', hasRestarted: true })] } : {}

export const isMapTaskAssignment = (_state: State, { message }: EventOf<'assign'>): boolean => message.kind === 'map'

/** Returns true for a map task of the job whose reduce task is running. The worker then runs both. */
export const isMapTaskDuringReduce = ({ job, reduce }: State, { message }: EventOf<'assign'>): boolean =>
  message.kind === 'map' && reduce !== null && message.job === job

export const isRunningMapTask = ({ map }: State): boolean => map !== null

/** Discards the tasks and the output of an earlier job. */
export const joinMapReduceJob = ({ job }: State, { message }: EventOf<'assign'>): Result =>
  message.job === job
    ? {}
    : {
        patch: { job: message.job, map: null, reduce: null, outputs: [] },
        effects: [stopTimer('map'), stopTimer('reduce')],
      }

// §3.1, steps 3 and 4: map

export function startMapTask(state: State, event: EventOf<'assign'>): Result {
  const { index } = event.message
  const split = getInputSplits(event.config)[index]?.join(' ') ?? ''
  return {
    patch: { map: index },
    effects: [note('startsMap', { task: `M${index}`, split }), startTimer('map', getTaskMs(state, event))],
  }
}

export function finishMapTask(
  { map, job, outputs, coordinator }: State,
  { config, random }: EventOf<'mapTimeout'>,
): Result {
  if (map === null || job === null) return {}
  const weight = config.nondeterministic ? 1 + Math.floor(random() * 6) : 1
  const emitted = (getInputSplits(config)[map] ?? []).map((word) => [word, weight] as const)
  const pairs = config.combiner ? sumCountsByWord(emitted) : emitted
  const partitions = Array.from({ length: config.reduceTasks }, (_, reduce) =>
    pairs.filter(([word]) => getPartitionOfWord(word, config.reduceTasks) === reduce),
  )
  const listed = partitions.map((partition, reduce) => `${formatWordCounts(partition)} for R${reduce}`).join(', ')
  return {
    patch: { map: null, outputs: [...outputs.filter((output) => output.map !== map), { map, weight, partitions }] },
    effects: [
      note('maps', { task: `M${map}`, partitions: listed }),
      send(coordinator, { type: 'done', job, kind: 'map', index: map }),
    ],
  }
}

function findPartition({ outputs }: State, map: number, reduce: number) {
  const output = outputs.find((candidate) => candidate.map === map)
  return output && { map, weight: output.weight, pairs: output.partitions[reduce] ?? [] }
}

export function sendShufflePartition(
  state: State,
  { from, message: { job, entry, map, reduce } }: EventOf<'fetch'>,
): Result {
  const partition = job === state.job && findPartition(state, map, reduce)
  if (!partition) return { effects: [note('hasNoOutput', { task: `M${map}`, from })] }
  return { effects: [send(from, { type: 'partition', job, entry, reduce, ...partition })] }
}

// §3.1, step 5: shuffle

function addInput(task: RunningReduceTask, input: RunningReduceTask['inputs'][number], from: NodeId) {
  const values = { map: `M${input.map}`, task: `R${task.index}`, from, pairs: formatWordCounts(input.pairs) }
  return { task: { ...task, inputs: [...task.inputs, input] }, effect: note('reads', values) }
}

const hasInput = ({ inputs }: RunningReduceTask, entry: number): boolean => inputs.some((one) => one.entry === entry)

/** Fetches the partitions at these entries of the locations. Those on the worker's own disk need no message. */
function fetchPartitions(state: State, initial: RunningReduceTask, entries: readonly number[]): Required<Result> {
  const effects: EngineEffect[] = []
  let task = initial
  for (const entry of entries) {
    const { map = 0, worker } = task.locations[entry] ?? {}
    const local = worker === state.self && findPartition(state, map, task.index)
    if (local) {
      const added = addInput(task, { ...local, entry }, 'its own disk')
      task = added.task
      effects.push(added.effect)
    } else if (worker && worker !== state.self) {
      effects.push(send(worker, { type: 'fetch', job: state.job ?? 0, entry, map, reduce: task.index }))
    }
  }
  return { patch: { reduce: task }, effects }
}

export function startShuffle(
  state: State,
  { message: { index, execution, locations = [] } }: EventOf<'assign'>,
): Result {
  const task = { index, execution, locations, inputs: [], written: 0 }
  const { patch, effects } = fetchPartitions(state, task, [...locations.keys()])
  return { patch, effects: [stopTimer('reduce'), note('startsReduce', { task: `R${index}` }), ...effects] }
}

export const needsMapOutputLocation = ({ job, reduce }: State, { message }: EventOf<'location'>): boolean =>
  message.job === job && reduce !== null && !hasInput(reduce, message.entry)

export function fetchRelocatedMapOutput(
  state: State,
  { message: { entry, map, worker } }: EventOf<'location'>,
): Result {
  if (!state.reduce) return {}
  const locations = state.reduce.locations.toSpliced(entry, 1, { map, worker })
  return fetchPartitions(state, { ...state.reduce, locations }, [entry])
}

export const needsShufflePartition = ({ job, reduce }: State, { message }: EventOf<'partition'>): boolean =>
  message.job === job && message.reduce === reduce?.index && !hasInput(reduce, message.entry)

export function storeShufflePartition({ reduce }: State, { from, message }: EventOf<'partition'>): Result {
  if (!reduce) return {}
  const { entry, map, weight, pairs } = message
  const { task, effect } = addInput(reduce, { entry, map, weight, pairs }, from)
  return { patch: { reduce: task }, effects: [effect] }
}

export const hasAllShufflePartitions = ({ reduce }: State, { config }: Event): boolean =>
  reduce !== null &&
  reduce.locations.every(
    ({ worker }, entry) => hasInput(reduce, entry) || (worker === null && !config.rules['wait-for-all-maps']),
  )

// §3.1, step 6: reduce. §3.3: atomic commit.

const getOutput = ({ inputs }: RunningReduceTask) => sumCountsByWord(inputs.flatMap(({ pairs }) => pairs))

/** Returns true if atomic rename is off and the first half of the output has not reached the final file yet. */
export const writesOutputNonAtomically = ({ reduce }: State, { config }: Event): boolean =>
  !config.rules['atomic-rename'] && reduce?.written === 0 && getOutput(reduce).length > 1

export function startReduceTask(state: State, event: Event): Result {
  if (!state.reduce) return {}
  const { index, inputs, locations } = state.reduce
  const values = { task: `R${index}`, count: inputs.length, total: locations.length }
  return {
    effects: [
      note('sorts', values, inputs.length < locations.length ? 'surprising' : 'significant'),
      startTimer('reduce', getTaskMs(state, event) / (writesOutputNonAtomically(state, event) ? 2 : 1)),
    ],
  }
}

export function writePartialReduceOutput(state: State, event: EventOf<'reduceTimeout'>): Result {
  const { reduce, job, store } = state
  if (!reduce || job === null) return {}
  const output = getOutput(reduce)
  const pairs = output.slice(0, Math.floor(output.length / 2))
  return {
    patch: { reduce: { ...reduce, written: pairs.length } },
    effects: [
      note('writesEarly', { task: `R${reduce.index}`, pairs: formatWordCounts(pairs) }),
      send(store, { type: 'write', job, reduce: reduce.index, execution: reduce.execution, pairs }),
      startTimer('reduce', getTaskMs(state, event) / 2),
    ],
  }
}

export function commitReduceOutput({ reduce, job, store }: State): Result {
  if (!reduce || job === null) return {}
  const { index, execution, written } = reduce
  const output = getOutput(reduce)
  return {
    effects: [
      note('reduces', { task: `R${index}`, pairs: formatWordCounts(output) }),
      send(store, { type: 'commit', job, reduce: index, execution, pairs: output.slice(written) }),
    ],
  }
}

export const isReduceOutputCommitted = ({ job, reduce }: State, { message }: EventOf<'committed'>): boolean =>
  message.job === job && message.reduce === reduce?.index

export const reportReduceDone = (
  { coordinator }: State,
  { message: { job, reduce } }: EventOf<'committed'>,
): Result => ({
  patch: { reduce: null },
  effects: [send(coordinator, { type: 'done', job, kind: 'reduce', index: reduce })],
})
