import { readFileSync } from 'node:fs'
import { toProgramFields } from '../core/engine/user-program.ts'
import { challenges } from '../content/challenges/registry.ts'
import type { Challenge } from '../content/challenges/challenge.ts'
import { loadProtocolFor } from '../content/protocol-registry.ts'
import { GRADING_RUNS, gradeRun } from '../runtime/challenge-grading/grade.ts'
import { buildMinimalFailureReport } from '../view-model/narration/workshop/failure-report.ts'
import { describeUndecided } from '../view-model/narration/workshop/describe-undecided.ts'
import { oneNamed, print, runProgram, typedIn, UsageError, wholeNumber, type ExitStatus } from './command.ts'
import { mark, plural, section } from './table.ts'

const usage = `Judges programs against a rung of the workshop, and tells the shortest story of a failure.

  npm run -s judge                        lists the rungs
  npm run -s judge -- <rung> <file> …     the rung by its number or its name

  --runs N   N runs of each program instead of ${GRADING_RUNS}
  --brief    one line for each program, and no story

Exit status: 0 all runs hold, 1 one breaks a promise, 2 bad input, 3 a required check is undecided.`

async function main(args: readonly string[]): Promise<ExitStatus> {
  const { values, positionals } = typedIn(usage, args, {
    runs: { type: 'string' },
    brief: { type: 'boolean', default: false },
  })
  const [name, ...files] = positionals
  if (values.help || name === undefined) {
    print([
      ...usage.split('\n'),
      ...section(
        'Rungs',
        challenges.map(({ number, id, title }) => [`${number}`, id, title]),
      ),
    ])
    return 0
  }
  const id =
    challenges[Number(name) - 1]?.id ??
    oneNamed(
      'rung',
      name,
      challenges.map((each) => each.id),
    )
  const rung = challenges.find((each) => each.id === id) as Challenge
  if (files.length === 0) throw new UsageError(`Name the file of a program after the rung.\n\n${usage}`)
  const runs = values.runs === undefined ? GRADING_RUNS : wholeNumber('runs', values.runs, 1, 100_000)
  const all: ExitStatus[] = []
  for (const file of files) all.push(await judgeFile(file, rung, runs, values.brief))
  return ([1, 3] as const).find((status) => all.includes(status)) ?? 0
}

async function judgeFile(file: string, rung: Challenge, runs: number, isBrief: boolean): Promise<ExitStatus> {
  const protocol = await loadProtocolFor(toProgramFields(textOf(file)))
  const trials = Array.from({ length: runs }, (_, i) => gradeRun(rung, protocol, i + 1))
  const failed = trials.find(({ holds }) => holds === false)
  const open = trials.filter(({ holds }) => holds === null).length
  const reasons = failed ? [] : describeUndecided(trials, protocol)
  const held = trials.filter(({ holds }) => holds).length
  const tally = `${mark(failed ? false : open > 0 ? null : true)} ${file}: ${held} of ${plural(runs, 'run holds', 'runs hold')}${open > 0 ? `, ${open} undecided` : ''}.`
  print(isBrief ? [[tally, ...reasons].join(' ')] : [tally, ...reasons.map((reason) => `  ${reason}`)])
  const failure = failed && !isBrief ? buildMinimalFailureReport(rung, protocol, failed) : undefined
  if (failure)
    print([
      ...section(
        `${failure.headline} ${failure.size}`,
        failure.steps.map(({ time, what }) => [time, what]),
      ),
      '',
    ])
  return failed ? 1 : open > 0 ? 3 : 0
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new UsageError(`${file} cannot be read: ${(error as Error).message}`)
  }
}

await runProgram(main)
