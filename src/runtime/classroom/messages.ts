import * as v from 'valibot'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { shortListSchema, listSchema, integerRangeSchema, type DeepReadonly } from '../../core/engine/schema.ts'
import { signed, verified, type Secret } from './signed.ts'

/** All that travels in a room: the texts of links, and numbers. An empty message says that its sender has gone. */

export const limits = {
  phones: 3000,
  /** In characters, each of which is one byte. */
  link: 16_000,
  statement: 16_100,
  said: 120_000,
} as const

const whole = integerRangeSchema(0, Number.MAX_SAFE_INTEGER)
/** As `numberOf` makes them. */
const id = integerRangeSchema(0, 0xffff_ffff)
const link = v.pipe(v.string(), v.maxLength(limits.link), v.regex(/^#[A-Z][\w-]+$/))
const choice = integerRangeSchema(0, inputLimits.shortListItems - 1)

const shownFields = {
  /** The run of the lecture's part as it is shown; left out where it is too long. */
  part: v.optional(link),
  moment: v.optional(
    v.strictObject({
      at: whole,
      steps: v.optional(whole),
      /** The place of the stop that is shown among those of the scenario. */
      stop: v.optional(whole),
      isPlaying: v.boolean(),
      speed: v.pipe(v.number(), v.minValue(0.001), v.maxValue(100)),
    }),
  ),
  question: v.optional(
    v.strictObject({
      id,
      /** The run with this stop alone; the right answer is in it once the vote is closed. */
      link,
      options: integerRangeSchema(1, inputLimits.shortListItems),
      /** For each option; left out while the vote is open. */
      votes: v.optional(shortListSchema(whole)),
      /** Then also a receipt for each vote that was counted. */
      receipts: v.optional(listSchema(id, limits.phones)),
    }),
  ),
  /** A lecture of this one part, with its goal. */
  exercise: v.optional(v.strictObject({ id, link })),
}

const saidSchema = v.strictObject({
  v: v.literal(1),
  /** Only grows, also across a reload: a phone believes nothing older than what it has heard. */
  turn: whole,
  /** The turn since which the lecturer has heard everything. When it changes, phones state again what they have stated. */
  since: whole,
  ...shownFields,
  /** Of all that was handed in and has arrived. */
  receipts: v.optional(listSchema(id, limits.phones)),
  isOver: v.optional(v.literal(true)),
})

/** What the lecturer says to all. */
export type Broadcast = DeepReadonly<v.InferOutput<typeof saidSchema>>
export type Shown = Pick<Broadcast, keyof typeof shownFields>

export const voteSchema = v.strictObject({ question: id, choice })
export const handInSchema = v.strictObject({ exercise: id, link })
const statementSchema = v.union([voteSchema, handInSchema, v.strictObject({ isHere: v.literal(true) })])

/** What a phone says to the lecturer. It holds until the phone states something else in its place. */
export type StudentMessage = DeepReadonly<v.InferOutput<typeof statementSchema>>
export type HandIn = Extract<StudentMessage, { link: string }>

/** Undefined for what is too long, no JSON, or not of that shape. */
export function parsed<Schema extends v.GenericSchema>(
  schema: Schema,
  text: string,
  longest: number,
): v.InferOutput<Schema> | undefined {
  if (text.length > longest) return undefined
  try {
    const { success, output } = v.safeParse(schema, JSON.parse(text), { abortEarly: true })
    return success ? output : undefined
  } catch {
    return undefined
  }
}

export const writeSaid = (secret: Secret, said: Broadcast): string => signed(secret, JSON.stringify(said))

/** With the whole code of whoever said it. Undefined for what is damaged, or signed by no key that `code` names. */
export function readSaid(text: string, code: string): { readonly code: string; readonly said: Broadcast } | undefined {
  const found = text.length > limits.said ? undefined : verified(text, code)
  const said = found && parsed(saidSchema, found.body, limits.said)
  return found && said && { code: found.code, said }
}

export const readStatement = (text: string): StudentMessage | undefined =>
  parsed(statementSchema, text, limits.statement)
