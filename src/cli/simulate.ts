import { checkBatchExpectations, type ExpectationResult } from '../core/checkers/expectations.ts'
import type { Verdict } from '../core/checkers/verdict.ts'
import type { Protocol } from '../core/engine/protocol.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { writeEdnHistory } from '../core/history-formats/write-edn.ts'
import { writeJsonHistory } from '../core/history-formats/write-json.ts'
import { getFaultBands } from '../view-model/scene/fault-intervals.ts'
import { formatShiVizLog } from '../view-model/scene/shiviz-export.ts'
import { getOutcomeColumns, toRunOutcome } from '../runtime/batch/outcome.ts'
import { computeBatchTotals, type BatchTotals } from '../runtime/batch/totals.ts'
import { Run } from '../runtime/run.ts'
import {
  runToEnd,
  getExportedHistory,
  getVariantCost,
  type FinishedRun,
  type VariantCost,
} from '../runtime/verdicts.ts'
import { find, withoutRules } from './find.ts'
import { complain, oneNamed, print, printWhole, typedIn, UsageError, wholeNumber, type ExitStatus } from './command.ts'
import { reportOf } from './report.ts'
import { openSubject, type Subject } from './open-input.ts'
import { join } from './sweep-parts.ts'
import { isSweep, sweep, sweepOptions, sweepUsage } from './sweep.ts'
import { expectationsOf, storyOf, talesOf, traceLines, undecidedOf } from './strings.ts'
import { headlessBudget, unlimitedBudget, type RunBudget } from '../core/engine/budget.ts'

const usage = `Plays a scenario to its end and says what became of it.

  npm run -s sim -- <scenario id | file.json | link> [options]

  --variant ID   one of the scenario's variants, such as fixed
  --seed N       another seed
  --seeds N      N runs, under its seed and the ones that follow
  --until MS     another end, in ms of virtual time, however long it takes
  --without RULE with that safety rule off; may be given more than once
  --find N       tries at most N runs with random faults, the same on every machine, and prints the shortest scenario it finds in which a
                 promise breaks because the last of these rules is off; with all rules on, one in which any promise breaks
  --trace        every event
  --json         one JSON object instead of text
  --history F    what the clients asked and were answered instead, as edn (for Knossos and Elle) or json (for check),
                 or all that the nodes did, as a log for shiviz

Exit status: 0 every expectation of the scenario is met (an edited run has none), 1 one is not, 2 bad input,
3 an expected check is undecided, or a required check cannot read the data of a program; with --find: 0 found, 3 nothing found.

${sweepUsage}`

/** Whoever asks for another end waits for it; a file or a link may ask for what never ends. */
const getBudget = ({ untilMs }: Choices): RunBudget => (untilMs === undefined ? headlessBudget : unlimitedBudget)

/** All their results are kept until they are judged. */
const seedsMax = 10_000

interface Choices {
  readonly seed?: number
  readonly seeds?: number
  readonly untilMs?: number
  readonly find?: number
  readonly trace: boolean
  readonly json: boolean
  readonly history?: HistoryFormat
}

export async function sim(args: readonly string[]): Promise<ExitStatus> {
  if (args[0] === 'join') return join(args.slice(1))
  const { values, positionals } = parse(args)
  if (values.help) {
    console.log(usage)
    return 0
  }
  const [name, ...more] = positionals
  if (name === undefined || more.length > 0) {
    throw new UsageError(`Found ${positionals.length} arguments; expected one scenario id, file or link.\n\n${usage}`)
  }
  const choices = choose(values)
  const subject = adjust(withoutRules(await openSubject(name, values.variant), values.without ?? []), choices)
  if (isSweep(values)) return sweep(subject, values, choices)
  if (choices.find !== undefined) return find(subject, choices.find, choices.json)
  return choices.seeds === undefined ? playOne(subject, choices) : playMany(subject, choices, choices.seeds)
}

const parse = (args: readonly string[]) =>
  typedIn(usage, args, {
    variant: { type: 'string' },
    seed: { type: 'string' },
    seeds: { type: 'string' },
    until: { type: 'string' },
    without: { type: 'string', multiple: true },
    find: { type: 'string' },
    trace: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    history: { type: 'string' },
    ...sweepOptions,
  })

function choose(values: ReturnType<typeof parse>['values']): Choices {
  const { seed, seeds, until, trace, json, history } = values
  if (seed !== undefined && seeds !== undefined)
    throw new UsageError('--seeds: found with --seed; expected one of the two')
  if (trace && seeds !== undefined) throw new UsageError('--trace: found with --seeds; expected it with one run only')
  if (history !== undefined && (trace || json || seeds !== undefined))
    throw new UsageError('--history: found with --seeds, --trace or --json; expected it without them')
  if (values.find !== undefined && (trace || seeds !== undefined || history !== undefined))
    throw new UsageError('--find: found with --seeds, --trace or --history; expected it without them')
  return {
    ...(values.find !== undefined && { find: wholeNumber('find', values.find, 1, 10_000_000) }),
    ...(seed !== undefined && { seed: wholeNumber('seed', seed, 0, Number.MAX_SAFE_INTEGER) }),
    ...(seeds !== undefined && { seeds: wholeNumber('seeds', seeds, 1, seedsMax) }),
    ...(until !== undefined && { untilMs: milliseconds(until) }),
    trace,
    json,
    ...(history !== undefined && { history: oneNamed('history', history, formats) }),
  }
}

function milliseconds(text: string): number {
  if (/^\d{1,12}(\.\d{1,3})?$/.test(text) && Number(text) > 0) return Number(text)
  throw new UsageError(`--until: found '${text}'; expected more than 0 ms, with at most three decimals`)
}

