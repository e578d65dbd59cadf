import { countChanges, getInterventionName, type ChangeCount } from '../../core/checkers/learner-changes.ts'
import { findDisallowedChanges, getMaxSettings } from '../../core/checkers/goal.ts'
import { subtractScript } from '../../core/engine/user-edits.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { createKeyedRng, type KeyedRng } from '../../core/engine/keyed-rng.ts'
import { ignoreScenarioError } from '../../core/engine/errors.ts'
import { interventionKinds, isFaultKind, type Intervention } from '../../core/engine/interventions.ts'
import { sortByTime, createPlan } from '../../core/engine/plan.ts'
import type { GoalSpec, Scenario } from '../../core/engine/scenario.ts'
import { replaySolution, type ExerciseSpec } from '../exercise-grading/grade.ts'
import { bare, TrialRunner, isCheaper, SECOND } from './trial-runner.ts'
import { drawAnchor, drawFault } from './fault-generator.ts'
import { runBaseline, type Baseline } from './baseline.ts'
import { drawOrder, drawRequests } from './workload-generator.ts'
import { drawValue } from './config-generator.ts'
import { ddmin, plainer, roundedIn, NUMBERS } from './ddmin.ts'

/** Plays a goal as a learner may: the plainest way that is found is its par. A plainer one may exist. */

type Script = Scenario['script']

export interface Way {
  /** The whole of it, with what is left of the story's own lines. Settings are lines, too. */
  readonly script: Script
  readonly effort: ChangeCount
  /** Lines that were added, moved or taken away. */
  readonly changes: number
}

interface Options {
  readonly seed?: number
  /** About so long on one core of a laptop; the same runs on every machine. */
  readonly seconds: number
  /** Is told after every run. */
  readonly onProgress?: (progress: { readonly runs: number }) => void
}

/** Every run is judged by what judges a learner's. Throws a `ScenarioError` where the exercise itself is wrong. */
export function findSimplestSolution(
  { goal, authored: given }: ExerciseSpec,
  protocol: Protocol,
  { seed = 0, seconds, onProgress }: Options,
): { readonly found?: Way; readonly runs: number } {
  const told = createPlan(bare(given), protocol).scenario
  const bench = new TrialRunner(protocol)
  const trace = bench.traceOf(told) ?? []
  const ground = runBaseline(protocol, told, trace)
  let runs = 0
  let best: Way | undefined
  const reaches = (script: Script): boolean => {
    const faultsMax = best?.effort.faults ?? Infinity
    const done = { script, knobs: told.knobs ?? {}, rulesOff: told.rulesOff ?? [] }
    // What is too much needs no run.
    const isAllowed =
      findDisallowedChanges(done, told, goal).length === 0 && countChanges(done, told).faults <= faultsMax
    // A run that is recorded costs about as much again.
    bench.count(isAllowed ? trace.length : 0)
    if (!isAllowed) return false
    runs++
    onProgress?.({ runs })
    return ignoreScenarioError(() => replaySolution(done, { authored: told, goal }, protocol))?.state === 'reached'
  }
  const consider = (script: Script) => {
    if (!reaches(script)) return
    const way = shortened(script, told, reaches)
    if (!best || isCheaper(costsOf(way), costsOf(best))) best = way
  }
  const begun = [...wanted(goal, protocol), ...told.script]
  consider(begun)
  for (let i = 0; bench.work < seconds * SECOND; i++)
    consider(drawWay(begun, ground, goal, createKeyedRng(seed).scope(i)))
  return { ...(best && { found: best }), runs }
}

const costsOf = ({ effort, changes }: Way) => [effort.faults, effort.settings, changes]

const settingOf = ({ knobs }: Protocol, name: string, value: unknown): Intervention =>
  Object.hasOwn(knobs, name)
    ? { atMs: 0, do: 'set', knob: name, value }
    : { atMs: 0, do: 'set', rule: name, on: value === true }

/** The settings that the goal prescribes. */
const wanted = ({ settings = {} }: GoalSpec, protocol: Protocol): Script =>
  Object.entries(settings).flatMap(([name, value]) => (value === null ? [] : [settingOf(protocol, name, value)]))

type Change = (script: Script, ground: Baseline, goal: GoalSpec, dice: KeyedRng) => Script

function drawWay(begun: Script, ground: Baseline, goal: GoalSpec, dice: KeyedRng): Script {
  const { may, faultsMax = Infinity } = goal
  const changes = [
    ...(faultsMax > 0 ? [addsFault, addsFault] : []),
    ...(getMaxSettings(goal) > 0 ? [sets, sets] : []),
    ...(begun.some((line) => mayChange(line, goal)) ? [meddles] : []),
    ...(!may || may.ask?.length ? [asks] : []),
  ]
  let script = begun
  for (let i = changes.length === 0 ? 0 : dice.pick('changes', [1, 1, 1, 2, 2, 3, 4, 5]); i > 0; i--) {
    script = dice.pick(`change${i}`, changes)(script, ground, goal, dice.scope(i))
  }
  return sortByTime(script)
}

