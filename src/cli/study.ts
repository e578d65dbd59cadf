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
import { oneNamed, print, runProgram, typedIn, wholeNumber, type ExitStatus } from './command.ts'
import { mark, section } from './table.ts'

const usage = `Plays a published result over its source's own points, and prints ours beside the source's numbers.

  npm run -s study               lists the studies
  npm run -s study -- <id> …     plays these

  --seeds N   N runs of each point; the tolerances are made for the study's own number

Exit status: 0 every number matches or is known not to, 1 one is not as the study says, 2 bad input.`

async function main(args: readonly string[]): Promise<ExitStatus> {
  const { values, positionals } = typedIn(usage, args, { seeds: { type: 'string' } })
  if (values.help || positionals.length === 0) {
    const rows = [...validationStudies].map(([id, { title, source }]) => [id, `${title} (${source.year})`])
    print([...usage.split('\n'), ...section('Studies', rows)])
    return 0
  }
  const seeds = values.seeds === undefined ? undefined : wholeNumber('seeds', values.seeds, 1, 1_000_000)
  const chosen = positionals.flatMap(
    (id) => validationStudies.get(oneNamed('study', id, [...validationStudies.keys()])) ?? [],
  )
  let isAllAsSaid = true
  for (const study of chosen) {
    const compared = runStudy(study, await loadProtocol(study.scenario.protocol), seeds)
    print(linesOf(study, compared, seeds ?? study.seeds))
    isAllAsSaid &&= compared.every(isExpectedResult)
  }
  return isAllAsSaid ? 0 : 1
}

const linesOf = ({ title, source, calibration }: Study, compared: readonly StudyComparison[], seeds: number) => [
  `${title} · ${source.author} ${source.year}, ${source.where}`,
  ...(calibration === undefined ? [] : [`Calibration: ${calibration}`]),
  ...section(`Runs of each point: ${seeds}`, [['', '', '', 'ours', 'source', 'tolerated', ''], ...compared.map(rowOf)]),
  '',
]

const short = (value: number): number => Number(value.toPrecision(5))

const rowOf = ({ series, point, actual: ours, isMatch, published }: StudyComparison) => [
  mark(isMatch),
  series.title,
  point.label,
  ours === null ? '–' : `${isCensored(ours) ? 'at least ' : ''}${short(lowerBoundOf(ours))}`,
  `${published.value} ${series.unit}`,
  getToleranceBounds(published).map(short).join(' to '),
  published.discrepancy?.why ?? (hasWideTolerance(published) ? 'weak check' : ''),
]

await runProgram(main)
