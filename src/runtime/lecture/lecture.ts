import * as v from 'valibot'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { isRecord, ScenarioError, formatValue } from '../../core/engine/errors.ts'
import { parseWithSchema } from '../../core/engine/parse-scenario.ts'
import { goalSpecSchema } from '../../core/engine/scenario.ts'
import {
  countSchema,
  shortListSchema,
  objectSchema,
  idSchema,
  linkTextSchema,
  listSchema,
  textSchema,
  boundedTextSchema,
  integerRangeSchema,
  type DeepReadonly,
} from '../../core/engine/schema.ts'

/**
 * A lecture: scenarios and own demos in an order. It is kept in the browser and in files as this JSON, `{ "lecture": 1, … }`, and goes
 * round as one link.
 */

const stopNumber = integerRangeSchema(1, 99)

/** What students are to bring about in a run of a part. */
const goalSchema = objectSchema({ say: textSchema, reached: goalSpecSchema })

/** How many of a hall chose each answer to a question. */
const votesSchema = objectSchema({
  /** Since 1 January 1970. */
  day: countSchema,
  /** A fingerprint of the question and its answers. */
  question: integerRangeSchema(0, 0xffff_ffff),
  counts: shortListSchema(countSchema),
})

export const partSchema = objectSchema({
  /** A scenario of the library, as it is there. */
  scenario: v.optional(idSchema),
  variant: v.optional(idSchema),
  /** In its place: a run of one's own, or a scenario with other questions, as a link from # on. */
  run: v.optional(linkTextSchema),
  /** The first and the last of its stops that belong to the lecture, in the order in which they come; left out: all. */
  from: v.optional(stopNumber),
  to: v.optional(stopNumber),
  /** What is planned for it; left out: what the scenario takes. */
  minutes: v.optional(integerRangeSchema(1, 600)),
  /** For whoever gives the lecture, never for the audience. */
  note: v.optional(boundedTextSchema(inputLimits.paragraphChars)),
  goal: v.optional(goalSchema),
  votes: v.optional(shortListSchema(votesSchema)),
})

const lectureSchema = objectSchema({
  lecture: v.literal(1, '1, the version of the format'),
  title: textSchema,
  parts: listSchema(partSchema),
})

export type Lecture = DeepReadonly<v.InferOutput<typeof lectureSchema>>
export type Part = Lecture['parts'][number]
export type Goal = NonNullable<Part['goal']>
export type Votes = NonNullable<Part['votes']>[number]

export const partsMax = inputLimits.shortListItems

/** Throws a `ScenarioError` that names the place. Whether its scenarios and links open is for whoever opens them to say. */
export function readLecture(input: unknown): Lecture {
  const parts = isRecord(input) ? input['parts'] : undefined
  if (Array.isArray(parts) && parts.length > partsMax) {
    throw new ScenarioError('parts', `${parts.length} parts`, `at most ${partsMax}`)
  }
  const lecture = parseWithSchema(lectureSchema, input, '', inputLimits.linkChars)
  for (const [place, part] of lecture.parts.entries()) checkPart(part, `parts[${place}]`)
  return lecture
}

/** In whatever order their fields were written. */
export const isSameLecture = (one: Lecture, other: Lecture): boolean =>
  JSON.stringify(readLecture(one)) === JSON.stringify(readLecture(other))

function checkPart({ scenario, variant, run, from = 1, to = Infinity, goal }: Part, path: string): void {
  if ((scenario === undefined) === (run === undefined)) {
    throw new ScenarioError(path, scenario === undefined ? 'neither' : 'both', 'either scenario or run')
  }
  if (run !== undefined && variant !== undefined) {
    throw new ScenarioError(`${path}.variant`, formatValue(variant), 'no variant: the run has its own')
  }
  if (from > to) throw new ScenarioError(`${path}.to`, formatValue(to), `${from} or more`)
  if (goal) checkGoal(goal, `${path}.goal.reached.expect`)
}

/** One that asks nothing would be reached by everybody. */
function checkGoal({ reached: { expect } }: Goal, path: string): void {
  if (expect.length === 0) throw new ScenarioError(path, 'nothing', 'what must come about')
  for (const [place, each] of expect.entries()) {
    const at = `${path}[${place}]`
    if (each.over) throw new ScenarioError(`${at}.over`, 'many runs', 'what is true of one run')
    if ('measure' in each && each.min === undefined && each.max === undefined) {
      throw new ScenarioError(at, 'neither min nor max', 'at least one of them')
    }
  }
}
