import { join } from '../state.ts'
import * as v from 'valibot'
import { integerRangeSchema } from '../../../core/engine/schema.ts'
import { tryParseJson, webStorageItem } from '../../../ui/browser/web-storage.ts'

/** The talk of this browser, which outlives every window. */
const kept = webStorageItem('localStorage', 'faultline.talk')

export const keptTalk = (lecture: string): Talk => talkOf(lecture, kept.read(), Date.now())
export const keepTalk = (talk: Talk): void => kept.write(JSON.stringify(talk))

/** The clock runs from here, whenever somebody looks at it. */
export function beginTalk(): void {
  const lecture = join()
  keepTalk({ ...keptTalk(lecture), beganAtMs: Date.now() })
}

/** A talk on the wall's clock. */
export interface Talk {
  readonly lecture: string
  /** In ms, as `Date.now()` counts. */
  readonly beganAtMs: number
  readonly targetMinutes: number
}

export const targetMinutesMax = 600

const talkSchema = v.strictObject({
  lecture: v.string(),
  beganAtMs: v.pipe(v.number(), v.finite()),
  targetMinutes: integerRangeSchema(1, targetMinutesMax),
})

/** The talk that was kept as JSON, if it is that of this lecture; its length if it is another; else one of 45 minutes. */
export function talkOf(lecture: string, json: string | null, nowMs: number): Talk {
  const read = v.safeParse(talkSchema, tryParseJson(json))
  if (read.success && read.output.lecture === lecture) return read.output
  return { lecture, beganAtMs: nowMs, targetMinutes: read.success ? read.output.targetMinutes : 45 }
}

/** How long it has been going, in ms; a clock that was put back does not make it less than nothing. */
export const elapsedMs = ({ beganAtMs }: Talk, nowMs: number): number => Math.max(0, nowMs - beganAtMs)

/** What is left, in ms; negative when the time is over. */
export const leftMs = (talk: Talk, nowMs: number): number => talk.targetMinutes * 60_000 - elapsedMs(talk, nowMs)

/** How much later the part that is shown is than planned, in ms; negative: earlier. `minutes`: what is planned for each. */
export function behindMs(minutes: readonly number[], part: number, elapsed: number): number {
  const endOf = (count: number) => minutes.slice(0, count).reduce((sum, each) => sum + each, 0) * 60_000
  return Math.max(0, elapsed - endOf(part + 1)) + Math.min(0, elapsed - endOf(part))
}

/** 4:05, and from an hour on 1:04:05. */
export function clockText(ms: number): string {
  const seconds = Math.floor(ms / 1000)
  const two = (count: number) => String(count % 60).padStart(2, '0')
  const minutes = Math.floor(seconds / 60)
  return minutes < 60 ? `${minutes}:${two(seconds)}` : `${Math.floor(minutes / 60)}:${two(minutes)}:${two(seconds)}`
}
