import type { FaultBand } from '../../../core/checkers/history.ts'
import { strings } from './strings.ts'

/** `1.00 s to 2.50 s`; of what lasts, `from 1.00 s on`. */
export const spanText = (from: number, to: number, timeText: (when: number) => string): string =>
  to === Infinity ? strings.from({ time: timeText(from) }) : strings.fromTo({ from: timeText(from), to: timeText(to) })

interface BandsProps {
  readonly faults: readonly FaultBand[]
  /** On which line each has its words. */
  readonly lines: readonly number[]
  readonly lanePx: number
  readonly x: (place: number) => number
  readonly width: number
  readonly timeText: (place: number) => string
}

const NARROWEST_PX = 3

/** What went wrong, hatched across all rows; from its words a line leads to its end, whatever else went wrong meanwhile. */
export function Bands({ faults, lines, lanePx, x, width, timeText }: BandsProps) {
  return (
    <ul aria-label={strings.faults()}>
      {faults.map(({ text, from, to }, i) => {
        const left = x(from)
        return (
          <li
            key={`${text}${from}`}
            className={`fault ${to === Infinity ? '' : 'fault-over'}`}
            style={{ left, width: Math.max(NARROWEST_PX, Math.min(x(to), width) - left) }}
          >
            <span className="fault-line" style={{ top: (lines[i] ?? 0) * lanePx }}>
              <span className="fault-words">
                {text}
                <span className="sr-only">, {spanText(from, to, timeText)}</span>
              </span>
            </span>
          </li>
        )
      })}
    </ul>
  )
}
