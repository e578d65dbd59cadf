import { subtractScript, isJsonEqual } from '../engine/user-edits.ts'
import {
  interventionKinds,
  getInterventionTraits,
  type Intervention,
  type InterventionKind,
} from '../engine/interventions.ts'
import type { Scenario } from '../engine/scenario.ts'

/** What a learner's run has beyond the scenario as it is told. */

/** The part of a scenario that a learner changes. */
export type Changed = Pick<Scenario, 'script' | 'knobs' | 'rulesOff'>

export interface ChangeCount {
  /** Faults added; one that was only moved is none. */
  readonly faults: number
  /** Of which kinds some were added. */
  readonly kinds: readonly InterventionKind[]
  /** Those of the scenario that were taken away. */
  readonly faultsLess: number
  /** Knobs and rules set otherwise, at the beginning or on the way. */
  readonly settings: number
}

/** Some faults are ended by a line of the same kind. A clock that is set right jumps, too. */
export function isFault(line: Intervention): boolean {
  const { isFault: isOne, lasting: lasts } = getInterventionTraits(line.do)
  return isOne && (line.do === 'skew' || line.do === 'drift' || lasts?.isActive(line) !== false)
}

export function effortOf(run: Changed, told: Changed): ChangeCount {
  const added = faultsAdded(run.script, told.script)
  return {
    faults: added.length,
    kinds: [...new Set(added)],
    faultsLess: faultsAdded(told.script, run.script).length,
    settings: settingsChanged(run, told).size,
  }
}

/** The kind of each. Moving a fault, or letting it hit another node, adds none. */
function faultsAdded(lines: Changed['script'], own: Changed['script']): readonly InterventionKind[] {
  const countOf = (kind: string, script: Changed['script']) =>
    script.filter((line) => line.do === kind && isFault(line)).length
  return interventionKinds.flatMap((kind) =>
    Array.from({ length: Math.max(0, countOf(kind, lines) - countOf(kind, own)) }, () => kind),
  )
}

/** The names of knobs and rules that are set otherwise. */
export function settingsChanged(run: Changed, told: Changed): ReadonlySet<string> {
  const knobs = Object.keys({ ...told.knobs, ...run.knobs }).filter(
    (knob) => !isJsonEqual(run.knobs?.[knob], told.knobs?.[knob]),
  )
  const [off = [], toldOff = []] = [run.rulesOff, told.rulesOff]
  const rules = [...off, ...toldOff].filter((rule) => off.includes(rule) !== toldOff.includes(rule))
  const set = subtractScript(run.script, told.script).flatMap((line) => (line.do === 'set' ? [nameSet(line)] : []))
  return new Set([...knobs, ...rules, ...set])
}

/** Of the length of the run: what comes by so much sooner or later comes at about the same time. */
const NEAR = 0.02

const nameSet = ({ knob, rule }: Extract<Intervention, { do: 'set' }>): string => knob ?? rule ?? ''

/** What a knob or a rule is when the run has hardly begun, or nothing else has happened; undefined for one that nobody has touched. */
export function settingAtStart(
  { script, knobs = {}, rulesOff = [] }: Changed,
  { rulesOff: toldOff = [], endMs }: Changed & Pick<Scenario, 'endMs'>,
  name: string,
): unknown {
  const firstMs = script.find((line) => line.do !== 'set')?.atMs ?? Infinity
  const set = script.findLast(
    (line) => line.do === 'set' && nameSet(line) === name && line.atMs <= Math.max(firstMs, NEAR * endMs),
  )
  if (set?.do === 'set') return set.rule === undefined ? set.value : set.on
  const isRule = toldOff.includes(name) || rulesOff.includes(name)
  return isRule ? !rulesOff.includes(name) : knobs[name]
}

/** Whether a knob or a rule is set to something else than `value` once it has had it. */
export function isUndone({ script }: Changed, name: string, value: unknown): boolean {
  const values = script.flatMap((line) =>
    line.do === 'set' && nameSet(line) === name ? [line.rule === undefined ? line.value : line.on] : [],
  )
  const first = values.findIndex((each) => isJsonEqual(each, value))
  return values.slice(first + 1).some((each) => !isJsonEqual(each, value))
}

