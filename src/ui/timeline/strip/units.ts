import { microsToMs, type Micros } from '../../../core/engine/protocol.ts'
import type { StripSpec } from '../../../view-model/essay/figure.ts'
import { formatNumber } from '../../../view-model/narration/format-metrics.ts'
import { strings } from './strings.ts'

interface Unit {
  readonly ms: number
  readonly name: string
}

/** The largest of which that length has two or more: so no name is needed for one of them. */
export function unitFor(us: Micros, { units = [] }: StripSpec): Unit {
  const smallest = units[0] ?? { ms: 1, name: strings.ms() }
  if (units.length === 0 && us >= 1_000_000) return { ms: 1000, name: strings.s() }
  return units.findLast(({ ms }) => microsToMs(us) >= 2 * ms) ?? smallest
}

/** `400 ms`, `2.05 s`; or in what the figure's time stands for: `4,021 min`. */
export function lengthText(us: Micros, spec: StripSpec, { ms, name }: Unit = unitFor(us, spec)): string {
  const number = microsToMs(us) / ms
  return strings.inUnits({
    number: formatNumber(number < 100 ? Number(number.toPrecision(3)) : Math.round(number)),
    unit: name,
  })
}
