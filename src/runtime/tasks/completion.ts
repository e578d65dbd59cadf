import type { SandboxTask } from '#content/sandbox-kit/tasks.ts'
import type { Verdict } from '#core/checkers/verdict.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { TraceEvent, TraceEventOf } from '#core/engine/trace.ts'
import type { Run } from '#runtime/run.ts'
import { metricAt, verdictsAt } from '#runtime/verdicts.ts'
import { findTaskAttempts, getScriptEntry, type TaskAttempt, type TaskAttempts, type TaskContext } from './attempts.ts'
import { isOpeningEvent } from './opening.ts'
import { getTaskActions, getTaskSteps, hasSettings, isTaskAction } from './steps.ts'

/** The attempt that has completed a task, and the facts that its answer can quote. */
export interface TaskCompletion {
  readonly attempt: TaskAttempt
  /** The events of the task's steps. */
  readonly events: readonly TraceEvent[]
  readonly lastNote: TraceEventOf<'note'> | undefined
  readonly measure: number | null
}

/** A run up to the playhead. */
interface ShownRun extends TaskAttempts {
  readonly run: Run
  readonly moment: RunMoment
}

/** Returns what the run shows up to `moment`, if it completes the task. The caller tests a task's `selection`. */
export function findTaskCompletion(context: TaskContext, run: Run, moment: RunMoment): TaskCompletion | undefined {
  const { task } = context
  const found = findTaskAttempts(context, run, moment)
  const actionCount = getTaskActions(task, run.plan).length
  return found?.attempts
    .filter((attempt) => attempt.length === actionCount)
    .map((attempt) => judgeAttempt(task, attempt, { ...found, run, moment }))
    .findLast(Boolean)
}

/** Returns the events of the task's steps, or `undefined` if one is missing. */
function findSteps(task: SandboxTask, attempt: TaskAttempt, { run, events, setting }: ShownRun) {
  const actions = [...attempt]
  const found: TraceEvent[] = []
  let action: TraceEvent | undefined

  for (const step of getTaskSteps(task, run.plan)) {
    if (isTaskAction(step)) {
      action = actions.shift()
      if (action) found.push(action)
    } else if (typeof step === 'function') {
      const after = Math.max(found.at(-1)?.id ?? -1, setting?.id ?? -1)
      const event = events.find(
        (next) => next.id > after && step(next, action, run.timeline.trace) && !isOpeningEvent(next, action, run),
      )
      if (!event) return undefined
      found.push(event)
    }
  }
  return found
}

/** That nothing happens says little about a fault that the user has repaired in the meantime. */
const isRepair = (event: TraceEvent, run: Run): boolean =>
  ['restart', 'heal'].includes(getScriptEntry(event, run)?.do ?? '')

const isSetting = (event: TraceEvent, run: Run): boolean => getScriptEntry(event, run)?.do === 'set'

function judgeAttempt(task: SandboxTask, attempt: TaskAttempt, shown: ShownRun): TaskCompletion | undefined {
  const { settleMs = 0, never = [], shows, violates, keeps, measure } = task
  const { run, moment, events, setting } = shown
  const [start] = attempt
  const lastAction = attempt.at(-1) ?? setting
  const found = findSteps(task, attempt, shown)
  if (!found) return undefined

  const settledAt = Math.max(setting?.at ?? 0, ...found.map(({ at }) => at)) + msToMicros(settleMs)
  if (moment.at < settledAt && run.timeline.worldAt(moment).idleSince === undefined) return undefined
  const isForbidden = (event: TraceEvent) =>
    event.kind === 'note'
      ? never.includes(event.note) && event.id > (lastAction?.id ?? -1)
      : isRepair(event, run) && event.id > (start?.id ?? -1) && !found.includes(event)
  if (never.length > 0 && events.some((event) => event.at <= settledAt && isForbidden(event))) return undefined

  const isLaterSetting = (event: TraceEvent) => event.id > (start?.id ?? Infinity) && isSetting(event, run)
  if (shows && (!shows(run.timeline.worldAt(moment)) || events.some(isLaterSetting))) return undefined

  const value = measure ? metricAt(run, moment, measure.id) : null
  const { min = -Infinity, max = Infinity } = measure ?? {}
  if (measure && (value === null || value < min || value > max)) return undefined

  // Most checks report only their first violation. The task's settings may have caused that before the user acted, so it
  // counts if the last step is an event that shows the result again.
  const repeatsResult = violates && hasSettings(task) && found.at(-1) !== lastAction
  const since = (repeatsResult ? setting : (start ?? setting))?.at ?? 0
  const isNewViolation = ({ holds, again, at = Infinity }: Verdict) => holds === false && (again?.at ?? at) >= since
  const violations = verdictsAt(run, moment).filter(isNewViolation)
  if (violations.some(({ check }) => check === keeps)) return undefined

  const isAsExpected = violates
    ? violations.some(({ check }) => check === violates)
    : violations.every(({ isNotGuaranteed }) => isNotGuaranteed)
  return isAsExpected
    ? { attempt, events: found, lastNote: found.findLast((event) => event.kind === 'note'), measure: value }
    : undefined
}
