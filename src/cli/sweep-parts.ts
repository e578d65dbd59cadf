import * as v from 'valibot'
import { inputLimits } from '../core/engine/input-limits.ts'
import type { Protocol } from '../core/engine/protocol.ts'
import { isRecord, ScenarioError } from '../core/engine/errors.ts'
import { parseWithSchema, parseScenario } from '../core/engine/parse-scenario.ts'
import {
  objectSchema,
  booleanSchema,
  listSchema,
  numberSchema,
  recordSchema,
  textSchema,
  boundedTextSchema,
  integerRangeSchema,
} from '../core/engine/schema.ts'
import { loadProtocolFor } from '../content/protocol-registry.ts'
import {
  VERDICT_VIOLATED,
  VERDICT_HELD,
  mergeOutcomes,
  getOutcomeColumns,
  VERDICT_UNDECIDED,
} from '../runtime/batch/outcome.ts'
import { typedIn, UsageError, type ExitStatus } from './command.ts'
import { readJsonFile } from './open-input.ts'
import { gridOf, limits, seedsOf, type GridPoint, type Job, type Played, type Shard } from './sweep-job.ts'
import { printSweep, readingsNamed } from './sweep-report.ts'

/** The parts of a sweep as files, and `sim join`, which makes of them what the whole would have printed. */

const usage = `Joins the parts of a sweep (sim --sweep … --shard I/N), and prints what the whole sweep would have.

  npm run -s sim -- join part-*.json [--read ID] [--json]`

const FORMAT = 'faultline sweep part 1'

/** Outcomes name nothing: they mean the same only to a program that has the same checks and measures, in the same order. */
function programOf(protocol: Protocol): readonly string[] {
  const { checks, measures } = getOutcomeColumns(protocol)
  return [`${protocol.id} ${protocol.version}`, ...[...checks, ...measures].map(({ id }) => id)]
}

export const partText = (job: Job, protocol: Protocol, shard: Shard, played: readonly Played[]): string =>
  JSON.stringify({ format: FORMAT, shard, program: programOf(protocol), job, played })

const seed = integerRangeSchema(0, Number.MAX_SAFE_INTEGER)
const seeds = integerRangeSchema(1, limits.runs)
const value = v.union([numberSchema, textSchema, booleanSchema], 'a number, text, true or false')
const someOf = <const Item extends v.GenericSchema>(item: Item, most: number) =>
  v.pipe(listSchema(item, most), v.minLength(1, 'a list of one or more'))
const headSchema = objectSchema({
  format: textSchema,
  shard: v.pipe(
    objectSchema({ nth: seeds, of: seeds }),
    v.check(({ nth, of }) => nth <= of, 'one of so many parts'),
  ),
  program: listSchema(textSchema),
  job: objectSchema({
    scenario: recordSchema,
    dials: someOf(objectSchema({ id: textSchema, values: someOf(value, limits.values) }), 2),
    seeds,
    isUnbounded: booleanSchema,
  }),
})
const playedSchema = objectSchema({
  outcomes: listSchema(
    objectSchema({
      seed,
      checksum: textSchema,
      verdicts: listSchema(v.picklist([VERDICT_VIOLATED, VERDICT_HELD, VERDICT_UNDECIDED], 'a verdict')),
      measures: listSchema(v.nullable(numberSchema)),
      notYet: v.exactOptional(v.record(v.pipe(v.string(), v.digits()), numberSchema, 'numbers by their places')),
    }),
  ),
  failure: v.optional(objectSchema({ seed, why: boundedTextSchema(inputLimits.paragraphChars) })),
})

interface Part extends v.InferOutput<typeof headSchema> {
  readonly name: string
  readonly played: readonly Played[]
}