const addsFault: Change = (script, ground, { faultKinds = interventionKinds }, dice) => {
  const lines = drawFault(ground, faultKinds.filter(isFaultKind), dice)
  // Not every goal lets a fault be ended.
  return [...script, ...(dice.chance('lasts', 0.3) ? lines.slice(0, 1) : lines)]
}

const sets: Change = (script, ground, { settings }, dice) => {
  const { protocol, scenario } = ground
  const all = [...Object.keys(protocol.knobs), ...protocol.rules.map(({ id }) => id)]
  const names = all.filter((name) => !settings || settings[name] === null)
  if (names.length === 0) return script
  const name = dice.pick('name', names)
  const knob = protocol.knobs[name]
  const value = knob
    ? drawValue(knob, scenario.knobs?.[name] ?? knob.default, dice)
    : (scenario.rulesOff ?? []).includes(name)
  const atMs = dice.chance('later', 0.2) ? Math.ceil(drawAnchor(ground, dice).atMs) : 0
  return [{ ...settingOf(protocol, name, value), atMs }, ...script]
}

function mayChange(line: Intervention, { may }: GoalSpec): boolean {
  const { move = [], alter = [], change = [], ask = [] } = may ?? {}
  return line.do !== 'set' && (!may || [...move, ...alter, ...change, ...ask].includes(getInterventionName(line)))
}

/** One line goes, hits another server, or comes at another time. */
const meddles: Change = (script, ground, goal, dice) => {
  const places = script.flatMap((line, place) => (mayChange(line, goal) ? [place] : []))
  const place = places.length > 0 ? dice.pick('line', places) : -1
  const line = script[place]
  if (!line) return script
  const how = dice.pick('how', ['away', 'other', 'other', 'near', 'near', 'anchored', 'anchored'])
  if (how === 'away') return script.toSpliced(place, 1)
  const other = dice.pick('other', ground.servers)
  if (how === 'other' && line.do === 'op' && line.client !== undefined)
    return script.with(place, { ...line, to: other })
  if (how === 'other' && 'node' in line) return script.with(place, { ...line, node: other })
  const near = line.atMs + dice.pick('sign', [-1, 1]) * dice.pick('by', [1, 5, 20, 50, 100, 300, 500, 1000])
  const atMs = how === 'near' ? near : Math.ceil(drawAnchor(ground, dice).atMs) + dice.pick('after', [0, 1, 5, 20])
  return script.with(place, { ...line, atMs: Math.min(ground.scenario.endMs - 1, Math.max(0, atMs)) })
}

const asks: Change = (script, ground, { may }, dice) => {
  const allowed = ground.protocol.operations.filter(({ op }) => !may || may.ask?.includes(op))
  if (allowed.length === 0) return script
  const operation = dice.pick('operation', allowed)
  if (operation.by === 'operator') return [...script, drawOrder(ground, [operation], dice)]
  return [
    ...script,
    ...drawRequests(ground, [operation], dice.pick('count', [1, 1, 2, 3]), dice).map((request) => ({
      ...request,
      do: 'op' as const,
    })),
  ]
}

/** A line more, a line less, or one in place of another. */
interface Difference {
  readonly added?: Intervention | undefined
  readonly gone?: Intervention | undefined
}

function differencesOf(script: Script, told: Script): readonly Difference[] {
  const left = [...subtractScript(told, script)]
  const paired = subtractScript(script, told).map((added) => {
    const place = left.findIndex((line) => getInterventionName(line) === getInterventionName(added))
    return { added, gone: place < 0 ? undefined : left.splice(place, 1)[0] }
  })
  return [...paired, ...left.map((gone) => ({ gone }))]
}

/** Without what it does not need, at times that can be read. */
function shortened(first: Script, told: Scenario, reaches: (script: Script) => boolean): Way {
  const scriptOf = (differences: readonly Difference[]): Script => {
    const added = differences.flatMap((each) => each.added ?? [])
    const kept = subtractScript(
      told.script,
      differences.flatMap((each) => each.gone ?? []),
    )
    // Of one instant, settings come first.
    return sortByTime([
      ...added.filter((line) => line.do === 'set'),
      ...kept,
      ...added.filter((line) => line.do !== 'set'),
    ])
  }
  const holds = (differences: readonly Difference[]) => reaches(scriptOf(differences))
  const all = differencesOf(first, told.script)
  const shortest = NUMBERS.reduce(
    (best, field) =>
      plainer(
        best,
        (each) => (each.added ? roundedIn(field)(each.added).map((added) => ({ ...each, added })) : []),
        holds,
      ),
    ddmin(all, holds),
  )
  // Put together again, the lines of one instant may have another order.
  const script = shortest === all ? first : scriptOf(shortest)
  return { script, effort: countChanges({ ...told, script }, told), changes: shortest.length }
}
