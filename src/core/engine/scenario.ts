import * as v from 'valibot'
import { inputLimits } from './input-limits.ts'
import { mixSchema } from './distribution.ts'
import { isRecord, oneOf } from './errors.ts'
import { interventionKinds, interventionSchema } from './interventions.ts'
import { stakesSchema } from './impact.ts'
import {
  count,
  drift,
  fewOf,
  fields,
  flag,
  idSchema,
  listOf,
  ms,
  nonNegativeMs,
  number,
  opFields,
  percent,
  positive,
  positiveMs,
  rangeMs,
  record,
  refSchema,
  text,
  textUpTo,
  wholeFrom,
  type Frozen,
} from './schema.ts'

/**
 * What a scenario is. A file `scenarios/<id>-<slug>.ts` exports `scenario: Scenario`, pure data; the same shape as JSON is what
 * the command line and links accept.
 */

const shortText = text
const longText = textUpTo(inputLimits.paragraph)
export const logOrders = ['clock', 'request', 'cause'] as const
const pair = v.strictTuple([number, number], 'a pair of numbers')

const nodeSpec = fields({
  id: idSchema,
  /** Shown instead of the id: Ana, S1. */
  name: v.optional(textUpTo(40)),
  role: v.optional(text),
  region: v.optional(text),
  /** The place on the stage, as shares of its width and height. */
  at: v.optional(pair),
  /** The same on a stage that is hardly wider than high, as a phone's. It counts where all nodes have one. */
  upright: v.optional(pair),
  /** What is on its disk when the run begins; checked by the protocol. Of most clients: the servers that they may ask. */
  disk: v.optional(v.unknown()),
  clock: v.optional(fields({ offsetMs: v.optional(ms), driftPpm: v.optional(drift) })),
})
const NODES_MAX = inputLimits.nodesUnseen
/** How many, or which. */
const nodesFrom = (min: number) => {
  const takes = `a whole number from ${min} to ${NODES_MAX}, or a list of so many nodes`
  const howMany = v.pipe(v.number(takes), v.integer(takes), v.minValue(min, takes), v.maxValue(NODES_MAX, takes))
  const list = v.pipe(v.array(nodeSpec), v.minLength(min, takes), v.maxLength(NODES_MAX, takes))
  return v.lazy((input) => (Array.isArray(input) ? list : howMany))
}

const linkFields = {
  delayMs: v.optional(rangeMs),
  tail: v.optional(fields({ pct: percent, delayMs: rangeMs })),
  /** Drawn for each message and added to its delay: by the first of these that names its type, or else the first that names none. */
  extraDelays: v.optional(fewOf(fields({ type: v.optional(text), mix: mixSchema }))),
  lossPct: v.optional(percent),
  duplicatePct: v.optional(percent),
  kbps: v.optional(positive),
  fifo: v.optional(flag),
}
const linkSpec = fields({ from: refSchema, to: refSchema, both: v.optional(flag), ...linkFields })
const networkSchema = fields({
  ...linkFields,
  /** Links with a client at one end. A scenario that gives no delays at all has 10 ms between servers and 2 ms to clients. */
  clientDelayMs: v.optional(rangeMs),
  regions: v.optional(listOf(fields({ a: text, b: text, delayMs: rangeMs }))),
  /** Settings of one directed link; `both` sets its way back too. They beat its regions', which beat the default. */
  links: v.optional(listOf(linkSpec)),
  /** The links that exist, both ways; all, if left out. */
  topology: v.optional(listOf(v.strictTuple([refSchema, refSchema], 'a pair of nodes'))),
})

const opSpec = fields({
  atMs: v.optional(nonNegativeMs),
  /** Repeats: the first at `atMs`, then every so many ms, before `untilMs` (or `endMs`), or as a Poisson stream. */
  every: v.optional(positiveMs),
  poissonPerSecond: v.optional(positive),
  untilMs: v.optional(nonNegativeMs),
  client: v.optional(refSchema),
  node: v.optional(refSchema),
  ...opFields,
})

const noted = fields({ note: text, nth: v.optional(count) }, 'a time in ms, or { note, nth }')
export const whenSchema = v.lazy((input) => (typeof input === 'number' ? nonNegativeMs : noted))
export const stopSchema = fields({
  when: whenSchema,
  say: longText,
  ask: v.optional(longText),
  options: v.optional(fewOf(fields({ say: shortText, right: v.optional(flag) }))),
  because: v.optional(longText),
  /** For whoever presents it, never for the audience. */
  note: v.optional(longText),
  /** Something was changed before it after it was written, and nobody has said since that it is true all the same. */
  mayBeUntrue: v.optional(flag),
})

/** Nodes with all that lies on them and passes between them; and what lies on no node, by the keys of its marks. */
const eyeSchema = fields({ nodes: v.optional(listOf(refSchema)), marks: v.optional(listOf(text)) })

