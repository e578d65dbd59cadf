import * as v from 'valibot'
import { assertValueWithinLimits } from './input-limits.ts'
import { byIds } from './display-names.ts'
import { isRecord, placeIn, ScenarioError, formatValue } from './errors.ts'
import { interventionSchema, type Intervention } from './interventions.ts'
import { scenarioSchema, type Scenario, type Stop } from './scenario.ts'

/**
 * Checks what can be checked without its protocol: the shape of a scenario, and that variants are what they may be. Nodes that
 * are named as they are shown come out by their ids. Throws a `ScenarioError` for the first thing that is wrong.
 */
export function readScenario(input: unknown): Scenario {
  const scenario = read(scenarioSchema, input, '')
  checkVariants(scenario)
  return byIds(scenario)
}

export function readIntervention(input: unknown, path: string): Intervention {
  return read(interventionSchema, input, path)
}

/**
 * The value as a schema has it, or a `ScenarioError` for the first thing in it that is wrong. `longest`: characters of any text in it,
 * where that may hold more than a scenario.
 */
export function read<T>(schema: v.GenericSchema<unknown, T>, input: unknown, path: string, longest?: number): T {
  assertValueWithinLimits(input, path, longest)
  const result = v.safeParse(schema, input, { abortEarly: true })
  if (result.success) return result.output
  const [issue] = result.issues
  const place = placeIn(
    path,
    (issue.path ?? []).map(({ key }) => key),
  )
  const isUnknown = issue.type === 'strict_object' && issue.expected === 'never'
  const found = isUnknown ? `the unknown field ${formatValue(issue.input)}` : formatValue(issue.input)
  throw new ScenarioError(place, found, takes(issue))
}

/** Our own schemas speak in words; those of protocols may leave it to the library. */
function takes({ message, expected }: v.BaseIssue<unknown>): string {
  if (!message.startsWith('Invalid ')) return message
  if (expected === 'never') return 'only fields that it has'
  return expected ?? message.replace(/^Invalid [^:]*: /, '')
}

/** What the learner's own faults are to meet stays: so the broken and the fixed run can be compared. */
const NOT_TO_MEND = ['script', 'workload', 'seed']

function checkVariants({ variants = [] }: Scenario): void {
  const seen = new Set<string>()
  for (const [i, { id, patch }] of variants.entries()) {
    if (seen.has(id.toLowerCase())) {
      throw new ScenarioError(`variants[${i}].id`, formatValue(id), 'an id that no earlier variant has')
    }
    seen.add(id.toLowerCase())
    // A scenario and all its variants are played by one protocol.
    if (Object.hasOwn(patch, 'program')) {
      throw new ScenarioError(
        `variants[${i}].patch.program`,
        formatValue(patch['program']),
        'the same program: let a setting(…) choose',
      )
    }
    const field = NOT_TO_MEND.find((each) => id.toLowerCase() === 'fixed' && Object.hasOwn(patch, each))
    if (field) {
      throw new ScenarioError(
        `variants[${i}].patch.${field}`,
        formatValue(patch[field]),
        `a fix that leaves ${field} alone`,
      )
    }
  }
}

/** RFC 7396: objects merge, null deletes, everything else (arrays too) replaces. */
export function mergePatch(target: unknown, patch: unknown): unknown {
  if (!isRecord(patch)) return patch
  const result: Record<string, unknown> = isRecord(target) ? { ...target } : {}
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key]
    else setOwn(result, key, mergePatch(result[key], value))
  }
  return result
}

/** `__proto__` in a file from elsewhere is a field like any other, which the schema then refuses. */
function setOwn(record: Record<string, unknown>, key: string, value: unknown): void {
  Object.defineProperty(record, key, { value, enumerable: true, configurable: true, writable: true })
}

/** Sentences that were written for the run as it was before. */
export function withoutBeats(scenario: Scenario): Scenario {
  const { beats: _, ...rest } = scenario
  return rest
}

/** Whether a stop is one of these, word for word. */
export function among(stops: readonly Stop[] = []): (stop: Stop) => boolean {
  const known = new Set(stops.map((stop) => JSON.stringify(stop)))
  return (stop) => known.has(JSON.stringify(stop))
}

/** The run that words of one's own are written for: none of them is the catalogue's, so that all stay whatever is done. */
export function ownWords(scenario: Scenario): Scenario {
  const { stops: _, ...rest } = scenario
  return rest
}

/** The words of a story for another run than its own: neither its question nor its rule need be true of it. */
export function wordsElsewhere(scenario: Scenario): Scenario {
  const { lesson, ...rest } = scenario
  return lesson ? { ...rest, question: scenario.title } : scenario
}

/** The same run without what is told of it alone; `question` stands in place of its own. */
function untold(scenario: Scenario, question: string): Scenario {
  const { stops: _, beats: ___, lesson, ...rest } = scenario
  if (!lesson) return { ...rest, question }
  const { notes: __, ...general } = lesson
  return { ...rest, question, lesson: general }
}

/** A scenario as it was played, with the stops that are told of it. */
export interface Given {
  readonly scenario: Scenario
  /** What else is said in it was written for another run. */
  readonly isUntold: boolean
}

/** Whoever gets it alone is told what is true of it. A question and notes of one's own come along, and not the catalogue's. */
export function alone({ scenario, isUntold }: Given, isPreset: boolean): Scenario {
  if (!isUntold) return scenario
  if (!isPreset) return withoutBeats(scenario)
  return { ...untold(scenario, scenario.title), ...(scenario.stops && { stops: scenario.stops }) }
}

/**
 * The scenario as one of its variants has it. What is told is true of one run, so a variant has stops and notes of its own or none, and
 * where it asks no question of its own its title stands for it. Throws a `ScenarioError` when there is no such variant.
 */
export function applyVariant(scenario: Scenario, id: string): Scenario {
  const variants = scenario.variants ?? []
  const variant = variants.find((each) => each.id.toLowerCase() === id.toLowerCase())
  if (!variant) {
    const names = variants.map((each) => each.id).join(', ') || 'none'
    throw new ScenarioError('variant', formatValue(id), `one of ${scenario.id}'s variants: ${names}`)
  }
  const { variants: _, ...base } = untold(scenario, variant.title)
  return readScenario(mergePatch({ ...base, expect: variant.expect }, variant.patch))
}
