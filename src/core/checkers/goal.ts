import { isJsonEqual } from '../engine/user-edits.ts'
import type { InterventionKind } from '../engine/interventions.ts'
import type { GoalSpec, GoalCondition } from '../engine/scenario.ts'
import {
  effortOf,
  isKeptApart,
  isUndone,
  meddlingOf,
  nameOf,
  settingAtStart,
  settingsChanged,
  type Changed,
  type Meddling,
} from './learner-changes.ts'
import { judgeRun, type Result } from './expectations.ts'

/** Whether a learner's run reaches the goal of its scenario, and with what. */

/** Something that was done and that the goal does not allow. */
export type Excess =
  | { readonly is: 'faults' | 'settings'; readonly count: number; readonly max: number }
  /** A fault of another kind than those that may be added. */
  | { readonly is: 'kind'; readonly kind: InterventionKind }
  | { readonly is: 'lessFaults' | 'notApart' }
  /** With a line of the story, or with more than it has. `only`: what may be done with it. */
  | {
      readonly is: 'meddling'
      readonly kind: InterventionKind
      readonly only?: 'moved' | 'altered'
    }
  | { readonly is: 'asked'; readonly op: string; readonly only?: 'moved' }
  /** A knob or a rule. */
  | { readonly is: 'set'; readonly name: string }

/** How many knobs and rules may be set otherwise. */
export const settingsMaxOf = ({ settings = {}, settingsMax = Object.keys(settings).length }: GoalSpec): number =>
  settingsMax

/** The run in which a goal was set. */
type Told = Parameters<typeof meddlingOf>[1] & Parameters<typeof isKeptApart>[1]

/** Undefined where it is allowed. */
function meddled({ how, isFar, line }: Meddling, may: NonNullable<GoalSpec['may']>): Excess | undefined {
  const { move = [], alter = [], change = [], ask = [] } = may
  const name = nameOf(line)
  const mayMove = move.includes(name)
  const only = mayMove && { only: 'moved' as const }
  if (mayMove && how === 'moved') return undefined
  const mayAlter = alter.includes(name)
  if (mayAlter && how !== 'changed' && !isFar) return undefined
  if (line.do === 'op') return ask.includes(name) ? undefined : { is: 'asked', op: name, ...only }
  const { do: kind } = line
  if (change.includes(kind)) return undefined
  return { is: 'meddling', kind, ...only, ...(mayAlter && { only: 'altered' }) }
}

/** All that a run has beyond what the goal allows. */
export function excessOf(run: Changed, told: Told, goal: GoalSpec): readonly Excess[] {
  const { faultsMax = Infinity, faultKinds, keepsFaults = false, keepsApart, settings, may } = goal
  const settingsMax = settingsMaxOf(goal)
  const effort = effortOf(run, told)
  const names = settings ? [...settingsChanged(run, told)].filter((name) => !Object.hasOwn(settings, name)) : []
  const excess: (Excess | false)[] = [
    effort.faults > faultsMax && { is: 'faults', count: effort.faults, max: faultsMax },
    ...effort.kinds.map((kind) => faultKinds?.includes(kind) === false && ({ is: 'kind', kind } as const)),
    keepsFaults && effort.faultsLess > 0 && { is: 'lessFaults' },
    keepsApart !== undefined && !isKeptApart(run, told, keepsApart) && { is: 'notApart' },
    ...names.map((name) => ({ is: 'set', name }) as const),
    effort.settings > settingsMax && { is: 'settings', count: effort.settings, max: settingsMax },
    ...(may ? meddlingOf(run, told).flatMap((each) => meddled(each, may) ?? []) : []),
  ]
  return excess.filter((each) => each !== false)
}

/** What a goal wants and a run has not. */
export type Unmet =
  /** `came`: what was measured; null where nothing was, or not yet. */
  | { readonly is: 'expected'; readonly wanted: GoalCondition; readonly came: number | null }
  /** A knob or a rule that must have this value from the start, and keep it. */
  | { readonly is: 'setting'; readonly name: string; readonly value: unknown }
  /** The goal limits the loss of acknowledged writes, and the run has ended with writes at risk. */
  | { readonly is: 'atRisk' }
  /** The story keeps this promise. */
  | { readonly is: 'broken'; readonly check: string }

