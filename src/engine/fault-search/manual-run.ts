/**
 * Shrinks across the kinds of fault. A crash may be in a run only because it loses a message or restarts a timer, and a
 * random network may hide a duplicate. With manual delivery, the script decides all of that, so such a fault can be removed.
 */
import { isFault, type Intervention } from '#engine/simulator/faults/interventions.ts'
import { toMessageRef } from '#engine/simulator/network/message-id.ts'
import { sortInterventionsByTime } from '#engine/simulator/plan.ts'
import { microsToMs } from '#engine/simulator/protocol.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'
import { ddmin, type ShrinkPredicate } from './ddmin.ts'
import { getLosslessNetwork, hasRandomLoss } from './scripted-faults.ts'

/** These only decide when a message arrives or a timer fires. So do all faults of the network, except duplication. */
const TIMING_KINDS: ReadonlySet<Intervention['do']> = new Set(['timeout', 'pause', 'resume', 'slow', 'manual'])

const isAboutTiming = (entry: Intervention): boolean =>
  TIMING_KINDS.has(entry.do) ||
  (entry.do !== 'duplicate' && entry.do !== 'op' && entry.do !== 'set' && !('node' in entry))

const listOtherFaults = ({ script }: Scenario) => script.filter((entry) => isFault(entry) && !isAboutTiming(entry))

/** Returns the run with manual delivery if it then needs fewer faults, apart from delays. */
export function shrinkByManualDelivery(
  run: Scenario,
  getTrace: () => readonly TraceEvent[] | undefined,
  reproduces: ShrinkPredicate<Scenario>,
): Scenario | undefined {
  const faults = hasRandomLoss(run) ? Infinity : listOtherFaults(run).length
  const trace = faults > 0 ? getTrace() : undefined
  const manual = trace && toManualRun(run, trace)
  if (!manual || !reproduces(manual)) return undefined

  const fewer = removeFaults(manual, reproduces)
  if (listOtherFaults(fewer).length >= faults) return undefined

  return { ...fewer, script: ddmin(fewer.script, (script) => reproduces({ ...fewer, script })) }
}

/** A restart without its crash is skipped, and is removed later. */
function removeFaults(run: Scenario, reproduces: ShrinkPredicate<Scenario>): Scenario {
  const faults = listOtherFaults(run)
  const withOnly = (kept: readonly Intervention[]): Scenario => ({
    ...run,
    script: run.script.filter((entry) => !faults.includes(entry) || kept.includes(entry)),
  })
  return withOnly(ddmin(faults, (kept) => reproduces(withOnly(kept))))
}

/** Returns a run with the same events at the same times. */
function toManualRun(run: Scenario, trace: readonly TraceEvent[]): Scenario {
  const script = sortInterventionsByTime(run.script)
  return {
    ...run,
    network: { ...getLosslessNetwork(run), manual: true },
    script: sortInterventionsByTime(trace.flatMap((event) => toInterventions(event, script))),
  }
}

function toInterventions(event: TraceEvent, script: readonly Intervention[]): readonly Intervention[] {
  const atMs = microsToMs(event.at)
  if (event.kind === 'timer') return [{ atMs, do: 'timeout', node: event.node, timer: event.name }]

  if (event.kind === 'deliver') {
    const { messageId } = event
    const original = toMessageRef({ ...messageId, copy: 0 })
    const duplicate: Intervention = { atMs: microsToMs(messageId.sentAt), do: 'duplicate', ...original }
    return [...(messageId.copy > 0 ? [duplicate] : []), { atMs, do: 'release', ...toMessageRef(messageId) }]
  }

  const entry = event.kind === 'script' && event.applied ? script[event.line] : undefined
  return entry && entry.do !== 'duplicate' && !isAboutTiming(entry) ? [entry] : []
}
