import {
  getPublishedValueBounds,
  isStudyResultExpected,
  hasWideStudyTolerance,
  type PublishedValueComparison,
} from '../runtime/validation/compare-with-published.ts'
import { runPaperReproductionStudy } from '../runtime/validation/run-study.ts'
import { validationStudies } from '../runtime/validation/registry.ts'
import type { PaperReproductionStudy } from '../runtime/validation/study-types.ts'
import { loadProtocolById } from '../content/protocol-registry.ts'
import { isCensoredNumber, censoredLowerBound } from '../runtime/batch/metric-sample.ts'
import {
  parseCliEnumOption,
  printEscapedLines,
  runCli,
  parseCliArgs,
  parseCliIntegerOption,
  type ExitStatus,
} from './args-and-output.ts'
import { formatVerdictMark, formatTableSection } from './text-formatting.ts'

const usage = `Reproduces a published result at the source’s data points and prints our numbers next to the source’s.

  npm run -s study               Lists the studies.
  npm run -s study -- <id> …     Runs these studies.

  --seeds N   Run each point N times. The tolerances assume the study’s default number of runs.

Exit status: 0 every number matches or is a known mismatch, 1 a result is not what the study expects, 2 invalid input.`

async function main(args: readonly string[]): Promise<ExitStatus> {
  const { values, positionals } = parseCliArgs(usage, args, { seeds: { type: 'string' } })
  if (values.help || positionals.length === 0) {
    const rows = [...validationStudies].map(([id, { title, source }]) => [id, `${title} (${source.year})`])
    printEscapedLines([...usage.split('\n'), ...formatTableSection('Studies', rows)])
    return 0
  }
  const seeds = values.seeds === undefined ? undefined : parseCliIntegerOption('seeds', values.seeds, 1, 1_000_000)
  const chosen = positionals.flatMap(
    (id) => validationStudies.get(parseCliEnumOption('study', id, [...validationStudies.keys()])) ?? [],
  )
  let allExpected = true
  for (const study of chosen) {
    const comparisons = runPaperReproductionStudy(study, await loadProtocolById(study.scenario.protocol), seeds)
    printEscapedLines(formatStudy(study, comparisons, seeds ?? study.seeds))
    allExpected &&= comparisons.every(isStudyResultExpected)
  }
  return allExpected ? 0 : 1
}

const formatStudy = (
  { title, source, calibration }: PaperReproductionStudy,
  comparisons: readonly PublishedValueComparison[],
  seeds: number,
) => [
  `${title} · ${source.author} ${source.year}, ${source.where}`,
  ...(calibration === undefined ? [] : [`Calibration: ${calibration}`]),
  ...formatTableSection(`Runs per point: ${seeds}`, [
    ['', '', '', 'ours', 'source', 'tolerated', ''],
    ...comparisons.map(formatComparison),
  ]),
  '',
]

const roundForDisplay = (value: number): number => Number(value.toPrecision(5))

const formatComparison = ({ series, point, actual, isMatch, published }: PublishedValueComparison) => [
  formatVerdictMark(isMatch),
  series.title,
  point.label,
  actual === null
    ? '–'
    : `${isCensoredNumber(actual) ? 'at least ' : ''}${roundForDisplay(censoredLowerBound(actual))}`,
  `${published.value} ${series.unit}`,
  getPublishedValueBounds(published).map(roundForDisplay).join(' to '),
  published.discrepancy?.why ?? (hasWideStudyTolerance(published) ? 'weak check' : ''),
]

await runCli(main)
