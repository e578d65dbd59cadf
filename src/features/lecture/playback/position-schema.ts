import * as v from 'valibot'
import { integerRangeSchema } from '../../../core/engine/schema.ts'

const whole = integerRangeSchema(0, Number.MAX_SAFE_INTEGER)
const answer = v.union([whole, v.literal('skip')])

/** The position in a lecture, as sent to other windows and as stored across a reload. */
export const positionSchema = v.strictObject({
  part: whole,
  /** Omitted if there is no slide to return to. */
  scene: v.optional(whole),
  answers: v.optional(v.pipe(v.array(v.strictTuple([v.string(), answer])), v.maxLength(1000))),
  /** Other work is shown meanwhile. */
  isAside: v.optional(v.boolean()),
  /** Sent together with the workspace. If omitted, the current lecture stays. */
  lecture: v.optional(v.unknown()),
})

export type StoredPosition = v.InferOutput<typeof positionSchema>
