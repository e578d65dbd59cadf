import type { Scenario } from '../../core/engine/scenario.ts'
import {
  findChangedLockedFields,
  evaluateAttempt,
  type AttemptResult,
  type UnmetRequirement,
} from '../../runtime/exercise-grading/attempt.ts'
import type { RunEntry } from '../../runtime/player/run-list.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { strings as runNames } from './counterfactual/strings.ts'
import { choose } from './store.ts'
import { taskOf, type Task } from './task.ts'
import { strings } from './strings.ts'
import { isFaultKind } from '../../core/engine/interventions.ts'
import { fillTemplate, translate } from '../../lib/i18n.ts'
import { faultsIn } from './fault-names.ts'
import { getMetricLabel, formatNumber } from '../../view-model/narration/format-metrics.ts'

/** A learner's own go at the goal. */

export type Attempt =
  /** The run is no attempt: another variant, another seed, or the solution. */
  | { readonly kind: 'none' }
  | { readonly kind: 'solution' }
  | {
      readonly kind: 'attempt'
      readonly effort: AttemptResult['changeCount']
      readonly state: AttemptResult['state']
      /** What is not as it should be, in words. */
      readonly why: string
      readonly isUntouched: boolean
    }

export function standingOf(work: Workspace): Attempt {
  const { player, origin } = work
  const { runs, shown, moment } = player.getState()
  const entry = runs[shown]
  const task = taskOf(work)
  if (!entry || !task) return { kind: 'none' }
  if (entry.kind === 'solution') return { kind: 'solution' }
  if (!isAttempt(entry, origin, task)) return { kind: 'none' }
  const { run } = entry
  const tried = evaluateAttempt(run, moment, task.told, task.reached)
  const { state, changeCount: effort } = tried
  const isUntouched = ownOf(run.plan.scenario) === ownOf(task.told)
  return { kind: 'attempt', effort, state, why: whyNot(tried), isUntouched }
}

const ownOf = ({ script, knobs, rulesOff }: Scenario) => JSON.stringify([script, knobs, rulesOff])

function isAttempt({ run, source, variant, kind, title }: RunEntry, origin: Scenario, task: Task): boolean {
  if (variant !== task.variant || (source?.origin ?? origin).id !== origin.id) return false
  // The original run gets a title when it is added again beside the learner's run.
  if (title !== undefined && title !== runNames.story() && kind !== 'attempt') return false
  return findChangedLockedFields(run.plan.scenario, task.told).length === 0
}

/** From the beginning, in a run of its own that asks and tells nothing. */
function open(work: Workspace, kind: 'attempt' | 'solution', script: Scenario['script'] | undefined): void {
  const task = taskOf(work)
  if (!task) return
  const { player, origin, isPreset } = work
  const { told: story, variant } = task
  choose(work, { isTrying: true })
  player.compare(null)
  player.seekToStart()
  const run = player.run().derive({ ...story, stops: [], script: [...(script ?? story.script)] }, story)
  player.addRun(run, { kind, title: strings[kind](), source: { origin, isPreset, variant } })
}

export const tryIt = (work: Workspace): void => open(work, 'attempt', undefined)

export function showSolution(work: Workspace): void {
  open(work, 'solution', taskOf(work)?.solution)
  work.player.play()
}

/** Why a run does not reach its goal: the first thing that has to be taken back, or that is not as the goal wants it. */
export function whyNot({ excess, unmet: lacks }: Pick<AttemptResult, 'excess' | 'unmet'>): string {
  const [tooMuch] = excess
  const [lack] = lacks
  return tooMuch ? excessText(tooMuch) : lack ? lackText(lack) : ''
}

function excessText(excess: AttemptResult['excess'][number]): string {
  const title = translate(excess.title ?? '')
  switch (excess.is) {
    case 'faults':
      return strings.tooManyFaults({ added: strings.anyFaults({ count: excess.count }), max: excess.max })
    case 'settings':
      return strings.tooManySettings({ count: excess.count, max: excess.max })
    case 'kind':
      return strings.otherFault({ fault: faultsIn([excess.kind]).join('') })
    case 'lessFaults':
    case 'notApart':
      return strings[excess.is]()
    case 'meddling': {
      if (!isFaultKind(excess.kind)) return strings.storysCourse()
      const fault = faultsIn([excess.kind]).join('')
      if (excess.only === 'moved') return strings.onlyItsTime({ fault })
      return strings[excess.only ? 'onlyItsTarget' : 'storysFault']({ fault })
    }
    case 'asked':
      return strings[excess.only ? 'onlyWhenAsked' : 'otherRequest']({ request: title || excess.op })
    case 'set':
      return strings.otherSetting({ setting: title || excess.name })
  }
}

function lackText(lack: UnmetRequirement): string {
  const title = translate(lack.title ?? '')
  if (lack.is === 'atRisk') return strings.writesAtRisk()
  if (lack.whyUndecided !== undefined) return strings.undecided({ promise: title, why: lack.whyUndecided })
  if (lack.is === 'broken') return strings.spoilt({ promise: title || lack.check })
  if (lack.is === 'setting') {
    // What stands behind it tells which choices there are.
    const [setting = ''] = (title || lack.name).split(' (')
    if (typeof lack.value !== 'boolean') return strings.mustBeSet({ setting, value: String(lack.value) })
    return strings[lack.value ? 'mustBeOn' : 'mustBeOff']({ setting })
  }
  const { condition: wanted, actual: came } = lack
  const value = formatNumber(came)
  const isNothing = 'measure' in wanted && came === null
  if (isNothing && wanted.nothing !== undefined) return translate(wanted.nothing)
  if (isNothing && (wanted.missed ?? '{came}').includes('{came}'))
    return strings.notMeasured({
      measure: getMetricLabel(wanted.measure, [{ id: wanted.measure, title: lack.title }]),
    })
  if (wanted.missed !== undefined) return fillTemplate(translate(wanted.missed), { came: value })
  if ('check' in wanted) {
    return strings[wanted.holds ? 'mustHold' : 'mustBreak']({ promise: title || wanted.check })
  }
  const { measure: id, min, max } = wanted
  const found = { measure: getMetricLabel(id, [{ id, title: lack.title }]), value }
  if (min === max) return strings.wantedExactly({ ...found, wanted: min ?? 0 })
  if (max === undefined) return strings.wantedLeast({ ...found, wanted: min ?? 0 })
  if (min === undefined) return strings.wantedMost({ ...found, wanted: max })
  return strings.wantedBetween({ ...found, min, max })
}
