import type { Knob } from '../../core/engine/protocol.ts'
import { isRecord, ScenarioError } from '../../core/engine/errors.ts'
import type { Plan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { withDefaultDelays } from './jitter.ts'
import { movablesOf, movedTo, type Movable } from './fault-timing.ts'
import { gapUpTo, spanAround, tidy, valuesIn, type Scale } from './steps.ts'
import type { Point } from './sweep.ts'

/** What can be turned in a scenario, whatever its protocol. `view-model/narration/parameter-labels.ts` has their names. */

export type Value = number | string | boolean
type Range = readonly [number, number]

/** Of a range either both ends move, and the value is the lower one; or the upper end alone, and the value is the width. */
type Part = 'whole' | 'width'

type Turned =
  | { readonly kind: 'knob'; readonly knob: Knob; readonly part: Part; readonly isSetInScript: boolean }
  | { readonly kind: 'delay'; readonly part: Part }
  | { readonly kind: 'line'; readonly act: Movable }
  | { readonly kind: 'delays' | 'loss' | 'servers' }

export interface SweepParameter {
  /** As the command line names it: `heartbeatMs`, `electionTimeoutMs.width`, `network.delayMs`, `script.1`, `nodes`. */
  readonly id: string
  readonly turns: Turned
  /** Two dials that set the same cannot be turned together. */
  readonly sets: string
  readonly present: Value
  /** Numbers, or one of a few. */
  readonly takes: Scale | readonly Value[]
  /** What is set at a value: of a range, both ends. */
  readonly settingAt: (value: Value) => unknown
  /** Throws a `ScenarioError` for a value at which it would not be what it says. */
  readonly patchAt: (value: Value, scenario: Scenario) => Point['patch']
}

const MICROSECOND = 0.001
const DELAY_MOST_MS = 1_000_000_000

/** `nodesMost`: as many as there is room for where the runs are looked at, clients included. */
export const dialsOf = (plan: Plan, nodesMost: number): readonly SweepParameter[] => [
  ...Object.entries(plan.protocol.knobs).flatMap(([name, knob]) => knobDials(name, knob, plan)),
  ...networkDials(plan.scenario),
  ...serverDials(plan, nodesMost),
  ...movablesOf(plan.scenario.script).map((act) => lineDial(act, plan.scenario)),
]

export const scaleOf = ({ takes }: SweepParameter): Scale | undefined => ('grain' in takes ? takes : undefined)

/** Around the present value, at most so many numbers; or all that there is to choose from. */
export const usualValues = ({ takes, present }: SweepParameter, steps?: number): readonly Value[] =>
  'grain' in takes ? valuesIn(spanAround(Number(present), takes, steps), takes) : takes

const asItIs = (value: Value) => value

function knobDials(name: string, knob: Knob, plan: Plan): readonly SweepParameter[] {
  const isSet = (line: Scenario['script'][number]) => line.do === 'set' && line.knob === name
  const isSetInScript = plan.scenario.script.some(isSet)
  // Otherwise a line of the script would take the dial back.
  const patchOf = (value: unknown, { script }: Scenario) => ({
    knobs: { [name]: value },
    ...(isSetInScript && { script: script.map((line) => (isSet(line) ? { ...line, value } : line)) }),
  })
  const last = plan.scenario.script.findLast(isSet)
  const present = last?.do === 'set' ? last.value : plan.config[name]
  const turns = (part: Part): Turned => ({ kind: 'knob', knob, part, isSetInScript })
  if (knob.kind === 'range') return rangeDials(name, name, present as Range, knob, turns, patchOf)
  const takes =
    knob.kind === 'number'
      ? knobScale(knob, Number(present), plan)
      : knob.kind === 'choice'
        ? knob.choices
        : [false, true]
  return [
    {
      id: name,
      turns: turns('whole'),
      sets: name,
      present: present as Value,
      takes,
      settingAt: asItIs,
      patchAt: patchOf,
    },
  ]
}

function knobScale({ min, max, step, unit }: Extract<Knob, { kind: 'number' }>, present: number, plan: Plan): Scale {
  const grain = step ?? MICROSECOND
  const servers = plan.nodes.filter(({ client }) => !client).length
  // Small counts are mostly of servers: a quorum, copies, a fanout.
  if (step === 1 && unit === undefined && present <= servers) {
    return {
      min,
      max,
      grain,
      usual: { gap: gapUpTo(present / 3, 1), max: Math.max(servers, present + 1, min + 2) },
    }
  }
  if (present !== 0) return { min, max, grain, usual: around(present, grain) }
  return {
    min,
    max,
    grain,
    usual: { gap: gapUpTo(unit === 'ms' ? plan.scenario.endMs / 40 : (max - min) / 10, grain) },
  }
}

/** It stops short of 0, which often means "never". */
const around = (present: number, grain: number): Scale['usual'] => ({
  gap: gapUpTo(Math.abs(present) / 3, grain),
  ...(present > 0 && { min: present / 5 }),
})

function rangeDials(
  id: string,
  sets: string,
  [low, high]: Range,
  { min, max }: Pick<Scale, 'min' | 'max'>,
  turns: (part: Part) => Turned,
  patchOf: (range: Range, scenario: Scenario) => Point['patch'],
): readonly SweepParameter[] {
  const width = tidy(high - low)
  const grain = MICROSECOND
  const dial = (part: Part, present: number, takes: Scale, rangeAt: (value: number) => Range): SweepParameter => ({
    id: part === 'whole' ? id : `${id}.width`,
    turns: turns(part),
    sets,
    present,
    takes,
    settingAt: (value) => rangeAt(Number(value)),
    patchAt: (value, scenario) => patchOf(rangeAt(Number(value)), scenario),
  })
  const whole = {
    min,
    max: max - width,
    grain,
    usual: low > 0 ? around(low, grain) : { gap: gapUpTo(high / 3, 1) },
  }
  const widths = {
    min: 0,
    max: max - low,
    grain,
    usual: { gap: gapUpTo(Math.max(width / 3, low / 5) || 1, grain) },
  }
  return [
    dial('whole', low, whole, (value) => [value, tidy(value + width)]),
    dial('width', width, widths, (value) => [low, tidy(low + value)]),
  ]
}

function networkDials({ network }: Scenario): readonly SweepParameter[] {
  const { delayMs, links = [], regions = [], lossPct = 0 } = withDefaultDelays(network)
  const isOneDelay = delayMs && regions.length === 0 && links.every((link) => !link.delayMs)
  const withDelay = (range: Range, scenario: Scenario) => ({
    network: { ...withDefaultDelays(scenario.network), delayMs: range },
  })
  const limits = { min: 0, max: DELAY_MOST_MS }
  return [
    ...(isOneDelay
      ? rangeDials('network.delayMs', 'delays', delayMs, limits, (part) => ({ kind: 'delay', part }), withDelay)
      : []),
    {
      id: 'network.delays',
      turns: { kind: 'delays' },
      sets: 'delays',
      present: 1,
      takes: { min: 0, max: 1000, grain: MICROSECOND, usual: { gap: 0.5, min: 0.5 } },
      settingAt: asItIs,
      patchAt: (times, scenario) => ({ network: scaled(withDefaultDelays(scenario.network), Number(times)) }),
    },
    {
      id: 'network.lossPct',
      turns: { kind: 'loss' },
      sets: 'loss',
      present: lossPct,
      takes: {
        min: 0,
        max: 100,
        grain: MICROSECOND,
        usual: { gap: lossPct > 0 ? gapUpTo(lossPct / 2, MICROSECOND) : 5 },
      },
      settingAt: asItIs,
      patchAt: (value) => ({ network: { lossPct: value } }),
    },
  ]
}

/** Every time in it so many times as long, to the microsecond: what stands below a field in ms, and the second of each quantile's pair. */
function scaled(value: unknown, times: number, field = ''): unknown {
  if (typeof value === 'number') return field.endsWith('Ms') ? Math.round(value * times * 1000) / 1000 : value
  if (isRecord(value)) {
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, scaled(each, times, name)]))
  }
  if (!Array.isArray(value)) return value
  if (field !== 'quantiles') return value.map((each) => scaled(each, times, field))
  return (value as readonly Range[]).map(([pct, ms]) => [pct, scaled(ms, times, 'delayMs')])
}

