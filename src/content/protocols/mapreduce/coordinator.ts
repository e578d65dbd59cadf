import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { formatMapReduceTask, mapReduceSpec } from './definitions.ts'
import type {
  MapReduceEvent as Event,
  MapReduceEventOf as EventOf,
  MapReduceHandlerResult as Result,
  MapReduceState as State,
  MapReduceTask as Task,
  MapReduceWorkerRecord as WorkerRecord,
} from './definitions.ts'
import { getInputSplits } from './word-count.ts'

const { note, send, startTimer, stopTimer } = mapReduceSpec

const withPatch = (state: State, patch: Partial<State>): State => ({ ...state, ...patch })

const updateWorker = ({ workers }: State, id: NodeId, change: Partial<WorkerRecord>): State['workers'] =>
  workers.map((worker) => (worker.id === id ? { ...worker, ...change } : worker))

export const isMapReduceCoordinator = ({ role }: State): boolean => role === 'coordinator'
export const isForCurrentMapReduceJob = ({ job }: State, { message }: EventOf<'done'>): boolean => message.job === job
export const areAllMapsCompleted = ({ locations }: State): boolean => locations.every(({ worker }) => worker !== null)
export const isMapOutputMissing = (state: State): boolean => !areAllMapsCompleted(state)
export const areAllReducesCompleted = ({ reducedBy }: State): boolean => !reducedBy.includes(null)

// §3.1 Execution

export function startMapReduceJob({ workers }: State, { mono, config }: EventOf<'op'>): Result {
  const locations = getInputSplits(config).map((_, map) => ({ map, worker: null }))
  return {
    patch: {
      job: mono,
      locations,
      reducedBy: Array.from({ length: config.reduceTasks }, () => null),
      executions: 0,
      workers: workers.map((worker) => ({ ...worker, hasResponded: true, map: null, reduce: null, freeSince: 0 })),
    },
    effects: [note('startsJob', { maps: locations.length, reduces: config.reduceTasks })],
  }
}

export const rejectMapReduceJob = ({ role, coordinator }: State): Result => ({
  effects: [role === 'coordinator' ? note('isBusy') : note('isNotCoordinator', { coordinator })],
})

/** Returns the next task and its worker. `other` is the worker that already runs it, if this is a backup task (§3.6). */
function findAssignment(state: State, { config }: Event): { task: Task; to: NodeId; other?: NodeId } | undefined {
  const live = state.workers.filter(({ isFailed }) => !isFailed).toSorted((a, b) => a.freeSince - b.freeSince)
  const free = live.find(({ map, reduce }) => map === null && reduce === null)
  const getRunners = ({ kind, index }: Task) => live.filter((worker) => worker[kind] === index)
  const isIdle = (task: Task) => getRunners(task).length === 0
  const maps = state.locations.flatMap(({ map, worker }): Task[] => (worker ? [] : [{ kind: 'map', index: map }]))
  const idleMap = maps.find(isIdle)
  if (idleMap) {
    // Every worker may be running a reduce task that waits for this map task.
    const worker = free ?? live.find(({ map }) => map === null)
    return worker && { task: idleMap, to: worker.id }
  }
  if (!free) return undefined
  const mayReduce = maps.length === 0 || (!config.rules['wait-for-all-maps'] && maps.length < state.locations.length)
  const reduces = state.reducedBy.flatMap((by, index): Task[] => (by || !mayReduce ? [] : [{ kind: 'reduce', index }]))
  const idleReduce = reduces.find(isIdle)
  if (idleReduce) return { task: idleReduce, to: free.id }
  const task = config.backupTasks && [...maps, ...reduces].find((one) => getRunners(one).length === 1)
  return task ? { task, to: free.id, other: getRunners(task)[0]?.id ?? '' } : undefined
}

export function assignMapReduceTasks(initial: State, event: Event): Result {
  if (areAllReducesCompleted(initial)) return {}
  const effects: EngineEffect[] = []
  let state = initial
  for (let next = findAssignment(state, event); next; next = findAssignment(state, event)) {
    const { task, to, other } = next
    const { job, locations, executions: execution } = state
    const values = { task: formatMapReduceTask(task), worker: to }
    effects.push(
      other ? note('assignsBackup', { ...values, other }) : note('assigns', values),
      send(to, { type: 'assign', job: job ?? 0, ...task, execution, ...(task.kind === 'reduce' && { locations }) }),
    )
    state = withPatch(state, {
      executions: execution + 1,
      workers: updateWorker(state, to, { [task.kind]: task.index }),
    })
  }
  return state === initial ? {} : { patch: { workers: state.workers, executions: state.executions }, effects }
}