/** What is said while the run as it is told plays, one sentence at a time; each stays until the next one comes. */
const beatSchema = fields({
  atMs: nonNegativeMs,
  say: shortText,
  /** It tells of a broken promise. */
  isBroken: v.optional(flag),
  /** Until the first question is answered, nobody is shown what has become of these nodes since then. */
  hides: v.optional(listOf(refSchema)),
  /** What to look at meanwhile: the rest of the stage fades. Left out: nothing does. */
  eye: v.optional(eyeSchema),
})

const word = textUpTo(40)
const wordsByName = v.pipe(
  v.record(word, word, 'an object { name: words, … }'),
  v.maxEntries(inputLimits.few, `at most ${inputLimits.few} names`),
)

/** How the stage shows a run, where a text beside it has words and people of its own. Nothing of it changes what happens. */
export const stagingSchema = fields({
  /** Other words for what a server is: `{ primary: leader }`. An empty one says nothing. */
  roles: v.optional(wordsByName),
  /**
   * By the name of an operation, how its answer is written beside the client, with `{key}`, `{value}` and `{answer}`: `{ order: 'seat {answer}' }`.
   * Empty: in the usual words. The answers to questions stay there without this.
   */
  answers: v.optional(wordsByName),
  /** Servers show their clocks, also while these are right. */
  clocks: v.optional(flag),
  /** Not drawn: nodes by their ids, and servers for as long as they are called so (`no shard`). */
  without: v.optional(listOf(word)),
  /** A row that is too wide goes on in further lines, where all of it finds room; else its oldest cells give way. */
  wraps: v.optional(flag),
  /** Places are meant as they are written. Else only their proportions count: the picture is centred, and stretched to fill the stage. */
  exact: v.optional(flag),
  /** False: no red thread is drawn, where the text is about something that a check takes for a fault. */
  thread: v.optional(flag),
  /** Nothing is shown of what becomes of these nodes or of their links, but the messages that get through. */
  covered: v.optional(listOf(refSchema)),
})

/** What a formula gives, or a source has found, for that very share or mean. */
const published = fields({ value: number, says: shortText })
const over = fields({
  seeds: wholeFrom(1, 1_000_000),
  share: v.optional(pair),
  mean: v.optional(pair),
  published: v.optional(published),
})
const ofCheck = { check: text, holds: flag, over: v.optional(over) }
const ofMeasure = {
  measure: text,
  min: v.optional(number),
  max: v.optional(number),
  over: v.optional(over),
}
const has = (input: unknown, field: string): boolean => isRecord(input) && Object.hasOwn(input, field)
const measureExpected = fields(ofMeasure)
const checkExpected = fields(ofCheck)
const expectationSchema = v.lazy((input) => (has(input, 'measure') ? measureExpected : checkExpected))

/** `says`: the price in the runs that are told, as a sentence. */
const measured = fields({ measure: text, says: v.optional(longText) }, '{ measure } or { words }')
const inWords = fields({ words: longText })
const variantSchema = fields({
  id: idSchema,
  title: shortText,
  /** A JSON merge patch (RFC 7396) on the scenario; arrays replace. */
  patch: record,
  expect: fewOf(expectationSchema),
  price: v.optional(v.lazy((input) => (has(input, 'words') ? inWords : measured))),
})

const script = listOf(interventionSchema)

/**
 * `missed`: what is said of a run in which it is not so; `{came}` stands for what was measured. `by`: measured as if only this client had
 * asked for anything.
 */
const missed = { missed: v.optional(longText) }
/** `nothing`: what is said where there was nothing to measure. */
const measureWanted = fields({
  ...ofMeasure,
  ...missed,
  nothing: v.optional(longText),
  by: v.optional(idSchema),
})
const checkWanted = fields({ ...ofCheck, ...missed })
const wantedSchema = v.lazy((input) => (has(input, 'measure') ? measureWanted : checkWanted))

const kindsSchema = listOf(v.picklist(interventionKinds, oneOf(interventionKinds)))

/**
 * What a learner may do besides adding faults, ending those, and turning settings. What is left out may not be done: lines of the story
 * stay as they are, nobody asks for anything else, and no promise breaks that the story keeps.
 */
const leaveSchema = fields({
  /** Lines of these kinds may come at another time, and be the same otherwise; so may requests, by the names of the operations. */
  move: v.optional(listOf(text)),
  /** They may hit something else, or harder, or ask another server, at about the same time. */
  alter: v.optional(listOf(text)),
  /** Lines of these kinds may be moved, altered and taken away; and those that are no faults may be added. */
  change: v.optional(kindsSchema),
  /** So may requests of clients and acts of operators, by the names of the operations. */
  ask: v.optional(listOf(text)),
  /** The checks whose promises may break. Those that `expect` wants broken need no mention. */
  break: v.optional(listOf(text)),
})

/**
 * What a learner is to bring about in a run of the scenario as it is told, so that the checks can judge it: `expect` is met at the
 * run's end.
 */
