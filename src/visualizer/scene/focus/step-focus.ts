import type { RunPlan } from '#engine/simulator/plan.ts'
import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'
import type { Focus, StepFocus } from './focus.ts'
import { findRivals } from './rivals.ts'
import { getSends, pickLabeledSends, withBundles } from './step-messages.ts'

interface Step {
  readonly at: Micros
  readonly events: readonly number[]
  readonly nodes: readonly NodeId[]
  readonly sends: readonly number[]
  readonly timer?: StepFocus['timer']
}

/** Returns the focus of a step of playback, with the messages whose loss it tells. A step may have none. */
export function buildStepFocus(step: Step, trace: readonly TraceEvent[], { protocol }: RunPlan): Focus | undefined {
  const { nodes, timer } = step
  const lost = step.events.map((id) => trace[id]).filter((event) => event?.kind === 'undelivered')
  const sends = withBundles(getSends([...step.sends, ...lost.map(({ send }) => send)], trace), trace, protocol)
  const dimsRest = nodes.length + sends.length > 0
  if (!dimsRest && !timer) return undefined

  const subjects = timer ? [...nodes, timer.node] : nodes
  const endpoints = sends.flatMap(({ messageId }) => [messageId.from, messageId.to])
  const rivals = findRivals(sends, trace)
  const lastSentAt = Math.max(step.at, ...sends.map(({ at }) => at))
  const started = [...rivals].filter(([id]) => (trace[id]?.at ?? Infinity) <= lastSentAt)
  const rivalNodes = new Map(started.map(([, { node, rank }]) => [node, rank]))
  const messages = new Set(sends.map(({ id }) => id))
  const labeled = pickLabeledSends(sends, { stepAt: step.at, rivals, trace, protocol })
  return {
    nodes: [...new Set([...subjects, ...endpoints])],
    step: { subjects, messages, labeled, rivals, rivalNodes, timer, dimsRest },
  }
}
