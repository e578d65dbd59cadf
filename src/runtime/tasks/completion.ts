import type { SandboxRequest } from '#content/sandbox-kit/definition.ts'
import type { SandboxTask, TaskStep } from '#content/sandbox-kit/tasks.ts'
import type { Verdict } from '#core/checkers/verdict.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros, type Config } from '#core/engine/protocol.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { TraceEvent, TraceEventOf } from '#core/engine/trace.ts'
import type { Run } from '#runtime/run.ts'
import { metricAt, verdictsAt } from '#runtime/verdicts.ts'
import { isOpeningEvent } from './opening.ts'
import { countServers, getTaskSteps, hasSettings, isTaskAction } from './steps.ts'
import { isActionEvent, isRestartedBy } from './user-actions.ts'

/** The facts of a completed task that its answer can quote. */
export interface TaskCompletion {
  readonly lastNote: TraceEventOf<'note'> | undefined
  readonly measure: number | null
}

/** The page asks several times per second, so it is enough to look at the recent events and attempts. */
const MAX_EVENTS = 20_000
const MAX_ATTEMPTS = 8

/** A run up to the playhead. */
interface ShownRun {
  readonly run: Run
  readonly moment: RunMoment
  readonly requests: readonly SandboxRequest[]
  readonly events: readonly TraceEvent[]
  /** The event that put the task's settings into effect. Undefined if the run started with them. */
  readonly setting: TraceEvent | undefined
}

/**
 * Returns what the run shows up to `moment`, if it completes the task. The caller tests a task's `selection`. A request
 * counts as the user's action only if `isClicked` accepts it.
 */
export function findTaskCompletion(
  task: SandboxTask,
  requests: readonly SandboxRequest[],
  run: Run,
  moment: RunMoment,
  isClicked: (request: Intervention) => boolean = () => true,
): TaskCompletion | undefined {
  const { timeline, plan } = run
  const world = timeline.worldAt(moment)
  if (!hasTaskSettings(task, world.config) || (task.size ?? countServers(plan)) !== countServers(plan)) return undefined
  const count = timeline.traceCount(moment)
  const events = timeline.trace.slice(Math.max(0, count - MAX_EVENTS), count).filter((event) => {
    const entry = event.kind === 'script' ? plan.script[event.line] : undefined
    return entry?.do !== 'op' || isClicked(entry)
  })
  const setting = events.findLast((event) => {
    const entry = event.kind === 'script' ? plan.script[event.line] : undefined
    return (
      entry?.do === 'set' && ((entry.knob ?? '') in (task.knobs ?? {}) || task.rulesOff?.includes(entry.rule ?? ''))
    )
  })
  const shown = { run, moment, requests, events, setting }
  const steps = getTaskSteps(task, plan)
  const [first, ...rest] = steps
  if (!isTaskAction(first)) return judgeAttempt(task, steps, undefined, shown)
  const request = requests.find(({ label }) => first.do === 'click' && label === first.label)
  // A click that came before the settings was meant for another task.
  const earliestId = request ? (setting?.id ?? -1) : -1
  const starts = [
    ...(request && isRestartedBy(request, timeline, world) ? [undefined] : []),
    ...events
      .filter((event) => event.id > earliestId && isActionEvent(first, event, timeline, requests))
      .slice(-MAX_ATTEMPTS),
  ]
  return starts.map((start) => judgeAttempt(task, rest, start, shown)).findLast(Boolean)
}

/** A typed setting, such as a schedule, may differ in its spaces. */
const withoutSpaces = (value: unknown): string => JSON.stringify(value).replaceAll(' ', '')

const hasTaskSettings = ({ knobs = {}, rulesOff = [] }: SandboxTask, config: Config): boolean =>
  Object.entries(knobs).every(([name, value]) => withoutSpaces(config[name]) === withoutSpaces(value)) &&
  rulesOff.every((rule) => !config.rules[rule])

/** Finds the steps that follow the first action, `start`. Returns their events, or `undefined` if one is missing. */
function findSteps(steps: readonly TaskStep[], start: TraceEvent | undefined, shown: ShownRun) {
  const { run, requests, events, setting } = shown
  const found = start ? [start] : []
  let action = start
  for (const step of steps) {
    if ('waitMs' in step) continue
    const after = isTaskAction(step) ? (action?.id ?? -1) : Math.max(found.at(-1)?.id ?? -1, setting?.id ?? -1)
    const event = events.find(
      (candidate) =>
        candidate.id > after &&
        (isTaskAction(step)
          ? isActionEvent(step, candidate, run.timeline, requests)
          : step(candidate, action, run.timeline.trace) && !isOpeningEvent(candidate, action, run)),
    )
    if (!event) return undefined
    if (isTaskAction(step)) action = event
    found.push(event)
  }
  return { found, lastAction: action }
}

/** That nothing happens says little about a fault that the user has repaired in the meantime. */
const isRepair = (event: TraceEvent, { plan }: Run): boolean =>
  event.kind === 'script' && ['restart', 'heal'].includes(plan.script[event.line]?.do ?? '')

const isSetting = (event: TraceEvent, { plan }: Run): boolean =>
  event.kind === 'script' && plan.script[event.line]?.do === 'set'

function judgeAttempt(
  task: SandboxTask,
  steps: readonly TaskStep[],
  start: TraceEvent | undefined,
  shown: ShownRun,
): TaskCompletion | undefined {
  const { settleMs = 0, never = [], shows, violates, measure } = task
  const { run, moment, events, setting } = shown
  const { found, lastAction = setting } = findSteps(steps, start, shown) ?? {}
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

  // The opening may already have violated the check under the task's settings, and most checks report that only once.
  const since = (violates && hasSettings(task) ? setting : (start ?? setting))?.at ?? 0
  const isNewViolation = ({ holds, again, at = Infinity }: Verdict) => holds === false && (again?.at ?? at) >= since
  const violations = verdictsAt(run, moment).filter(isNewViolation)
  const isAsExpected = violates
    ? violations.some(({ check }) => check === violates)
    : violations.every(({ isNotGuaranteed }) => isNotGuaranteed)
  return isAsExpected ? { lastNote: found.findLast((event) => event.kind === 'note'), measure: value } : undefined
}
