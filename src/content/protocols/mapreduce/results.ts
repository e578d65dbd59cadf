import {
  describeLossCause,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  explainMissingRule,
  findLasting,
  getDriftPpm,
  getNewLosses,
  getReachableNodes,
  getTarget,
  isClockFault,
  joinWithAnd,
  type Micros,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { listTasks, type CoordinatorState } from './coordinator.ts'
import type { State } from './protocol.ts'
import { formatTask, type Config } from './spec.ts'

type Context = ResultContext<State, Config>

const CLOCK_USE = 'the output does not depend on clocks, which only time the pings and, in this model, the tasks'

export const results: ResultRules<State, Config> = {
  question: () => 'Can the job finish with the correct output?',

  clocks: () => CLOCK_USE,

  find(context) {
    const stuck = findStuckJob(context)
    const usual = stuck && findStuckJob({ ...context, run: context.baseline })
    // A job that is stuck anyway still reacts to the fault.
    const found = stuck ? [stuck, usual && findRerun(context)] : [findFinishedJob(context), findWait(context)]
    return found.flatMap((result) => result ?? [])
  },

  explain(result, context) {
    const { kind, check } = result
    // `find` gives the reason why a job does not finish.
    if (kind === 'blocked' && check === 'job-finishes') return null
    if (kind === 'violation') {
      const summary = check === 'sequential-output' ? 'the job’s word counts are wrong' : undefined
      return explainMissingRule(result, context.config.rules, MISSING_RULES, summary)
    }
    if (kind !== 'unchanged' || isClockFault(context)) return undefined

    const isStuck = findStuckJob({ ...context, run: context.previous })
    if (isStuck) return `the job cannot finish without this ${context.isRepair ? 'repair' : 'fault'} either`
    return findCoordinator(context.from, context)?.leaf.path.startsWith('running')
      ? undefined
      : 'no job is running, so no task depends on a worker'
  },
}

const DIRECT_WRITE = 'a reduce task writes directly to the final file, without an atomic rename'

const MISSING_RULES = {
  'sequential-output': {
    'ignore-second-done': 'a map task ran twice, and the coordinator passed on the output of both executions',
    'wait-for-all-maps': 'a reduce task did not wait for the output of every map task',
    'atomic-rename': DIRECT_WRITE,
  },
  'atomic-output': { 'atomic-rename': DIRECT_WRITE },
}

const findCoordinator = (at: Micros, { run }: Context) => run.serversAt(at).find(({ context }) => 'workers' in context)

function findStuckJob(context: Context): Result | undefined {
  const lasting = findLasting(context, (at) => describeStuckJob(at, context))
  const coordinator = findCoordinator(context.run.to, context)
  if (!lasting || !coordinator) return undefined

  // Losing the coordinator or the last worker is news, even if the job was stuck.
  const { workers } = coordinator.context as CoordinatorState
  const lostWorkers = workers.every(({ isFailed }) => isFailed) ? workers.map(({ id }) => id) : []
  return { kind: 'blocked', nodes: coordinator.up === 'up' ? lostWorkers : [coordinator.id], ...lasting }
}

/** A result that takes more than this many seconds of playback is preceded by an earlier one. */
const LONG_WAIT_SECONDS = 11

/** Finds the cause of a late end of the job when it happens, because a ping can take long to time out. */
function findWait(context: Context): Result | undefined {
  const { run, baseline, from, isRepair, second } = context
  const [end] = run.notes('finishes')
  const [usual] = baseline.notes('finishes')
  if (isRepair || !usual || !end || end.at < usual.at + second) return undefined

  const nodes = [getTarget(context) ?? []].flat()
  const stopped = describeStopped(nodes, from, context)
  const lost = getNewLosses(context).find(({ message }) => message.type in NEEDS)
  const straggler = nodes.find((id) => getDriftPpm(id, from, context) < 0 && id !== findCoordinator(from, context)?.id)
  const slowness = straggler && `${context.names(straggler)}’s slow clock stretches its tasks`
  const cause = stopped ?? (lost ? describeLossCause(lost, context) : slowness)
  if (!cause) return undefined

  const at = stopped || !lost ? from : lost.at
  const rerun = findRerun(context)
  if (!rerun)
    return {
      kind: 'delayed',
      at,
      nodes,
      text: `the job takes longer, because it waits for its slowest task, and ${cause}`,
    }
  if (cause === slowness) return undefined

  const text = `${cause}, which holds up the job until the coordinator’s ping times out`
  return rerun.at > at + LONG_WAIT_SECONDS * second ? { kind: 'blocked', at, nodes, text } : undefined
}

function describeStuckJob(at: Micros, context: Context): string | undefined {
  const { run, history, names } = context
  const coordinator = findCoordinator(at, context)
  if (!coordinator) return undefined
  const crash = describeStopped([coordinator.id], at, context)
  if (crash) return `no job can run, because only the coordinator assigns tasks, and ${crash}`
  if (!coordinator.leaf.path.startsWith('running')) return undefined

  const state = coordinator.context as CoordinatorState
  const world = run.worldAt(at)
  const reached = getReachableNodes(
    world,
    coordinator.id,
    state.workers.map(({ id }) => id),
  )
  const [worker] = reached
  if (worker === undefined) return 'the coordinator reaches no running worker, so it cannot assign the remaining tasks'
  if (reached.every((id) => getReachableNodes(world, id, [state.store]).length === 0))
    return `the job cannot finish: ${OUTPUT}, but ${describeUnreachable(worker, [state.store], at, context)}`

  const failed = state.workers.flatMap(({ id, isFailed }) => (isFailed ? id : []))
  if (failed.length === state.workers.length)
    return 'the coordinator has marked every worker as failed, so it cannot assign the remaining tasks'

  const kept = history.notes('keepsCompleted').find((note) => note.at <= at)
  if (kept)
    return `the output of ${kept.values['tasks']} is on the failed worker ${names(String(kept.values['worker']))}, and completed map tasks do not run again`

  const lost = history.undelivered.find(
    ({ from, to, message, at: lostAt }) =>
      lostAt <= at && message.type in NEEDS && !failed.includes(from) && !failed.includes(to),
  )
  if (lost) return `the job cannot finish: ${NEEDS[lost.message.type]}, but ${describeLossCause(lost, context)}`

  const tasks = listTasks(state)
    .filter((task) => task.state === 'in progress')
    .map(formatTask)
  // Only a job that has made no progress for half of the observed time is stuck.
  const isStuck = run.notes('completes').every((note) => note.at <= Math.min(at, (context.from + run.to) / 2))
  if (!isStuck || tasks.length === 0) return undefined
  return `the coordinator keeps waiting for ${joinWithAnd(tasks)}, because it reassigns a task only if its worker stops answering pings`
}

const ASSIGNMENT = 'a task is reassigned only if its worker misses a ping'
const SHUFFLE = 'a reduce task needs the output of every map task'
const OUTPUT = 'a reduce task must commit its output to the store'

const NEEDS: Readonly<Record<string, string>> = {
  assign: ASSIGNMENT,
  done: ASSIGNMENT,
  location: SHUFFLE,
  fetch: SHUFFLE,
  partition: SHUFFLE,
  commit: OUTPUT,
  committed: 'a reduce task waits for the store to acknowledge its output',
}

/** Finds the first tasks that run again, unless their worker fails without the fault too. */
function findRerun({ run, baseline, names }: Context): Result | undefined {
  const getResets = (side: Context['run']) => side.notes('resetsRunning', 'resetsCompleted')
  const usual = new Set(getResets(baseline).map(({ values }) => values['worker']))
  const notes = getResets(run).filter(({ values }) => !usual.has(values['worker']))
  const [first] = notes
  if (!first) return undefined

  const worker = String(first.values['worker'])
  const resets = notes.filter(({ step, values }) => step === first.step && values['worker'] === worker)
  const tasks = joinWithAnd(resets.flatMap(({ values }) => String(values['tasks']).split(', ')))
  const isRestart = run.notes('seesRestart').some(({ step }) => step === first.step)
  const text = `${names(worker)} ${isRestart ? 'has restarted' : 'missed a ping'}, so the coordinator schedules ${tasks} to run again`
  const hasOutput = resets.some(({ note }) => note === 'resetsCompleted')
  const detail = hasOutput
    ? 'Completed map tasks run again too, because their output is on that worker’s local disk.'
    : ''
  return { kind: 'failover', at: first.at, nodes: [first.node, worker], text, detail }
}

function findFinishedJob(context: Context): Result | undefined {
  const { run, from, isRepair, second, names } = context
  const [end] = run.notes('finishes')
  if (!end) return undefined

  const { at } = end
  const about = { at, nodes: [end.node] }
  const recovery = 'the job finishes, because every remaining task now gets its input and delivers its output'
  const [task] = run.notes('completes')
  if (isRepair && task && at > from + LONG_WAIT_SECONDS * second) {
    const text = `the job goes on: ${names(String(task.values['worker']))} completes ${task.values['task']}, and the coordinator assigns the rest to workers that respond`
    return { ...about, kind: 'recovered', at: task.at, text }
  }
  if (isRepair) return { ...about, kind: 'recovered', text: recovery }

  const rerun = findRerun(context)
  if (rerun && rerun.at <= at) return rerun
  if (isClockFault(context)) return { ...about, kind: 'tolerated', text: CLOCK_USE }

  const slowLink = describeSlowLink(at, context)
  const [expected] = context.baseline.notes('finishes')
  if (slowLink && expected && expected.at < at)
    return {
      ...about,
      kind: 'delayed',
      text: `the job finishes later, because it waits for its slowest task, and ${slowLink}`,
    }
  return {
    ...about,
    kind: 'tolerated',
    text: 'the job finishes, because each task needs only one worker to deliver its output, and the coordinator assigns tasks to workers that respond',
  }
}
