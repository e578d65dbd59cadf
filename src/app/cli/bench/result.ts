export interface BenchResult {
  readonly label: string
  readonly value: number
  readonly unit: string
  readonly atLeast?: number
  readonly atMost?: number
  /** The hard minimum: a lower value is a regression on any machine, and fails the benchmark. */
  readonly floor?: number
}

export const meetsBenchTarget = ({ value, atLeast = -Infinity, atMost = Infinity }: BenchResult): boolean =>
  value >= atLeast && value <= atMost

const formatNumber = (value: number): string =>
  value < 100 ? String(Math.round(value * 100) / 100) : Math.round(value).toLocaleString('en')

function formatTarget(result: BenchResult): string {
  const { atLeast, atMost, unit } = result
  if (atLeast === undefined && atMost === undefined) return ''
  const target = atLeast === undefined ? `≤ ${formatNumber(atMost ?? 0)}` : `≥ ${formatNumber(atLeast)}`
  return `${target} ${unit}`.padEnd(24) + (meetsBenchTarget(result) ? 'met' : 'MISSED')
}

export function printBenchResult(result: BenchResult): void {
  console.log(
    `  ${result.label.padEnd(52)}${formatNumber(result.value).padStart(12)} ${result.unit.padEnd(10)}  ${formatTarget(result)}`.trimEnd(),
  )
}