export function recordMapReduceTaskDone(state: State, { from, message, mono, config }: EventOf<'done'>): Result {
  const { job, kind, index } = message
  const wasAssigned = state.workers.some((worker) => worker.id === from && worker[kind] === index)
  const workers = wasAssigned ? updateWorker(state, from, { [kind]: null, freeSince: mono }) : state.workers
  const values = { task: formatMapReduceTask(message), worker: from }
  const ignored = { patch: { workers }, effects: [note('ignoresDone', values)] }
  if (kind === 'reduce') {
    if (state.reducedBy[index] !== null) return ignored
    return { patch: { workers, reducedBy: state.reducedBy.with(index, from) }, effects: [note('completes', values)] }
  }
  const open = state.locations.findIndex(({ map, worker }) => map === index && worker === null)
  if (open < 0 && config.rules['ignore-second-done']) return ignored
  const entry = open < 0 ? state.locations.length : open
  const location = { map: index, worker: from }
  return {
    patch: { workers, locations: state.locations.toSpliced(entry, 1, location) },
    effects: [
      open < 0 ? note('recordsTwice', values, 'surprising') : note('completes', values),
      ...workers.flatMap(({ id, reduce }) =>
        reduce === null ? [] : send(id, { type: 'location', job, entry, ...location }),
      ),
    ],
  }
}

export const finishMapReduceJob = (): Result => ({ effects: [stopTimer('ping'), note('finishes')] })

// §3.3 Worker failure

/** Resets a worker's tasks. Completed reduce tasks stay completed, because their output is in the shared store. */
function resetTasks(state: State, id: NodeId, { config }: Event): Required<Result> {
  const record = state.workers.find((worker) => worker.id === id)
  const running = (['map', 'reduce'] as const).flatMap((kind) => {
    const index = record?.[kind] ?? null
    return index === null ? [] : formatMapReduceTask({ kind, index })
  })
  const completed = state.locations.flatMap(({ map, worker }) => (worker === id ? `M${map}` : []))
  const reruns = config.rules['rerun-completed-maps']
  const values = { worker: id, tasks: completed.join(', ') }
  const decision = reruns ? note('resetsCompleted', values) : note('keepsCompleted', values, 'surprising')
  return {
    patch: {
      workers: updateWorker(state, id, { map: null, reduce: null }),
      locations: state.locations.map((one) => (reruns && one.worker === id ? { ...one, worker: null } : one)),
    },
    effects: [
      ...(running.length > 0 ? [note('resetsRunning', { worker: id, tasks: running.join(', ') })] : []),
      ...(completed.length > 0 ? [decision] : []),
    ],
  }
}

export function detectFailedWorkers(initial: State, event: EventOf<'pingTimeout'>): Result {
  const effects: EngineEffect[] = []
  let state = initial
  for (const { id } of initial.workers.filter(({ isFailed, hasResponded }) => !isFailed && !hasResponded)) {
    const reset = resetTasks(withPatch(state, { workers: updateWorker(state, id, { isFailed: true }) }), id, event)
    effects.push(note('marksFailed', { worker: id }), ...reset.effects)
    state = withPatch(state, reset.patch)
  }
  return { patch: { workers: state.workers, locations: state.locations }, effects }
}

/** Failed workers are pinged too, because they may only be slow. */
export const pingWorkers = ({ workers }: State, { config }: Event): Result => ({
  patch: { workers: workers.map((worker) => ({ ...worker, hasResponded: false })) },
  effects: [...workers.map(({ id }) => send(id, { type: 'ping' })), startTimer('ping', config.timeoutMs)],
})

export const markWorkerAlive = (state: State, { from }: EventOf<'pong' | 'done'>): Result => ({
  patch: { workers: updateWorker(state, from, { hasResponded: true, isFailed: false }) },
  effects: state.workers.some(({ id, isFailed }) => id === from && isFailed) ? [note('revives', { worker: from })] : [],
})

export const hasWorkerRestarted = (_state: State, { message }: EventOf<'pong'>): boolean =>
  message.hasRestarted === true

export function resetRestartedWorker(state: State, event: EventOf<'pong'>): Result {
  const { patch, effects } = resetTasks(state, event.from, event)
  return { patch, effects: [note('seesRestart', { worker: event.from }), ...effects] }
}
