import { untrustedInputLimits } from '../../core/engine/scenario/input-limits.ts'
import { microsToMs } from '../../core/engine/protocol.ts'
import { defaultRunBudget, getStepLimit } from '../../core/engine/run/budget.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { getRequiredCheckId } from '../../core/recording/checkers.ts'
import { maelstromWorkloads, type MaelstromWorkloadName } from '../../core/recording/maelstrom-workloads.ts'
import { groupBy } from '../../lib/lists.ts'
import { truncate } from '../../lib/truncate.ts'
import { runScenarioHeadless } from '../../runtime/verdicts.ts'
import { formatNumber } from '../../view-model/narration/metrics.ts'
import { narrateEvent } from '../../view-model/scene/text/event-sentences.ts'
import { countOutcomes, toVerdictJson } from '../sim/json-report.ts'
import { formatCountWithNoun, formatTableSection, formatVerdictMark } from '../shared/output.ts'
import type { RecordedRealRun } from './recorder.ts'

/** Returns why the page would refuse a recording and what to reduce, or undefined if it is within the limits. */
export function explainOversizedRecording({ plan, trace }: RecordedRealRun, fileBytes: number): string | undefined {
  const stepLimit = getStepLimit({ ...plan, workload: [] }, defaultRunBudget)
  const steps = trace.findLast(({ at }) => at <= plan.endsAt)?.step ?? 0
  const sizes = [
    [steps, stepLimit, 'steps (about two per message)', '--seconds, --rate or --nodes, or send fewer messages'],
    [plan.workload.length, untrustedInputLimits.requests, 'requests', '--seconds or --rate'],
    [fileBytes, untrustedInputLimits.workFileBytes, 'bytes', '--seconds or --rate, or write less'],
  ] as const
  const [size, limit = 0, unit, remedy] = sizes.find(([found, max]) => found > max) ?? []
  if (size === undefined) return undefined
  return `The page cannot open this recording: it has ${formatNumber(size)} ${unit}, and the limit is ${formatNumber(limit)}. Reduce ${remedy}.`
}

function listWarnings({ plan, trace }: RecordedRealRun, sentByType: ReadonlyMap<string, number>): readonly string[] {
  const narrate = (event: TraceEvent) => narrateEvent(event, { plan, trace })
  const invalid = trace.filter((event) => event.kind === 'note' && event.note === 'invalidResponse')
  const scriptedTypes = new Set(plan.script.flatMap((entry) => ('type' in entry ? (entry.type ?? []) : [])))
  return [
    ...[...scriptedTypes]
      .filter((type) => !sentByType.has(type))
      .map((type) => `No message had the type “${type}”, so the script’s faults for that type had no effect.`),
    ...invalid
      .slice(0, 1)
      .map(
        (first) =>
          `${formatCountWithNoun(invalid.length, 'response was', 'responses were')} invalid. The first: ${narrate(first)}`,
      ),
    ...trace.filter((event) => event.kind === 'script' && !event.applied).map(narrate),
  ]
}

/** Warns if most requests timed out although the run had no faults. No check requires a response. */
function listTimeoutWarnings({ plan, trace }: RecordedRealRun, requests: number): readonly string[] {
  const timeouts = trace.filter((event) => event.kind === 'note' && event.note === 'clientTimedOut').length
  if (2 * timeouts <= requests || plan.script.some((entry) => entry.do !== 'op' && entry.do !== 'heal')) return []
  return [
    `${formatNumber(timeouts)} of ${formatCountWithNoun(requests, 'request')} got no response in time, although the run had no faults. Check that the program answers every request, or raise --timeout.`,
  ]
}

/** Checks a recorded run. Other programs read the result as `run --json`, so its keys must not change. */
export function buildRealRunReport(run: RecordedRealRun, workload: MaelstromWorkloadName) {
  const { plan } = run
  const { verdicts, world, checksum } = runScenarioHeadless(run.scenario, plan.protocol, plan.seed, plan.budget)
  const required = verdicts.find(({ check }) => check === getRequiredCheckId(maelstromWorkloads[workload], plan.config))
  const violated = verdicts.find(({ holds, isNotGuaranteed }) => holds === false && !isNotGuaranteed)
  const { holds = null, why = '' } = (required?.holds === false ? required : (violated ?? required)) ?? {}
  const scriptedRequests = plan.script.filter((entry) => entry.do === 'op').length
  const byName = [...groupBy(world.operations, ({ op }) => op.op)]
  const operations = byName.map(([name, records]) => {
    // A missing key and a failed comparison are results, so `ok` includes them.
    const negative =
      workload === 'lin-kv' ? records.filter(({ value }) => value === (name === 'read' ? null : false)) : []
    return [name, { ...countOutcomes(records), ...(negative.length > 0 && { negative: negative.length }) }] as const
  })
  const untested = operations.flatMap(([name, { ok }]) =>
    holds && ok === 0 ? `No ${name} request succeeded, so the verdict does not show that ${name} works.` : [],
  )
  return {
    holds,
    why,
    workload,
    seed: plan.seed,
    endMs: microsToMs(plan.endsAt),
    checksum,
    messages: world.messagesSent,
    operations: Object.fromEntries(operations),
    skipped: plan.workload.length + scriptedRequests - world.operations.length,
    verdicts: verdicts.map(toVerdictJson),
    warnings: [
      ...listWarnings(run, world.sentByType),
      ...listTimeoutWarnings(run, world.operations.length),
      ...untested,
    ],
  }
}

export function formatRealRunReport(
  { plan, trace }: RecordedRealRun,
  report: ReturnType<typeof buildRealRunReport>,
): readonly string[] {
  const { seed, endMs, messages, checksum, skipped, holds, why } = report
  return [
    plan.scenario.title,
    `seed ${seed}, ${formatNumber(endMs)} ms, ${formatCountWithNoun(messages, 'message')}, checksum ${checksum}`,
    ...formatTableSection(
      'Faults',
      trace.flatMap((event) =>
        event.kind === 'script'
          ? [[`${formatNumber(microsToMs(event.at))} ms`, narrateEvent(event, { plan, trace })]]
          : [],
      ),
    ),
    ...formatTableSection(
      'Requests',
      Object.entries(report.operations).map(([name, { ok, negative = 0, failed, unknown, open }]) => [
        name,
        `${ok - negative} ok, ${negative > 0 ? `${negative} ${name === 'cas' ? 'did not match' : 'found no value'}, ` : ''}${failed} failed, ${unknown + open} unknown`,
      ]),
    ),
    ...(skipped > 0 ? [`  ${formatNumber(skipped)} skipped, because a client was still waiting for a response`] : []),
    ...formatTableSection(
      'Verdicts',
      report.verdicts.map((verdict) => [
        verdict.isNotGuaranteed ? '–' : formatVerdictMark(verdict.holds),
        verdict.check,
        verdict.why,
      ]),
    ),
    '',
    `${holds === null ? 'Undecided' : holds ? 'Holds' : 'Violated'}: ${why}`,
  ]
}

const QUOTED_LOG_LINES = 10

/** Formats the error that ended a run, with the end of the node's stderr. */
export function formatRealRunFailure(
  { plan }: RecordedRealRun,
  { node, message }: NonNullable<RecordedRealRun['failure']>,
): readonly string[] {
  const logs = (plan.protocol.tape?.logs ?? []).filter((line) => line.node === node).slice(-QUOTED_LOG_LINES)
  return [
    message,
    ...formatTableSection(
      `The last lines of ${node}’s stderr`,
      logs.map(({ text }) => [truncate(text, 200)]),
    ),
  ]
}
