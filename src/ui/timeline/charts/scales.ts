import type { Micros } from '../../../core/engine/protocol.ts'
import { ceilToNiceNumber } from '../../../view-model/scene/charts/nice-numbers.ts'
import type { TimeBins } from '../../../view-model/scene/charts/time-bins.ts'
import { formatDuration } from '../../../view-model/scene/format-duration.ts'
import { percentText, countText, type ChartId } from './present.ts'

/** How high a value is drawn, in pixels, in charts of one height. */
export interface Scales {
  /** Calls a second that reach the top. */
  readonly answered: number
  /** From the top of its chart. */
  readonly yOf: (latency: Micros) => number
  /** Pixels for one message a second, and how high the base is from which delivered ones are drawn upwards. */
  readonly perMessage: number
  readonly base: number
  /** What the upper edge of each chart stands for. */
  readonly tops: Readonly<Partial<Record<ChartId, string>>>
}

/** A dot at an edge is to be seen as a whole. */
const DOT_PX = 3
/** Where something is gone there is room for it to be seen. */
const GONE_PX = 4

/** Round, so that they seldom change while a run plays. */
export function scalesOf({ max: most, width }: Pick<TimeBins, 'max' | 'width'>, height: number): Scales {
  const perSecond = (count: number) => (count * 1_000_000) / width
  const answered = ceilToNiceNumber(perSecond(most.completed))
  const latency = ceilToNiceNumber(most.latency, 1000)
  const delivered = ceilToNiceNumber(perSecond(most.delivered))
  const gone = perSecond(most.undelivered)
  const base = gone > 0 ? Math.max(GONE_PX, (height * gone) / (delivered + gone)) : 0
  return {
    answered,
    yOf: (each) => height - DOT_PX - (each / latency) * (height - 2 * DOT_PX),
    perMessage: (height - base) / delivered,
    base,
    tops: {
      answered: countText(answered),
      latency: formatDuration(latency),
      available: percentText(1),
      messages: countText(delivered),
    },
  }
}
