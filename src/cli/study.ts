import { boundsOf, isAsSaid, isWeakCheck, type Comparison } from '../runtime/validation/compare.ts'
import { playStudy } from '../runtime/validation/play.ts'
import { studies } from '../runtime/validation/registry.ts'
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
    const rows = [...studies].map(([id, { title, source }]) => [id, `${title} (${source.year})`])
    print([...usage.split('\n'), ...section('Studies', rows)])
    return 0
  }
  const seeds = values.seeds === undefined ? undefined : wholeNumber('seeds', values.seeds, 1, 1_000_000)
  const chosen = positionals.flatMap((id) => studies.get(oneNamed('study', id, [...studies.keys()])) ?? [])
  let isAllAsSaid = true
  for (const study of chosen) {
    const compared = playStudy(study, await loadProtocol(study.scenario.protocol), seeds)
    print(linesOf(study, compared, seeds ?? study.seeds))
    isAllAsSaid &&= compared.every(isAsSaid)
  }
  return isAllAsSaid ? 0 : 1
}

const linesOf = ({ title, source, calibration }: Study, compared: readonly Comparison[], seeds: number) => [
  `${title} · ${source.author} ${source.year}, ${source.where}`,
  ...(calibration === undefined ? [] : [`Calibration: ${calibration}`]),
  ...section(`Runs of each point: ${seeds}`, [['', '', '', 'ours', 'source', 'tolerated', ''], ...compared.map(rowOf)]),
  '',
]

const short = (value: number): number => Number(value.toPrecision(5))

const rowOf = ({ series, point, ours, isMatch, published }: Comparison) => [
  mark(isMatch),
  series.title,
  point.label,
  ours === null ? '–' : `${isCensored(ours) ? 'at least ' : ''}${short(lowerBoundOf(ours))}`,
  `${published.value} ${series.unit}`,
  boundsOf(published).map(short).join(' to '),
  published.differs?.why ?? (isWeakCheck(published) ? 'weak check' : ''),
]

await runProgram(main)