/**
 * Another end is another run: what the scenario expects of its own does not concern it. Nor does what a link says of its run concern one
 * under another seed.
 */
function adjust(subject: Subject, { seed, untilMs }: Choices): Subject {
  if (seed === undefined && untilMs === undefined) return subject
  const { shared: _, ...rest } = subject
  const change = (scenario: Scenario): Scenario => ({
    ...scenario,
    seed: seed ?? scenario.seed,
    endMs: untilMs ?? scenario.endMs,
  })
  return {
    ...rest,
    origin: change(subject.origin),
    scenario: change(subject.scenario),
    isEdited: subject.isEdited || (untilMs !== undefined && untilMs !== subject.scenario.endMs),
  }
}

function playOne(subject: Subject, choices: Choices): ExitStatus {
  const { trace, json, history } = choices
  const { scenario, protocol, variant } = subject
  const run = runToEnd(scenario, protocol, scenario.seed, getBudget(choices))
  warn(subject, run)
  const judged = subject.isEdited ? [] : run.expectationResults
  const status = statusOf(judged, run.verdicts, scenario)
  if (history) {
    printWhole(exported(played(scenario, protocol, run.plan.budget), history))
    return status
  }
  const report = reportOf(run, variant, price(subject, run, choices))
  const events = trace ? played(scenario, protocol, run.plan.budget).timeline.trace : undefined
  if (json) {
    printWhole(JSON.stringify({ ...report, ...(events && { trace: events }) }, null, 2))
  } else {
    print([
      ...(events ? [...traceLines(events, run.plan), ''] : []),
      ...storyOf(run, report),
      ...expectationsOf(judged),
    ])
  }
  return status
}

function playMany({ scenario, protocol, isEdited }: Subject, choices: Choices, runs: number): ExitStatus {
  const { json } = choices
  const { tally: counted, judged: all, lacking } = tally(scenario, protocol, runs, getBudget(choices))
  const judged = isEdited ? [] : all
  if (json) printWhole(JSON.stringify(counted, null, 2))
  else print([...talesOf(counted), ...undecidedOf(lacking), ...expectationsOf(judged)])
  return statusOf(judged, lacking, scenario)
}

/** Of a variant that nobody edited: the scenario's own run beside it. */
function price(
  { origin, variant, protocol, isEdited }: Subject,
  run: FinishedRun,
  choices: Choices,
): VariantCost | undefined {
  const chosen = origin.variants?.find(({ id }) => id === variant)
  if (chosen?.price === undefined || isEdited) return undefined
  const { measures } = runToEnd(origin, protocol, origin.seed, getBudget(choices))
  return getVariantCost(chosen, protocol, measures, run.measures)
}

function played(scenario: Scenario, protocol: Protocol, budget: RunBudget) {
  const run = Run.create(scenario, protocol, undefined, budget)
  run.timeline.advanceTo(run.plan.endsAt)
  return run
}

/** A link from another day may play differently now: whoever opens it is told. */
function warn({ shared, protocol }: Subject, run: FinishedRun): void {
  if (!shared || shared.checksum === run.checksum) return
  const why =
    shared.protocolVersion === protocol.version
      ? 'the scenario has changed since it was made'
      : `it was made with version ${shared.protocolVersion} of ${protocol.id}, and this is version ${protocol.version}`
  complain(`This is not the run that was shared (checksum ${shared.checksum}, now ${run.checksum}): ${why}.`)
}

/** The required checks are the expected ones and those in `checks.also`. In a run without expectations, all checks are required. */
function statusOf(
  judged: readonly ExpectationResult[],
  verdicts: readonly Verdict[],
  { checks }: Scenario,
): ExitStatus {
  const unmet = judged.filter(({ met }) => !met)
  if (unmet.length > 0) return unmet.every(({ isUndecided }) => isUndecided) ? 3 : 1
  const isRequired = (check: string) => judged.length === 0 || checks?.also?.includes(check) === true
  return verdicts.some(({ check, lacksData }) => lacksData && isRequired(check)) ? 3 : 0
}

/** The scenario under its own seed and the ones that follow it. */
function tally(
  scenario: Scenario,
  protocol: Protocol,
  runs: number,
  budget: RunBudget,
): {
  readonly tally: BatchTotals
  readonly judged: readonly ExpectationResult[]
  readonly lacking: readonly Verdict[]
} {
  const results = Array.from({ length: runs }, (_, i) => {
    const run = runToEnd(scenario, protocol, scenario.seed + i, budget)
    const { verdicts, measures } = run
    return { verdicts, measures, outcome: toRunOutcome(run) }
  })
  return {
    tally: computeBatchTotals(
      getOutcomeColumns(protocol, scenario),
      results.map(({ outcome }) => outcome),
    ),
    judged: checkBatchExpectations(scenario.expect, results),
    lacking: results.flatMap(({ verdicts }) => verdicts.filter(({ lacksData }) => lacksData)),
  }
}

const formats = ['edn', 'json', 'shiviz'] as const
type HistoryFormat = (typeof formats)[number]

/** What the clients of a run asked and were answered, or for ShiViz all that its nodes did. */
function exported(run: Run, format: HistoryFormat): string {
  const { plan, timeline } = run
  if (format === 'shiviz') return formatShiVizLog({ plan, trace: timeline.trace })
  const history = getExportedHistory(run, getFaultBands(run, timeline.frontier))
  return format === 'edn' ? writeEdnHistory(history) : writeJsonHistory(history, plan.scenario.id)
}
