/** The way of one request, as the steps of Why?. */
import { uniqueBy } from '#engine/lib/lists.ts'
import type { Run } from '#engine/run/run.ts'
import type { RunMoment } from '#engine/simulator/timeline.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import { findParent, getEventNodes } from '#visualizer/captions/steps/causes.ts'
import { chooseDecisions } from '#visualizer/captions/steps/requests.ts'
import type { Step } from '#visualizer/results/why/steps.ts'
import type { Mark } from '#visualizer/scene/highlight.ts'
import { narrateEvent } from '#visualizer/scene/text/event-sentences.ts'
import { formatQuotedRequest } from '#visualizer/scene/text/requests.ts'

/** A request that stays open for long is followed through this many events of the run. */
const MAX_EVENTS = 20_000
const MAX_STOPPED_MESSAGES = 2

/** Returns what has happened to a request up to `moment`, and nothing later. */
export function listRequestSteps(record: OperationRecord, run: Run, moment: RunMoment): readonly Step[] {
  const context = { plan: run.plan, trace: run.timeline.trace }
  const { trace } = context
  const call = trace[record.callId]
  if (!call) return []

  const response = trace[record.returnId ?? -1]
  const events = listConsequences(call, record, trace, response?.step ?? moment.step)
  const decisions = chooseDecisions({ events, response: record.outcome === 'unknown' ? undefined : response }, context)
  const stopped = events.filter(({ kind }) => kind === 'undelivered').slice(0, MAX_STOPPED_MESSAGES)
  const arrival = events.find(({ kind }) => kind === 'deliver')

  const told = [call, arrival ?? [], stopped, decisions, response ?? []].flat().toSorted((a, b) => a.id - b.id)
  const steps = told.map((event) => toStep(event, narrateEvent(event, context), getEventNodes(event), [event.id]))
  return [...uniqueBy(steps, ({ text }) => text), ...listLossSteps(record, run, moment)]
}

/** Follows the call's messages, and its client's retries. A server's timers lead to other work. */
function listConsequences(
  call: TraceEvent,
  { client }: OperationRecord,
  trace: readonly TraceEvent[],
  lastStep: number,
) {
  const events = new Set([call])
  for (const event of trace.slice(call.id + 1, call.id + MAX_EVENTS)) {
    if (event.step > lastStep) break

    const parent = findParent(event, trace)
    const isServerTimer = event.kind === 'timer' && event.node !== client
    if (parent && events.has(parent) && !isServerTimer) events.add(event)
  }
  return [...events]
}

function listLossSteps({ op, client }: OperationRecord, run: Run, moment: RunMoment): readonly Step[] {
  const { status, discardedAt = moment.at } = run.writeStatusesAt(moment).get(op.id) ?? {}
  if (status !== 'lost') return []

  const text = `The write ${formatQuotedRequest(op, run.plan)} is lost, although it was acknowledged.`
  return [toStep(discardedAt < moment.at ? run.timeline.momentAt(discardedAt) : moment, text, [client], [])]
}

function toStep({ at, step }: RunMoment, text: string, nodes: readonly string[], events: readonly number[]): Step {
  const marks = nodes.map((node): Mark => ({ is: 'label', look: 'notice', node, text: '', since: at }))
  return { at, step, text, events, marks }
}
