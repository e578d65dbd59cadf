import * as v from 'valibot'
import { inputLimits } from '../../../core/engine/input-limits.ts'
import { isRecord } from '../../../core/engine/errors.ts'
import { stageOptionsSchema } from '../../../core/engine/scenario.ts'
import {
  shortListSchema,
  objectSchema,
  booleanSchema,
  idSchema,
  msSchema,
  nonNegativeMsSchema,
  numberSchema,
  positiveSchema,
  recordSchema,
  textSchema,
  integerRangeSchema,
} from '../../../core/engine/schema.ts'

/** What may stand in a figure's block. */

const word = 'one word of letters and digits'
export const nameSchema = v.pipe(
  v.string(word),
  v.regex(/^[A-Za-z][A-Za-z0-9]{0,31}$/, word),
  v.check((name) => !(name in Object.prototype), 'a name that is no field of every object'),
)

/** `v.recordSchema` would drop `constructor` and its kin in silence. */
const byName = <const Item extends v.GenericSchema>(item: Item, key: v.GenericSchema<string> = nameSchema) =>
  v.pipe(
    recordSchema,
    v.check(
      (all) => Object.keys(all).length <= inputLimits.shortListItems,
      `at most ${inputLimits.shortListItems} names`,
    ),
    v.check(
      (all) => Object.keys(all).every((name) => !(name in Object.prototype) && name !== 'prototype'),
      'names that are no fields of every object',
    ),
    v.record(key, item),
  )

/** One, or a list of them; it comes out as a list. */
const some = <const Item extends v.GenericSchema>(item: Item) => {
  const [list, one] = [
    shortListSchema(item),
    v.pipe(
      item,
      v.transform((only: v.InferOutput<Item>) => [only]),
    ),
  ]
  return v.lazy((input) => (Array.isArray(input) ? list : one))
}

const dotted = 'a path into the scenario, such as knobs.timeoutMs or script.0.atMs'
const path = v.pipe(
  textSchema,
  v.regex(/^[A-Za-z]\w*(\.\w+){0,7}$/, dotted),
  v.check((each) => each.split('.').every((key) => !(key in Object.prototype)), dotted),
)

const dial = v.pipe(
  objectSchema({
    /** The number stands at these paths, or is added to what stands at those. */
    sets: v.optional(some(path), []),
    adds: v.optional(some(path), []),
    from: numberSchema,
    to: numberSchema,
    by: positiveSchema,
    /** Left out: `from`. */
    starts: v.optional(numberSchema),
  }),
  v.check(({ sets, adds }) => sets.length + adds.length > 0, 'a number that `sets` or `adds` something'),
  v.check(({ from, to }) => from < to, 'a `from` below its `to`'),
  v.check(
    ({ from, to, by }) => (to - from) / by <= inputLimits.shortListItems,
    `at most ${inputLimits.shortListItems} steps: a larger \`by\``,
  ),
  v.check(({ from, to, starts = from }) => from <= starts && starts <= to, '`starts` between `from` and `to`'),
)

const optionNames = v.pipe(
  shortListSchema(nameSchema),
  v.transform((names): Record<string, unknown> => Object.fromEntries(names.map((name) => [name, name]))),
)
const optionValues = byName(v.unknown())
const choice = objectSchema({
  /** A path; or `variant`, and then an option may be null: the scenario as it stands. */
  sets: path,
  /** The value of each option, or a list of options that are their own values. It starts with the first. */
  of: v.pipe(
    v.lazy((input) => (isRecord(input) ? optionValues : optionNames)),
    v.check((options) => Object.keys(options).length > 1, 'two options or more'),
  ),
})

/** As in a scenario's `expect`. `view-model/essay/metrics.ts` has what can be measured. */
const condition = objectSchema({
  measure: textSchema,
  min: v.optional(numberSchema),
  max: v.optional(numberSchema),
  is: v.optional(v.union([textSchema, numberSchema], 'text or a number')),
})

const saying = objectSchema({
  /** All must hold. */
  if: v.optional(some(condition), []),
  /** `**What has become of somebody.** Why.` `{ok}` stands for a measure, and `{ok|page|pages}` for the word that fits it. */
  say: textSchema,
  /** Its conditions alone make it true, so it is also said after a touch that is none of the figure's acts. */
  anyhow: v.optional(booleanSchema),
})

const afterPath = v.strictTuple([path, msSchema], 'a time in ms, or [path, ms later]')
const places = byName(v.strictTuple([numberSchema, numberSchema], 'a pair of numbers'), idSchema)

/** A whole run as lanes along its time, where the figure speaks of durations: who waits, who works, who is off. */
const strip = objectSchema({
  /** Stands above the lanes, and says what the bars are. */
  title: v.optional(textSchema),
  /** A server's lane has a bar for as long as its disc would say one of these: `[19 of 20 up]`. */
  while: v.optional(shortListSchema(textSchema)),
  /** Whose lanes, from the top. Left out: the clients', then the servers'. */
  lanes: v.optional(shortListSchema(idSchema)),
  /** Left out: from the beginning, and to the last answer. */
  fromMs: v.optional(nonNegativeMsSchema),
  toMs: v.optional(nonNegativeMsSchema),
  /** What so many ms of the run stand for, the smallest first: `[{ ms: 1, name: min }, { ms: 60, name: h }]`. */
  units: v.optional(shortListSchema(objectSchema({ ms: positiveSchema, name: textSchema }))),
  /** A server's lane shows how many wait there, in place of what it has at work. */
  queues: v.optional(booleanSchema),
  /** The servers are shown twice: by their own clocks, as their logs have it, and as it was. */
  clocks: v.optional(booleanSchema),
  /** One more lane, to compare the run with: a bar that lasts so many `times` the ms that stand at a path. */
  versus: v.optional(objectSchema({ name: textSchema, fromMs: nonNegativeMsSchema, of: path, times: positiveSchema })),
})

export const figureSchema = objectSchema({
  /** The id of one in the library. */
  scenario: idSchema,
  variant: v.optional(idSchema),
  /** `live` plays, and says what is so now; `whole` is played to its end at once, and says what came of it. */
  runs: v.picklist(['live', 'whole'], '"live" or "whole"'),
  /** In ms: where a whole run is shown, or a live one begins. `[script.0.atMs, 500]`: so long after that time, wherever it was moved. */
  at: v.optional(v.lazy((input) => (Array.isArray(input) ? afterPath : nonNegativeMsSchema))),
  /** A merge patch on the scenario, as in `variants`. */
  change: v.optional(recordSchema),
  /** Where nodes stand, as shares of the stage; and where on a phone. */
  places: v.optional(places),
  upright: v.optional(places),
  /** The scenario's `stage`: other words for roles and answers, clocks, who is left out. */
  stage: v.optional(stageOptionsSchema),
  /** In place of the stage. */
  strip: v.optional(strip),
  numbers: v.optional(byName(dial), {}),
  choices: v.optional(byName(choice), {}),
  /** Lines as in `script`, without their times. */
  acts: v.optional(byName(shortListSchema(recordSchema)), {}),
  /** So many seeds of each setting are played beforehand; 1 for a figure that is too slow to be played under a finger. */
  over: v.optional(integerRangeSchema(1, inputLimits.shortListItems)),
  /** The first that holds is said. */
  says: v.pipe(shortListSchema(saying), v.minLength(1, 'one sentence or more')),
})
