import type { Micros } from '../../../core/engine/protocol.ts'
import type { LoopInterval } from '../../../runtime/player/session.ts'
import type { TimeFormatContext } from '../../../view-model/scene/display-names.ts'

/** What is watched at the run's pace: virtual milliseconds a second. */
const watchingMs = ({ from, to }: LoopInterval, pace: number): number => (to - from) / pace

const BEFORE_NOW_MS = 6000

/** The last six seconds of watching before `now`. */
export const lastStretch = (now: Micros, pace: number): LoopInterval => ({
  from: Math.max(0, Math.round(now - BEFORE_NOW_MS * pace)),
  to: now,
})

/** The moments that are shot, one every `everyMs` of watching. A film ends after `mostMs`, however much is left. */
export function shotsOf(stretch: LoopInterval, pace: number, everyMs: number, mostMs: number): readonly Micros[] {
  const lastsMs = Math.min(watchingMs(stretch, pace), mostMs)
  return Array.from({ length: Math.floor(lastsMs / everyMs) + 1 }, (_, place) =>
    Math.min(stretch.to, Math.round(stretch.from + place * everyMs * pace)),
  )
}

export const isTooLong = (stretch: LoopInterval, pace: number, mostMs: number): boolean =>
  watchingMs(stretch, pace) > mostMs

/** `faultline-E3-5.10s.svg`, `faultline-E3-4.30s-4.96s.webm`; as exact as the page tells times at that pace. */
export function fileName(
  scenario: string,
  times: readonly Micros[],
  { pace, protocol }: TimeFormatContext,
  ending: string,
): string {
  const seconds = times.map((at) =>
    protocol.timeUnit === 'day'
      ? `day${Math.floor(at / 1_000_000)}`
      : `${(at / 1_000_000).toFixed(pace < 100 ? 3 : 2)}s`,
  )
  return `${['faultline', scenario, ...seconds].join('-')}.${ending}`
}

/** How large pictures are, in CSS pixels: for a slide, or for where there is less room. */
export const sizes = {
  wide: { width: 1280, height: 720 },
  square: { width: 720, height: 720 },
} as const

export type Size = keyof typeof sizes
export type Theme = 'light' | 'dark'

/** How a picture is to look. */
export interface Look {
  readonly size: Size
  readonly theme: Theme
}