/**
 * - `open`: nothing has decided it yet.
 * - `reached`, `missed`: it is decided, at the end or by a broken promise, which stays broken.
 * - `tooMuch`: more was changed than the goal allows, or something else.
 */
export interface Attempt {
  readonly state: 'open' | 'reached' | 'missed' | 'tooMuch'
  readonly excess: readonly Excess[]
  readonly unmet: readonly Unmet[]
}

/** A run as far as it was played. */
export interface Played {
  readonly run: Changed
  readonly result: Result
  /** A measure as if only this client had asked for anything. */
  readonly measureBy: (measure: string, client: string) => number | null
  readonly isOver: boolean
}

/** An upper limit on lost writes that is met so far can still be exceeded by the writes at risk. */
const dependsOnRisk = (wanted: GoalCondition, isMet: boolean, check: string): boolean =>
  'check' in wanted ? wanted.check === check : wanted.measure === 'ackedLost' && wanted.max !== undefined && isMet

/** `told`: the run in which the goal was set; `brokenThere`: the checks that found a promise broken at its end, asked only where it matters. */
export function attemptOf(
  goal: GoalSpec,
  { run, result, measureBy, isOver }: Played,
  told: Told,
  brokenThere: () => readonly string[],
): Attempt {
  const excess = excessOf(run, told, goal)
  if (excess.length > 0) return { state: 'tooMuch', excess, unmet: [] }
  const broken = result.verdicts.flatMap(({ check, holds }) => (holds === false ? [check] : []))
  const resultFor = (wanted: GoalCondition): Result => {
    if (!('by' in wanted) || wanted.by === undefined) return result
    const { measure, by } = wanted
    return { ...result, measures: { [measure]: isOver ? measureBy(measure, by) : null } }
  }
  const isBroken = (each: GoalCondition) => 'check' in each && broken.includes(each.check)
  const allowed = [...(goal.may?.break ?? []), ...goal.expect.flatMap((each) => ('check' in each ? [each.check] : []))]
  const suspect = goal.may ? broken.filter((check) => !allowed.includes(check)) : []
  const spoilt = suspect.length > 0 ? suspect.filter((check) => !brokenThere().includes(check)) : []
  const unset = Object.entries(goal.settings ?? {}).filter(
    ([name, value]) =>
      value !== null && (!isJsonEqual(settingAtStart(run, told, name), value) || isUndone(run, name, value)),
  )
  const atRisk = result.verdicts.find(({ isAtRisk }) => isAtRisk)
  const unmet: readonly Unmet[] = [
    ...unset.map(([name, value]) => ({ is: 'setting', name, value }) as const),
    ...goal.expect.flatMap((wanted): readonly Unmet[] => {
      const own = resultFor(wanted)
      const came = ('measure' in wanted ? own.measures[wanted.measure] : null) ?? null
      const isMet = judgeRun([wanted], own).every(({ met }) => met)
      if (atRisk && dependsOnRisk(wanted, isMet, atRisk.check)) return [{ is: 'atRisk' }]
      return isMet ? [] : [{ is: 'expected', wanted, came }]
    }),
    ...spoilt.map((check) => ({ is: 'broken', check }) as const),
  ]
  const state = (decided: 'open' | 'reached' | 'missed'): Attempt => ({ state: decided, excess, unmet })
  if (isOver) return state(unmet.length === 0 ? 'reached' : 'missed')
  if (spoilt.length > 0 || goal.expect.some((each) => isBroken(each) && 'holds' in each && each.holds))
    return state('missed')
  const isBreaking = goal.expect.every((each) => isBroken(each) && 'holds' in each && !each.holds)
  return state(isBreaking && unset.length === 0 ? 'reached' : 'open')
}
