import type { FigureInput, FlowTask, NodeId, NodeState, TaskFlow } from '#kit'
import { listTasks, type CoordinatorState, type TaskRecord } from '../coordinator.ts'
import type { State } from '../protocol.ts'
import {
  formatTask,
  getInputSplits,
  getPartitionOfWord,
  mapSplit,
  type Config,
  type Pairs,
  type Task,
} from '../spec.ts'

type Role<Name extends State['role']> = NodeState<Extract<State, { role: Name }>>

interface Job {
  readonly config: Config
  readonly coordinator: CoordinatorState | undefined
  readonly workers: readonly Role<'worker'>[]
  readonly store: Role<'store'> | undefined
  readonly nameOf: FigureInput['nameOf']
}

const STATUSES = { idle: 'empty', 'in progress': 'plain', completed: 'done' } as const
const STATE_NAMES = { idle: 'idle', 'in progress': 'running', completed: 'done' } as const

const toWords = (pairs: Pairs, { reduceTasks }: Config): FlowTask['words'] =>
  pairs.map(([word, count]) => ({ text: `${word}:${count}`, group: getPartitionOfWord(word, reduceTasks) }))

/** Returns the states of the workers that the coordinator lists for a task, if they are working on this job. */
const getRunners = ({ workers: ids }: TaskRecord, { workers, coordinator }: Job) =>
  workers.flatMap(({ id, context }) => (ids.includes(id) && context.job === coordinator?.job ? context : []))

function describeTask(task: TaskRecord, { workers, nameOf }: Job): Pick<FlowTask, 'tags' | 'status' | 'worker'> {
  const isDown = (id: NodeId) => workers.some((worker) => worker.id === id && worker.up === 'down')
  const names = task.workers.map((id) => (isDown(id) ? `${nameOf(id)} crashed` : nameOf(id)))
  return {
    tags: [formatTask(task), names.join(', '), STATE_NAMES[task.state]].filter(Boolean),
    status: STATUSES[task.state],
    worker: task.workers[0],
  }
}

function toMapTask(task: TaskRecord, job: Job): FlowTask {
  const { config, coordinator, workers } = job
  const shared = { ...describeTask(task, job), inputs: [{ task: task.index, isRead: task.state !== 'idle' }] }
  const output = getRunners(task, job)
    .flatMap(({ outputs }) => outputs)
    .find(({ map }) => map === task.index)
  if (output) return { ...shared, words: toWords(mapSplit(config, task.index, output.weight), config) }
  if (task.state !== 'completed') return { ...shared, words: [] }
  // Until the coordinator notices a crash, the task shows what it emitted. What the crash means is a question in a lesson.
  const isUnnoticed = workers.some(
    ({ id, up }) =>
      id === shared.worker && up === 'down' && coordinator?.workers.some((one) => one.id === id && !one.isFailed),
  )
  if (!isUnnoticed) return { ...shared, status: 'empty', words: [{ text: 'output lost' }] }
  return { ...shared, words: config.nondeterministic ? [] : toWords(mapSplit(config, task.index, 1), config) }
}

function toReduceTask(task: TaskRecord, job: Job): FlowTask {
  const { config, coordinator, store } = job
  const group = task.index
  const splits = getInputSplits(config)
  const [received = []] = getRunners(task, job).flatMap(({ reduce }) =>
    reduce?.index === group ? [reduce.inputs] : [],
  )
  const isCompleted = task.state === 'completed'
  const getWords = (): FlowTask['words'] => {
    const files = store?.context.disk
    const written = files && files.job === coordinator?.job ? files.writes.filter(({ reduce }) => reduce === group) : []
    if (isCompleted)
      return toWords(
        written.flatMap(({ pairs }) => pairs),
        config,
      )
    const pairs = received.flatMap((input) => input.pairs)
    const keys = [...new Set(splits.flat())].filter((word) => getPartitionOfWord(word, config.reduceTasks) === group)
    return keys.toSorted().map((key) => {
      const counts = pairs.flatMap(([word, count]) => (word === key ? count : []))
      return { text: counts.length > 0 ? `${key}:[${counts.join()}]` : `${key}:?`, group }
    })
  }
  // Without the barrier, a completed task may not have read every partition.
  const hasReadAll = isCompleted && config.rules['wait-for-all-maps']
  const isRead = (map: number) => hasReadAll || received.some((input) => input.map === map)
  return {
    ...describeTask(task, job),
    words: getWords(),
    inputs: splits.map((_, map) => ({ task: map, isRead: isRead(map), group })),
  }
}

/** The latest job. Each task has the worker and the state that the coordinator has recorded for it. */
function flow({ servers, world, nameOf }: FigureInput): TaskFlow {
  const config = world.config as Config
  const withRole = <Name extends State['role']>(name: Name) =>
    servers.filter(({ context }) => (context as State).role === name) as Role<Name>[]
  const coordinator = withRole('coordinator')[0]?.context
  const job = { config, coordinator, workers: withRole('worker'), store: withRole('store')[0], nameOf }
  const records = coordinator ? listTasks(coordinator) : []
  const listStage = (kind: Task['kind'], length: number) =>
    Array.from({ length }, (_, index): TaskRecord => {
      const record = records.find((task) => task.kind === kind && task.index === index)
      return record ?? { kind, index, state: 'idle', workers: [] }
    })
  const splits = getInputSplits(config)
  const toSplit = (words: readonly string[]): FlowTask => ({
    tags: [],
    status: 'plain',
    words: [{ text: words.join(' ') }],
    inputs: [],
  })
  const maps = listStage('map', splits.length).map((task) => toMapTask(task, job))
  const reduces = listStage('reduce', config.reduceTasks).map((task) => toReduceTask(task, job))
  const toSentence = ({ tags, words }: FlowTask) => `${[...tags, ...words.map(({ text }) => text)].join(', ')}.`
  return {
    description: [...maps, ...reduces].map(toSentence).join(' '),
    workers: job.workers.map(({ id }) => id),
    stages: [
      { heading: 'Input', tasks: splits.map(toSplit) },
      { heading: 'Map', tasks: maps },
      { heading: 'Reduce', inputHeading: 'Shuffle', tasks: reduces },
    ],
  }
}

export const figures = { flow }