export async function join(args: readonly string[]): Promise<ExitStatus> {
  const options = {
    json: { type: 'boolean', default: false },
    read: { type: 'string', multiple: true },
  } as const
  const { values, positionals } = typedIn(usage, args, options)
  if (values.help) {
    console.log(usage)
    return 0
  }
  const parts = positionals.map(readPart)
  const [first] = parts
  if (!first) throw new UsageError(`Found no file; expected all parts of a sweep.\n\n${usage}`)
  refuseOdd(parts, first)
  const job = { ...first.job, scenario: inFile(first.name, () => parseScenario(first.job.scenario)) }
  const protocol = await loadProtocolFor(job.scenario)
  if (String(first.program) !== String(programOf(protocol))) {
    throw new UsageError(
      `'${first.name}' was played by another version of Faultline; join the parts with that one, or play them again.`,
    )
  }
  const grid = gridOf(job, protocol)
  for (const part of parts) refuseIncomplete(part, job, grid.points)
  const played = grid.points.map((_, place) => joined(parts.flatMap((part) => part.played[place] ?? [])))
  return printSweep(
    { job, ...grid, played },
    readingsNamed(values.read ?? [], getOutcomeColumns(protocol, job.scenario)),
    values.json,
  )
}

function readPart(name: string): Part {
  const whole = readJsonFile(name, 'a part of a sweep', inputLimits.logFileBytes)
  if (!isRecord(whole) || whole['format'] !== FORMAT || !Array.isArray(whole['played'])) {
    throw new UsageError(`'${name}' is no part of a sweep; expected what sim --sweep … --shard I/N prints.`)
  }
  const { played, ...head } = whole
  return inFile(name, () => ({
    ...parseWithSchema(headSchema, head, ''),
    name,
    played: played.map((each, place) => parseWithSchema(playedSchema, each, `played[${place}]`)),
  }))
}

function inFile<T>(name: string, attempt: () => T): T {
  try {
    return attempt()
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    throw new ScenarioError(`${name}, ${error.path}`, error.found, error.expected)
  }
}

const LISTED_MOST = 10

/** Throws a `UsageError` for a part of another sweep, one that is there twice, and those that are missing. */
function refuseOdd(parts: readonly Part[], first: Part): void {
  const sweepOf = ({ job, program, shard }: Part) => JSON.stringify([job, program, shard.of])
  const [sweep, { of }] = [sweepOf(first), first.shard]
  const names = new Map<number, string>()
  for (const part of parts) {
    const {
      name,
      shard: { nth },
    } = part
    if (sweepOf(part) !== sweep) {
      throw new UsageError(
        `'${name}' is a part of another sweep than '${first.name}'; expected parts that differ only in the I of --shard I/N.`,
      )
    }
    const twin = names.get(nth)
    if (twin !== undefined)
      throw new UsageError(`'${twin}' and '${name}' are both part ${nth}/${of}; expected each part once.`)
    names.set(nth, name)
  }
  const missing = Array.from({ length: of }, (_, i) => i + 1).filter((nth) => !names.has(nth))
  if (missing.length === 0) return
  const listed = missing.slice(0, LISTED_MOST).map((nth) => `${nth}/${of}`)
  const more = missing.length > LISTED_MOST ? ` and ${missing.length - LISTED_MOST} more` : ''
  throw new UsageError(`Found ${names.size} of ${of} parts; expected ${listed.join(', ')}${more} as well.`)
}

/** Throws a `UsageError` unless it has exactly the runs that are its share. */
function refuseIncomplete({ name, shard, played }: Part, job: Job, points: readonly GridPoint[]): void {
  const share = seedsOf(job, shard)
  const isWhole = ({ cell }: GridPoint, place: number): boolean => {
    const { outcomes = [], failure } = played[place] ?? {}
    const has = [...outcomes, ...(failure ? [failure] : [])].map((each) => each.seed)
    return String(has) === String('scenario' in cell ? share.slice(0, failure ? has.length : undefined) : [])
  }
  if (played.length === points.length && points.every(isWhole)) return
  throw new UsageError(`'${name}' has other runs than those of part ${shard.nth}/${shard.of}; play that part again.`)
}

/** Each part has stopped at its own first failure: the first of those is the one at which the whole would have. */
const joined = (parts: readonly Played[]): Played => ({
  outcomes: parts.map(({ outcomes }) => outcomes).reduce(mergeOutcomes, []),
  failure: parts.flatMap(({ failure }) => failure ?? []).toSorted((a, b) => a.seed - b.seed)[0],
})
