import type { FaultBand } from '../../../core/checkers/history/history.ts'

/** Formats an interval as `1.00 s to 2.50 s`, or as `from 1.00 s on` if it has no end. */
export const formatTimeSpan = (from: number, to: number, formatAt: (at: number) => string): string =>
  to === Infinity ? `from ${formatAt(from)} onward` : `${formatAt(from)} to ${formatAt(to)}`

interface FaultBandsProps {
  readonly faults: readonly FaultBand[]
  readonly labelLines: readonly number[]
  readonly lineHeight: number
  readonly x: (at: number) => number
  readonly width: number
  readonly formatAt: (at: number) => string
}

const MIN_WIDTH_PX = 3

/** Draws each fault as a hatched band across all rows, with a line from its label to its end. */
export function FaultBands({ faults, labelLines, lineHeight, x, width, formatAt }: FaultBandsProps) {
  return (
    <ul aria-label="Faults">
      {faults.map(({ text, from, to }, i) => {
        const left = x(from)
        return (
          <li
            key={`${text}${from}`}
            className={`fault ${to === Infinity ? '' : 'fault-ended'}`}
            style={{ left, width: Math.max(MIN_WIDTH_PX, Math.min(x(to), width) - left) }}
          >
            <span className="fault-line" style={{ top: (labelLines[i] ?? 0) * lineHeight }}>
              <span className="fault-label">
                {text}
                <span className="sr-only">, {formatTimeSpan(from, to, formatAt)}</span>
              </span>
            </span>
          </li>
        )
      })}
    </ul>
  )
}