/** Servers that a scenario lists have places, roles or disks of their own: nobody knows what one more would have. */
function serverDials({ scenario, nodes: all }: Plan, nodesMost: number): readonly SweepParameter[] {
  const { nodes, script, workload, network } = scenario
  if (typeof nodes !== 'number') return []
  const named = Array.from(JSON.stringify([script, workload, network]).matchAll(/"n(\d+)"/g), ([, number]) =>
    Number(number),
  )
  const needed = named.reduce((most, each) => Math.max(most, each), 2)
  const takes = {
    min: 1,
    max: nodesMost - (all.length - nodes),
    grain: 1,
    usual: { gap: gapUpTo(nodes / 3, 1), min: needed },
  }
  const patchAt = (value: Value) => ({ nodes: value })
  return [
    {
      id: 'nodes',
      turns: { kind: 'servers' },
      sets: 'nodes',
      present: nodes,
      takes,
      settingAt: asItIs,
      patchAt,
    },
  ]
}

function lineDial(act: Movable, { endMs }: Scenario): SweepParameter {
  const { line, place, ends, earliestMs, latestMs } = act
  const lastsMs = (ends.at(-1)?.atMs ?? line.atMs) - line.atMs
  const max = Math.min(latestMs, endMs)
  const refuse = (atMs: number, expected: string) => {
    throw new ScenarioError(`script[${place}].atMs`, String(atMs), expected)
  }
  return {
    id: `script.${place}`,
    turns: { kind: 'line', act },
    sets: 'script',
    present: line.atMs,
    takes: {
      min: earliestMs,
      max,
      grain: MICROSECOND,
      // Any one digit: 1, 2 or 5 would more often keep step with heartbeats, and meet each at the same moment.
      usual: { gap: Math.max(Number((endMs / 50).toPrecision(1)), MICROSECOND), max: endMs - lastsMs },
    },
    settingAt: asItIs,
    patchAt(value, { script }) {
      const atMs = Number(value)
      if (atMs < earliestMs) refuse(atMs, `${earliestMs} or later, when the fault that it ends begins`)
      if (atMs > latestMs) refuse(atMs, `${latestMs} or sooner, when it is ended together with other faults`)
      if (atMs > endMs) refuse(atMs, `${endMs} or sooner, when the run ends`)
      return { script: movedTo(script, act, atMs) }
    },
  }
}
