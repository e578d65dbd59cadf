import { fork } from 'node:child_process'
import { checkRows } from './bench/checks.ts'
import { machineRows, stepperRows } from './bench/machines.ts'
import { programRows } from './bench/program.ts'
import { speedRows } from './bench/speed.ts'
import { isMet, printHeading, printRow, type Row } from './bench/table.ts'
import { timelineRows } from './bench/timeline.ts'
import { runProgram, wholeNumber } from './command.ts'
import { plural } from './table.ts'

/**
 * `npm run bench`: how fast, and how large. Fails only where a number is so bad that no machine explains it. Each section has a
 * process of its own, as each page has: code that has stepped a dozen machines before is compiled for a dozen.
 */
const sections: readonly (readonly [heading: string, rows: () => Iterable<Row> | AsyncIterable<Row>])[] = [
  ['A machine whose rules do nothing', stepperRows],
  ['The raft machine alone, with every event of a run', machineRows],
  ['600 virtual seconds of five-node Raft', speedRows],
  ['Recorded runs with 10 writes a second', timelineRows],
  ['Histories judged and, where something is wrong, explained', checkRows],
  ['Raft as a program, beside the built-in one: faults, and every check', programRows],
]

/** Here, printed as they come. */
async function measure([heading, rowsOf]: (typeof sections)[number]): Promise<readonly Row[]> {
  printHeading(heading)
  const rows: Row[] = []
  for await (const row of rowsOf()) {
    printRow(row)
    rows.push(row)
  }
  return rows
}

/** In a process of its own, which prints them and hands them back. */
function measureApart(place: number): Promise<readonly Row[]> {
  return new Promise((resolve, reject) => {
    const child = fork(process.argv[1] ?? '', [String(place)])
    child.once('message', (rows) => resolve(rows as Row[]))
    child.once('exit', (code) => reject(new Error(`Section ${place} ended with ${code} and without its numbers`)))
  })
}

const help = (): string =>
  [
    'npm run bench                all sections',
    'npm run bench -- SECTION     one of them:',
    ...sections.map(([heading], place) => `  ${place + 1}  ${heading}`),
  ].join('\n')

await runProgram(async ([first]) => {
  if (first === '--help') {
    console.log(help())
    return 0
  }
  if (first !== undefined) {
    const section = sections[wholeNumber('section', first, 1, sections.length) - 1]
    const rows = section ? await measure(section) : []
    process.send?.(rows)
    return 0
  }
  const rows: Row[] = []
  for (const place of sections.keys()) rows.push(...(await measureApart(place + 1)))
  const missed = rows.filter((row) => !isMet(row))
  console.log(`\n${rows.length} numbers, ${plural(missed.length, 'goal')} missed`)
  return rows.some(({ value, floor = -Infinity }) => value < floor) ? 1 : 0
})
