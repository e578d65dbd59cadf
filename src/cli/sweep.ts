import { createPlan } from '../core/engine/plan.ts'
import {
  getParameterScale,
  getDefaultSweepValues,
  type SweepParameter,
  type ParameterValue,
} from '../runtime/batch/parameters.ts'
import { hasFixedDelays, withJitter } from '../runtime/batch/jitter.ts'
import { getOutcomeColumns } from '../runtime/batch/outcome.ts'
import { DEFAULT_SWEEP_STEPS, getRangeValues } from '../runtime/batch/sweep-values.ts'
import { oneNamed, print, printWhole, UsageError, type ExitStatus } from './command.ts'
import type { Subject } from './open-input.ts'
import { dialNamed, dialsIn, gridOf, limits, playPoint, type Job, type Shard } from './sweep-job.ts'
import { partText } from './sweep-parts.ts'
import { dialLines, printSweep, readingsNamed } from './sweep-report.ts'
import { plural } from './table.ts'

/** `sim --sweep`: from what was typed to a job, and from that to a table or a part. */

export const sweepUsage = `Turn one dial, see the curve:

  --dials        what can be turned in this scenario, and the usual values of each
  --sweep D      a dial at its usual values; D=10..200/5 at five from 10 to 200; D=10,20,50 at these. Twice: a curve for each value
                 of the second. Each point has 200 runs, unless --seeds says otherwise. Exit status 3: a point cannot be played.
  --read ID      the measure or check to show, instead of the usual one (with --json: instead of all); may be repeated
  --vary-delays  a delay that is fixed varies: 10 ms become 8 to 15 ms
  --shard I/N    only the Ith of N parts, as JSON for:  sim join part-*.json [--read ID] [--json]`

export const sweepOptions = {
  dials: { type: 'boolean' },
  sweep: { type: 'string', multiple: true },
  read: { type: 'string', multiple: true },
  'vary-delays': { type: 'boolean' },
  shard: { type: 'string' },
} as const

interface Typed {
  readonly dials?: boolean
  readonly sweep?: readonly string[]
  readonly read?: readonly string[]
  readonly 'vary-delays'?: boolean
  readonly shard?: string
}

interface Choices {
  readonly seeds?: number
  readonly untilMs?: number
  readonly json: boolean
}

const SEEDS = 200

/** Throws a `UsageError` where options of a sweep stand without one, or beside those of a single run. */
export function isSweep(typed: Typed & Readonly<Record<string, unknown>>): boolean {
  const isOne = typed.sweep !== undefined || typed.dials === true
  const misplaced = (isOne ? ['trace', 'history', 'find'] : Object.keys(sweepOptions)).find((option) => typed[option])
  if (misplaced === undefined) return isOne
  throw new UsageError(
    isOne
      ? `--${misplaced}: found with --sweep or --dials; expected it without them`
      : `--${misplaced}: found without --sweep; expected it with one`,
  )
}

export function sweep(
  { scenario: given, protocol }: Subject,
  typed: Typed,
  { seeds = SEEDS, untilMs, json }: Choices,
): ExitStatus {
  const plan = createPlan(typed['vary-delays'] && hasFixedDelays(given) ? withJitter(given) : given, protocol)
  const known = dialsIn(plan)
  const { sweep: turned = [], read = [] } = typed
  if (typed.dials) {
    print(dialLines(known, plan))
    return 0
  }
  if (turned.length > 2) throw new UsageError(`--sweep: found ${turned.length} dials; expected one or two`)
  const dials = turned.map((text) => dialTyped(text, known))
  const job: Job = { scenario: plan.scenario, dials, seeds, isUnbounded: untilMs !== undefined }
  const readings = readingsNamed(read, getOutcomeColumns(protocol, plan.scenario))
  const grid = gridOf(job, protocol)
  const shard = typed.shard === undefined ? undefined : shardTyped(typed.shard, seeds, grid.points.length)
  if (shard && read.length > 0)
    throw new UsageError('--read: found with --shard; expected it with join, as a part holds all there is to read')
  const played = grid.points.map((point) => playPoint(point, job, protocol, shard ?? { nth: 1, of: 1 }))
  if (!shard) return printSweep({ job, ...grid, played }, readings, json)
  printWhole(partText(job, protocol, shard, played))
  return 0
}

function dialTyped(text: string, known: readonly SweepParameter[]): Job['dials'][number] {
  const [id = '', ...rest] = text.split('=')
  const dial = dialNamed(id, known)
  return { id, values: rest.length === 0 ? getDefaultSweepValues(dial) : valuesTyped(rest.join('='), dial) }
}

const NUMBER = String.raw`-?\d{1,12}(?:\.\d{1,3})?`
const SPAN = new RegExp(String.raw`^(${NUMBER})\.\.(${NUMBER})(?:/(\d+))?$`)
const LIST = new RegExp(`^${NUMBER}(?:,${NUMBER})*$`)

function valuesTyped(text: string, dial: SweepParameter): readonly ParameterValue[] {
  const scale = getParameterScale(dial)
  if (!scale) {
    const all = getDefaultSweepValues(dial)
    const named = new Set(text.split(',').map((each) => oneNamed(`sweep ${dial.id}`, each, all.map(String))))
    return all.filter((value) => named.has(String(value)))
  }
  const [, from, to, steps = DEFAULT_SWEEP_STEPS] = SPAN.exec(text) ?? []
  if (from !== undefined && Number(steps) >= 2 && Number(steps) <= limits.values) {
    return getRangeValues({ from: Number(from), to: Number(to), steps: Number(steps) }, scale)
  }
  const listed = LIST.test(text) ? [...new Set(text.split(',').map(Number))] : []
  if (listed.length > 0 && listed.length <= limits.values) return listed.toSorted((a, b) => a - b)
  throw new UsageError(
    `--sweep ${dial.id}: found '${text}'; expected from..to/steps (10..200/5) or a list (10,20,50), of at most ${limits.values} numbers with at most three decimals`,
  )
}

function shardTyped(text: string, seeds: number, points: number): Shard {
  const [nth = 0, of = 0] = /^\d+\/\d+$/.test(text) ? text.split('/').map(Number) : []
  if (nth < 1 || nth > of || of > seeds) {
    throw new UsageError(
      `--shard: found '${text}'; expected a part of so many, from 1/16 to 16/16 say, and no more parts than the ${plural(seeds, 'seed')}`,
    )
  }
  const fewest = Math.ceil(seeds / Math.floor(limits.runsOfPart / points))
  if (of < fewest)
    throw new UsageError(
      `--shard: found '${text}'; expected ${fewest} parts or more, so that each has at most ${limits.runsOfPart} runs`,
    )
  return { nth, of }
}