export const reachedSchema = fields({
  expect: fewOf(wantedSchema),
  /** So many faults may be added; those that the script has may be moved. Left out: any number. */
  faultsMax: v.optional(count),
  /** Only faults of these kinds may be added, where the goal names one. Left out: any. */
  faultKinds: v.optional(kindsSchema),
  /** None of those that the script has may be taken away: without them the goal would be none. */
  keepsFaults: v.optional(flag),
  /** Where the story's partition may be altered, these nodes stay on their sides of it, and it is there before the story's next request. */
  keepsApart: v.optional(listOf(text)),
  /** So many knobs and rules may be set otherwise. Left out: as many as `settings` names. */
  settingsMax: v.optional(count),
  /**
   * The only knobs and rules that may be set otherwise. One that has a value here must have it from the start; null leaves it to the
   * learner. Left out: any.
   */
  settings: v.optional(record),
  /** Left out, as in goals that were given away without it: anything. */
  may: v.optional(leaveSchema),
})

/** What the library says of a scenario, beyond what can be derived from it. */
const cardSchema = fields({
  /** Of reading, answering and trying. */
  minutes: positive,
  /** Ids of the scenarios that it builds on. */
  needs: listOf(idSchema),
  /** The field's words that it explains. */
  terms: listOf(shortText),
  /** Ids of topics of university courses: see `src/features/library/syllabus.ts`. */
  topics: listOf(text),
})

export const scenarioSchema = fields({
  v: v.literal(1, '1, the version of the format'),
  id: idSchema,
  title: shortText,
  chapter: shortText,
  question: longText,
  sources: listOf(
    fields({
      title: shortText,
      author: shortText,
      year: number,
      url: v.optional(v.pipe(longText, v.url('an address that begins with https://'))),
    }),
  ),
  /** Where our model goes beyond the source, in words. */
  model: v.optional(longText),
  card: v.optional(cardSchema),
  protocol: text,
  /** A protocol of one's own, in JavaScript; `protocol` is then `program`. See `user-program.ts`. */
  program: v.optional(
    fields({ v: v.literal(1, '1, the version of the interface'), text: textUpTo(inputLimits.program) }),
  ),
  knobs: v.optional(record),
  rulesOff: v.optional(listOf(text)),
  nodes: nodesFrom(1),
  clients: v.optional(nodesFrom(0)),
  /** Servers that do not exist, but that a `disk` may name. Messages to them are not sent. */
  deletedServers: v.optional(listOf(text)),
  network: v.optional(networkSchema),
  seed: wholeFrom(0, Number.MAX_SAFE_INTEGER),
  endMs: positiveMs,
  quietMs: v.optional(nonNegativeMs),
  /** Virtual ms a second at 1×; by default the median delay takes 700 ms. */
  pace: v.optional(positive),
  workload: v.optional(listOf(opSpec)),
  script,
  stops: v.optional(listOf(stopSchema)),
  beats: v.optional(listOf(beatSchema)),
  /** Nothing of the stage is seen at first but what the servers have written down, in this order. */
  logs: v.optional(v.picklist(logOrders, oneOf(logOrders))),
  stage: v.optional(stagingSchema),
  /** Left out: acknowledged writes. */
  stakes: v.optional(stakesSchema),
  lesson: v.optional(
    fields({
      /** What textbooks call it. */
      textbook: v.optional(shortText),
      principle: longText,
      goal: v.optional(longText),
      reached: v.optional(reachedSchema),
      hint: v.optional(longText),
      /** A script that reaches the goal. */
      solution: v.optional(script),
      notes: v.optional(longText),
    }),
  ),
  /**
   * `also`: checks that are made only where they are asked for, of those that the protocol names as `further`. `patienceMs`: what the
   * servers may take once faults have left them alone; left out, 3,000.
   */
  checks: v.optional(fields({ also: fewOf(text), patienceMs: v.optional(nonNegativeMs) })),
  expect: fewOf(expectationSchema),
  variants: v.optional(fewOf(variantSchema)),
})

export type LogOrder = (typeof logOrders)[number]
export type Scenario = Frozen<v.InferInput<typeof scenarioSchema>>
export type NodeSpec = Frozen<v.InferOutput<typeof nodeSpec>>
export type NetworkSpec = Frozen<v.InferOutput<typeof networkSchema>>
export type LinkSpec = NonNullable<NetworkSpec['links']>[number]
export type OpSpec = Frozen<v.InferOutput<typeof opSpec>>
export type CueFocus = Frozen<v.InferOutput<typeof eyeSchema>>
export type Staging = Frozen<v.InferOutput<typeof stagingSchema>>
export type Stop = Frozen<v.InferOutput<typeof stopSchema>>
export type Expectation = Frozen<v.InferOutput<typeof expectationSchema>>
/** An expectation of a goal. */
export type GoalCondition = Frozen<v.InferOutput<typeof wantedSchema>>
export type GoalSpec = Frozen<v.InferOutput<typeof reachedSchema>>
export type Variant = Frozen<v.InferOutput<typeof variantSchema>>
