import {
  describeLossCause,
  describeSlowLink,
  describeStopped,
  findLasting,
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
  clocks: () => CLOCK_USE,

  find(context) {
    const blocked = findLasting(context, (at) => describeStuckJob(at, context))
    const result: Result | undefined = blocked ? { kind: 'blocked', ...blocked } : findFinishedJob(context)
    return result ? [result] : []
  },

  // `find` gives the reason why a job does not finish.
  explain: ({ kind, check }) => (kind === 'blocked' && check === 'job-finishes' ? null : undefined),
}

function describeStuckJob(at: Micros, context: Context): string | undefined {
  const { run, names } = context
  const [coordinator] = run.serversAt(at)
  if (!coordinator) return undefined
  const crash = describeStopped([coordinator.id], at, context)
  if (crash) return `no job can run, because only the coordinator assigns tasks, and ${crash}`
  if (!coordinator.leaf.path.startsWith('running')) return undefined

  const state = coordinator.context as CoordinatorState
  const failed = state.workers.flatMap(({ id, isFailed }) => (isFailed ? id : []))
  if (failed.length === state.workers.length)
    return 'the coordinator has marked every worker as failed, so it cannot assign the remaining tasks'

  const kept = run.notes('keepsCompleted').find((note) => note.at <= at)
  if (kept)
    return `the output of ${kept.values['tasks']} is on the failed worker ${names(String(kept.values['worker']))}, and completed map tasks do not run again`

  const lost = run.undelivered.find(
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

function findFinishedJob(context: Context): Result | undefined {
  const { run, isRepair, names } = context
  const [end] = run.notes('finishes')
  if (!end) return undefined
  const { at } = end
  if (isRepair)
    return {
      kind: 'recovered',
      at,
      text: 'the job finishes, because every remaining task now gets its input and delivers its output',
    }

  const [first, ...others] = run.notes('resetsRunning', 'resetsCompleted').filter((note) => note.at <= at)
  if (first) {
    const resets = [
      first,
      ...others.filter(({ step, values }) => step === first.step && values['worker'] === first.values['worker']),
    ]
    const tasks = joinWithAnd(resets.flatMap(({ values }) => String(values['tasks']).split(', ')))
    const isRestart = run.notes('seesRestart').some(({ step }) => step === first.step)
    const text = `${names(String(first.values['worker']))} ${isRestart ? 'has restarted' : 'missed a ping'}, so the coordinator schedules ${tasks} to run again`
    const hasOutput = resets.some(({ note }) => note === 'resetsCompleted')
    const detail = hasOutput
      ? 'Completed map tasks run again too, because their output is on that worker’s local disk.'
      : ''
    return { kind: 'failover', at: first.at, text, detail }
  }
  if (isClockFault(context)) return { kind: 'tolerated', at, text: CLOCK_USE }

  const slowLink = describeSlowLink(at, context)
  const [expected] = context.baseline.notes('finishes')
  if (slowLink && expected && expected.at < at)
    return {
      kind: 'delayed',
      at,
      text: `the job finishes later, because it waits for its slowest task, and ${slowLink}`,
    }
  return {
    kind: 'tolerated',
    at,
    text: 'the job finishes without rerunning a task, because every task’s worker delivered its output',
  }
}
