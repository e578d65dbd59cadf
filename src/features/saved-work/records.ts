import * as v from 'valibot'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { toXmlSafeText } from '../../core/engine/xml-safe-text.ts'

/** What the browser keeps of each piece of work beside the work itself, which is read only when it is opened. */

/** As long as people make them, whatever another program has put there. */
const called = v.pipe(
  v.string(),
  v.transform((name) => toXmlSafeText(name).slice(0, inputLimits.lineChars)),
)
const ref = { id: v.string(), name: called, savedAt: v.number() }
const common = {
  id: v.string(),
  /** Of the scenario, as the scenario has it. */
  title: called,
  runs: v.number(),
  /** In ms since 1970. */
  savedAt: v.number(),
  work: v.unknown(),
}

const namedSchema = v.object({ ...common, name: called })
const slotSchema = v.object({
  ...common,
  /** Whether it would be missed. */
  isUnsaved: v.boolean(),
  /** It was offered back; once is enough. */
  isOffered: v.optional(v.boolean(), false),
  /** Stops that were being written. */
  drafts: v.optional(v.array(v.unknown()), []),
  /** Its words came by a link. */
  hasSentWords: v.optional(v.boolean(), false),
  /** What it was saved as. */
  named: v.optional(v.object(ref)),
})

const lectureSchema = v.object({ id: v.string(), savedAt: v.number(), lecture: v.unknown() })

export type Named = Readonly<v.InferOutput<typeof namedSchema>>
export type Slot = Readonly<v.InferOutput<typeof slotSchema>>
export type KeptLecture = Readonly<v.InferOutput<typeof lectureSchema>>

/** Latest first. What cannot be read is left out, and left alone. */
export const namedIn = (records: readonly unknown[]): readonly Named[] => inOrder(namedSchema, records)
export const slotsIn = (records: readonly unknown[]): readonly Slot[] => inOrder(slotSchema, records)
export const lecturesIn = (records: readonly unknown[]): readonly KeptLecture[] => inOrder(lectureSchema, records)

/** Those that are not among what could be read of them. */
export function unreadIn(records: readonly unknown[], read: readonly { readonly id: string }[]): readonly unknown[] {
  const ids = new Set<unknown>(read.map(({ id }) => id))
  return records.filter((record) => !ids.has((record as { readonly id?: unknown }).id))
}

function inOrder<T extends { readonly savedAt: number }>(
  schema: v.GenericSchema<unknown, T>,
  records: readonly unknown[],
): readonly T[] {
  return records
    .flatMap((record) => {
      const { success, output } = v.safeParse(schema, record)
      return success ? [output] : []
    })
    .toSorted((a, b) => b.savedAt - a.savedAt)
}

/** Too few characters to be guessed twice by chance are enough among the work of one person. */
export const newId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(9))].map((byte) => byte.toString(36)).join('')
