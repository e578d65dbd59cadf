import { readFileSync } from 'node:fs'
import { toProgramFields } from '../core/engine/user-program.ts'
import { challenges } from '../content/challenges/registry.ts'
import type { Challenge } from '../content/challenges/challenge.ts'
import { loadProtocolFor } from '../content/protocol-registry.ts'
import { GRADING_RUNS, gradeRun } from '../runtime/challenge-grading/grade.ts'
import { buildMinimalFailureReport } from '../view-model/narration/workshop/failure-report.ts'
import { describeUndecided } from '../view-model/narration/workshop/describe-undecided.ts'
import {
  parseEnumOption,
  printLines,
  runCli,
  parseCliArgs,
  UsageError,
  parseIntegerOption,
  type ExitStatus,
} from './command.ts'
import { formatVerdictMark, formatCountWithNoun, formatTableSection } from './text-output.ts'

const usage = `Judges programs against a rung of the workshop, and tells the shortest story of a failure.

  npm run -s judge                        lists the rungs
  npm run -s judge -- <rung> <file> …     the rung by its number or its name

  --runs N   N runs of each program instead of ${GRADING_RUNS}
  --brief    one line for each program, and no story

Exit status: 0 all runs hold, 1 one breaks a promise, 2 bad input, 3 a required check is undecided.`

async function main(args: readonly string[]): Promise<ExitStatus> {
  const { values, positionals } = parseCliArgs(usage, args, {
    runs: { type: 'string' },
    brief: { type: 'boolean', default: false },
  })
  const [name, ...files] = positionals
  if (values.help || name === undefined) {
    printLines([
      ...usage.split('\n'),
      ...formatTableSection(
        'Rungs',
        challenges.map(({ number, id, title }) => [`${number}`, id, title]),
      ),
    ])
    return 0
  }
  const id =
    challenges[Number(name) - 1]?.id ??
    parseEnumOption(
      'rung',
      name,
      challenges.map((entry) => entry.id),
    )
  const challenge = challenges.find((entry) => entry.id === id) as Challenge
  if (files.length === 0) throw new UsageError(`Name the file of a program after the rung.\n\n${usage}`)
  const runs = values.runs === undefined ? GRADING_RUNS : parseIntegerOption('runs', values.runs, 1, 100_000)
  const statuses: ExitStatus[] = []
  for (const file of files) statuses.push(await gradeFile(file, challenge, runs, values.brief))
  return ([1, 3] as const).find((status) => statuses.includes(status)) ?? 0
}

async function gradeFile(file: string, challenge: Challenge, runs: number, isBrief: boolean): Promise<ExitStatus> {
  const protocol = await loadProtocolFor(toProgramFields(readProgram(file)))
  const results = Array.from({ length: runs }, (_, i) => gradeRun(challenge, protocol, i + 1))
  const failed = results.find(({ holds }) => holds === false)
  const undecided = results.filter(({ holds }) => holds === null).length
  const reasons = failed ? [] : describeUndecided(results, protocol)
  const passed = results.filter(({ holds }) => holds).length
  const summary = `${formatVerdictMark(failed ? false : undecided > 0 ? null : true)} ${file}: ${passed} of ${formatCountWithNoun(runs, 'run holds', 'runs hold')}${undecided > 0 ? `, ${undecided} undecided` : ''}.`
  printLines(isBrief ? [[summary, ...reasons].join(' ')] : [summary, ...reasons.map((reason) => `  ${reason}`)])
  const failure = failed && !isBrief ? buildMinimalFailureReport(challenge, protocol, failed) : undefined
  if (failure)
    printLines([
      ...formatTableSection(
        `${failure.headline} ${failure.size}`,
        failure.steps.map(({ time, what }) => [time, what]),
      ),
      '',
    ])
  return failed ? 1 : undecided > 0 ? 3 : 0
}

function readProgram(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch (error) {
    throw new UsageError(`${file} cannot be read: ${(error as Error).message}`)
  }
}

await runCli(main)
