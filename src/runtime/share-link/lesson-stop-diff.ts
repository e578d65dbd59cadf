import { strToU8 } from 'fflate'
import * as v from 'valibot'
import { isRecord } from '../../core/engine/scenario-errors.ts'
import type { LessonStop } from '../../core/engine/scenario-schema.ts'
import { applyJsonMergePatch } from '../../core/engine/parse-scenario.ts'
import type { DeepReadonly } from '../../core/engine/schema-primitives.ts'
import { createMergePatch } from './scenario-diff.ts'
import { crc16 } from './envelope.ts'
import { isSameJsonValue } from '../../lib/is-same-json-value.ts'

/**
 * Schema for the user's changes to a scenario's lesson stops. Removed (`gone`) and changed stops are identified by a
 * hash of their trigger (`when`), so that the changes still apply after the text is revised. Links contain these keys.
 */
export const lessonStopsDiffSchema = v.strictObject({
  gone: v.optional(v.array(v.number())),
  /** The edited lesson stops, each as the hash that identifies it and a JSON merge patch. */
  changed: v.optional(v.array(v.tuple([v.number(), v.record(v.string(), v.unknown())]))),
  /** Pairs of an index in the resulting list and a new stop. Validated later, with the whole scenario. */
  added: v.optional(v.array(v.tuple([v.number(), v.custom<LessonStop>(isRecord)]))),
  /** If true, the answers are stripped from the scenario's stops before the diff is applied. */
  isForAudience: v.optional(v.literal(true)),
})
export type LessonStopsDiff = DeepReadonly<v.InferOutput<typeof lessonStopsDiffSchema>>

const ANSWER_KEYS = ['note', 'because', 'right']

/** Strips the correct answers, explanations and speaker notes from stops or a stop diff. */
export function stripLessonStopAnswers<T>(value: T): T
export function stripLessonStopAnswers(value: unknown): unknown {
  if (Array.isArray(value)) return value.map((item: unknown) => stripLessonStopAnswers(item))
  if (!isRecord(value)) return value
  const entries = Object.entries(value).filter(([name]) => !ANSWER_KEYS.includes(name))
  // Leave `when` intact: its `note` is a trace event that triggers the stop, not a speaker note.
  return Object.fromEntries(
    entries.map(([name, part]) => [name, name === 'when' ? part : stripLessonStopAnswers(part)]),
  )
}

export function applyLessonStopsDiff(base: readonly LessonStop[], diff: LessonStopsDiff): readonly LessonStop[] {
  const patches = new Map(diff.changed)
  const stops = (diff.isForAudience ? stripLessonStopAnswers(base) : base)
    .filter((stop) => !diff.gone?.includes(hashStop(stop)))
    .map((stop) => applyJsonMergePatch(stop, patches.get(hashStop(stop)) ?? {}) as LessonStop)
  for (const [index, stop] of diff.added ?? []) stops.splice(index, 0, stop)
  return stops
}

/** Returns the diff that turns `base` into `edited`, or `undefined` if a diff cannot express the change. */
export function diffLessonStops(
  base: readonly LessonStop[],
  edited: readonly LessonStop[],
): LessonStopsDiff | undefined {
  const isForAudience = hasNoAnswers(edited) && !hasNoAnswers(base)
  const unmatched = isForAudience ? [...stripLessonStopAnswers(base)] : [...base]
  const pairs = edited.map((stop) => {
    const sameTimeIndex = unmatched.findIndex(({ when }) => isSameJsonValue(when, stop.when))
    const index = sameTimeIndex < 0 ? unmatched.findIndex(({ say }) => say === stop.say) : sameTimeIndex
    return { stop, old: index < 0 ? undefined : unmatched.splice(index, 1)[0] }
  })
  const gone = unmatched.map(hashStop)
  const changed = pairs.flatMap(({ stop, old }) =>
    old && !isSameJsonValue(old, stop) ? [[hashStop(old), createMergePatch(old, stop)] as const] : [],
  )
  const added = pairs.flatMap(({ stop, old }, index) => (old ? [] : [[index, stop] as const]))
  const diff = {
    ...(gone.length > 0 && { gone }),
    ...(changed.length > 0 && { changed }),
    ...(added.length > 0 && { added }),
    ...(isForAudience && { isForAudience }),
  }
  return isSameJsonValue(applyLessonStopsDiff(base, diff), edited) ? diff : undefined
}

const hasNoAnswers = (stops: readonly LessonStop[]): boolean => isSameJsonValue(stripLessonStopAnswers(stops), stops)

const hashStop = ({ when }: LessonStop): number => crc16(strToU8(JSON.stringify(when)))
