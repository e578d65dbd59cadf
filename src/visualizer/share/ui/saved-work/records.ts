import * as v from 'valibot'
import { untrustedInputLimits } from '#engine/simulator/scenario/input-limits.ts'
import { toXmlSafeText } from '#engine/simulator/primitives/xml-safe-text.ts'

/** IndexedDB record schemas. Only the metadata is validated here. The content is parsed when it is opened. */

const autosaveSchema = v.object({
  id: v.string(),
  /** The scenario's title, sanitized and truncated because another app may have written it. */
  title: v.pipe(
    v.string(),
    v.transform((title) => toXmlSafeText(title).slice(0, untrustedInputLimits.lineChars)),
  ),
  /** Milliseconds since the Unix epoch. */
  savedAt: v.number(),
  /** True if the workspace has changes that would otherwise be lost. */
  isUnsaved: v.boolean(),
  /** True once the user has been offered this autosave for restoring, or if it is not worth an offer. */
  isOffered: v.boolean(),
  /** Unsaved drafts of pause points. */
  drafts: v.array(v.unknown()),
  /** True if the scenario's text came from a shared link. */
  hasThirdPartyText: v.boolean(),
  workspace: v.unknown(),
})

const lectureSchema = v.object({ id: v.string(), savedAt: v.number(), lecture: v.unknown() })

export type AutosaveRecord = Readonly<v.InferOutput<typeof autosaveSchema>>
export type SavedLectureRecord = Readonly<v.InferOutput<typeof lectureSchema>>

/** Returns the valid records, newest first. Invalid records are skipped but stay in the database. */
export const parseAutosaveRecords = (records: readonly unknown[]): readonly AutosaveRecord[] =>
  parseRecords(autosaveSchema, records)
export const parseLectureRecords = (records: readonly unknown[]): readonly SavedLectureRecord[] =>
  parseRecords(lectureSchema, records)

function parseRecords<T extends { readonly savedAt: number }>(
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

/** Returns a short random id, long enough to be unique among one user's records. */
export const generateId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(9))].map((byte) => byte.toString(36)).join('')
