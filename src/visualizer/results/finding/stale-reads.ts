import type { Verdict } from '#engine/checkers/verdict.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import { msToMicros } from '#engine/simulator/protocol.ts'
import type { Finding, StaleRead } from '#engine/simulator/protocol/results.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import { describeClientRequest, describeClientWrite } from '#visualizer/captions/phrases.ts'
import { formatOpValue, isReadOnlyOp } from '#visualizer/scene/text/requests.ts'
import type { Comparison } from './comparison.ts'
import type { Finder } from './finding.ts'
import { findCounterpart, getRequests } from './requests.ts'
import { getVerdict, toStaleRead } from './safety.ts'

/** The check of linearizability reports only its first violation. The clients' history shows the later stale reads. */

const CHECK = 'linearizable'

/** Finds the first read after the check's own violation that is stale only because of the action. */
export const findLaterStaleRead: Finder = (comparison) => {
  const { holds, at = Infinity } = getVerdict(comparison.run, CHECK, comparison.run.to) ?? {}
  if (holds !== false) return []

  for (const request of getRequests(comparison).filter(({ returnedAt = 0 }) => returnedAt > at)) {
    const staleRead = toStaleRead(request, comparison.run)
    if (staleRead && isCurrentWithoutAction(request, comparison)) return [toFinding(staleRead)]
  }
  return []
}

const isCurrentWithoutAction = (read: OperationRecord, { baseline, previous }: Comparison): boolean =>
  [baseline, previous].every((side) => findCounterpart(read, side)?.outcome === 'ok' && !toStaleRead(read, side))

function toFinding(staleRead: StaleRead): Finding {
  const { client, returnedAt: at = Infinity, returnId } = staleRead.read
  return {
    kind: 'violation',
    at,
    what: { is: 'violation', check: CHECK, checkedAt: at, staleRead },
    subject: { type: 'guarantee', id: CHECK },
    nodes: [client],
    request: staleRead.read,
    events: [staleRead.missed.returnId ?? [], returnId ?? []].flat(),
    undelivered: [],
    check: CHECK,
  }
}

/** Returns the verdict that the check would give if a stale read were its `first` violation. */
export function toStaleReadVerdict(staleRead: StaleRead, first: Verdict, plan: RunPlan): Verdict {
  const { read, missed } = staleRead
  const { returnedAt: at = Infinity, returnId } = read
  const finding = describeStaleRead(staleRead, plan)
  const evidence = { operations: [read.op.id, missed.op.id], ...(returnId !== undefined && { trace: returnId }) }

  // The caveats of the first violation depend on its settings.
  const hasSameSettings = !plan.script.some(
    (entry) => entry.do === 'set' && msToMicros(entry.atMs) > (first.at ?? 0) && msToMicros(entry.atMs) <= at,
  )
  return { ...first, at, evidence, why: finding, whyParts: { ...(hasSameSettings && first.whyParts), finding } }
}

function describeStaleRead(staleRead: StaleRead, plan: RunPlan): string {
  const { client, op, value } = staleRead.read
  const request = describeClientRequest(client, op, plan)
  return `${request} is a stale read: it returns ${formatOpValue(value)}, although ${describeMissedRequest(staleRead, plan)}.`
}

export const describeMissedRequest = ({ missed }: StaleRead, plan: RunPlan): string =>
  isReadOnlyOp(missed.op, plan.protocol)
    ? `${missed.client} had already read ${formatOpValue(missed.value)}`
    : `${describeClientWrite(missed, plan)} had already been acknowledged`