/** What was done to a line of the story, or to something else that is neither a fault nor a setting. */
export interface Meddling {
  /** `altered`: it is there at about the same time. `changed`: it is another, one more or one less. */
  readonly how: 'moved' | 'altered' | 'changed'
  readonly isFar?: true
  readonly line: Intervention
}

export function meddlingOf(run: Changed, told: Changed & Pick<Scenario, 'endMs'>): readonly Meddling[] {
  const isSetting = ({ do: kind }: Intervention) => kind === 'set'
  const more = subtractScript(run.script, told.script).filter((line) => !isSetting(line))
  const gone = subtractScript(told.script, run.script).filter((line) => !isSetting(line))
  const take = (line: Intervention, isIt: (other: Intervention) => boolean): boolean => {
    const place = more.findIndex((other) => nameOf(other) === nameOf(line) && isIt(other))
    if (place >= 0) more.splice(place, 1)
    return place >= 0
  }
  const isNear = (a: Intervention, b: Intervention) => Math.abs(a.atMs - b.atMs) <= NEAR * told.endMs
  const isMoved = (a: Intervention, b: Intervention) => isJsonEqual({ ...a, atMs: b.atMs }, b)
  const shifted = gone.filter((line) => take(line, (other) => isMoved(other, line) && isNear(other, line)))
  const far = gone.filter((line) => !shifted.includes(line) && take(line, (other) => isMoved(other, line)))
  const moved = [...shifted, ...far]
  // Who has two lines hit the same has taken one away.
  const isOnlyOne = (line: Intervention) =>
    run.script.filter((other) => isMoved(other, line) && isNear(other, line)).length === 1
  const altered = gone.filter(
    (line) => !moved.includes(line) && take(line, (other) => isNear(line, other) && isOnlyOne(other)),
  )
  const added = more.filter(isFault)
  const changed = [
    ...gone.filter((line) => !moved.includes(line) && !altered.includes(line)),
    ...more.filter((line) => !isFault(line) && !mendsOne(line, added, told.script)),
  ]
  return [
    ...shifted.map((line) => ({ how: 'moved', line }) as const),
    ...far.map((line) => ({ how: 'moved', isFar: true, line }) as const),
    ...altered.map((line) => ({ how: 'altered', line }) as const),
    ...changed.map((line) => ({ how: 'changed', line }) as const),
  ]
}

/** Whether each partition of the story still parts these nodes in the same way, by the time of the first request that it came before. */
export function isKeptApart(
  run: Changed,
  { script, workload = [] }: Changed & Pick<Scenario, 'workload'>,
  nodes: readonly string[],
): boolean {
  const partitionsIn = (lines: Changed['script']) => lines.filter((line) => line.do === 'partition')
  const parting = (sides: readonly (readonly string[])[]) =>
    nodes.map((node) => nodes.filter((other) => sides.some((side) => side.includes(node) && side.includes(other))))
  const askedMs = [...workload, ...script.filter((line) => line.do === 'op')].map(({ atMs = 0 }) => atMs)
  return partitionsIn(script).every(({ atMs, sides }) => {
    const latestMs = Math.min(...askedMs.filter((ms) => ms >= atMs))
    return partitionsIn(run.script).some(
      (line) => line.atMs <= latestMs && isJsonEqual(parting(line.sides), parting(sides)),
    )
  })
}

/** A request by its operation, anything else by its kind. */
export const nameOf = (line: Intervention): string => (line.do === 'op' ? line.op : line.do)

const NETWORK = 'network'

/** The node, the link, or the whole network that a line is about. */
export function placeOf(line: Intervention): string {
  if ('node' in line && line.node !== undefined) return line.node
  return 'from' in line && line.from !== undefined && line.to !== undefined
    ? [line.from, line.to].toSorted().join(' ')
    : NETWORK
}

/** Whoever adds a fault may end it, unless that would end one of the story's, too. */
function mendsOne(line: Intervention, added: Changed['script'], story: Changed['script']): boolean {
  if (line.do === 'op') return false
  const place = placeOf(line)
  const isThere = (each: Intervention): boolean =>
    isFault(each) && (place === NETWORK ? !('node' in each) : placeOf(each) === place)
  return added.some(isThere) && !story.some(isThere)
}
