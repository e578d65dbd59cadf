import {
  getToleranceBounds,
  isExpectedResult,
  hasWideTolerance,
  type StudyComparison,
} from '../runtime/validation/compare.ts'
import { runStudy } from '../runtime/validation/run-study.ts'
import { validationStudies } from '../runtime/validation/registry.ts'
import type { Study } from '../runtime/validation/study.ts'
import { loadProtocol } from '../content/protocol-registry.ts'
import { isCensored, lowerBoundOf } from '../runtime/batch/sample.ts'
import { parseEnumOption, printLines, runCli, parseCliArgs, parseIntegerOption, type ExitStatus } from './command.ts'
import { formatVerdictMark, formatTableSection } from './text-output.ts'

const usage = `Plays a published result over its source's own points, and prints ours beside the source's numbers.

  npm run -s study               lists the studies
  npm run -s study -- <id> …     plays these

  --seeds N   N runs of each point; the tolerances are made for the study's own number

Exit status: 0 every number matches or is known not to, 1 one is not as the study says, 2 bad input.`

async function main(args: readonly string[]): Promise<ExitStatus> {
  const { values, positionals } = parseCliArgs(usage, args, { seeds: { type: 'string' } })
  if (values.help || positionals.length === 0) {
    const rows = [...validationStudies].map(([id, { title, source }]) => [id, `${title} (${source.year})`])
    printLines([...usage.split('\n'), ...formatTableSection('Studies', rows)])
    return 0
  }
  const seeds = values.seeds === undefined ? undefined : parseIntegerOption('seeds', values.seeds, 1, 1_000_000)
  const chosen = positionals.flatMap(
    (id) => validationStudies.get(parseEnumOption('study', id, [...validationStudies.keys()])) ?? [],
  )
  let allExpected = true
  for (const study of chosen) {
    const comparisons = runStudy(study, await loadProtocol(study.scenario.protocol), seeds)
    printLines(formatStudy(study, comparisons, seeds ?? study.seeds))
    allExpected &&= comparisons.every(isExpectedResult)
  }
  return allExpected ? 0 : 1
}

const formatStudy = ({ title, source, calibration }: Study, comparisons: readonly StudyComparison[], seeds: number) => [
  `${title} · ${source.author} ${source.year}, ${source.where}`,
  ...(calibration === undefined ? [] : [`Calibration: ${calibration}`]),
  ...formatTableSection(`Runs of each point: ${seeds}`, [
    ['', '', '', 'ours', 'source', 'tolerated', ''],
    ...comparisons.map(formatComparison),
  ]),
  '',
]

const roundForDisplay = (value: number): number => Number(value.toPrecision(5))

const formatComparison = ({ series, point, actual, isMatch, published }: StudyComparison) => [
  formatVerdictMark(isMatch),
  series.title,
  point.label,
  actual === null ? '–' : `${isCensored(actual) ? 'at least ' : ''}${roundForDisplay(lowerBoundOf(actual))}`,
  `${published.value} ${series.unit}`,
  getToleranceBounds(published).map(roundForDisplay).join(' to '),
  published.discrepancy?.why ?? (hasWideTolerance(published) ? 'weak check' : ''),
]

await runCli(main)
