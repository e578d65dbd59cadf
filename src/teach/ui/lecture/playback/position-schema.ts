import * as v from 'valibot'
import { integerRangeSchema } from '#engine/simulator/scenario/schema-primitives.ts'

const indexSchema = integerRangeSchema(0, Number.MAX_SAFE_INTEGER)
const answerSchema = v.union([indexSchema, v.literal('skip')])

/** The position in a lecture, as sent to other windows and as stored across a reload. */
export const lecturePositionSchema = v.strictObject({
  part: indexSchema,
  /** The slide index. Omitted if there is no slide to return to. */
  scene: v.optional(indexSchema),
  answers: v.optional(v.pipe(v.array(v.strictTuple([v.string(), answerSchema])), v.maxLength(1000))),
  /** True if a workspace outside the lecture is currently displayed. */
  isAside: v.optional(v.boolean()),
  /** The lecture, sent together with the workspace. If omitted, the receiver keeps its current lecture. */
  lecture: v.optional(v.unknown()),
  /** A run that is presented alone, as it was when the presentation started. */
  prepared: v.optional(v.strictObject({ scenario: v.unknown(), authored: v.unknown() })),
})

export type StoredLecturePosition = v.InferOutput<typeof lecturePositionSchema>
