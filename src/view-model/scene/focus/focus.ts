import type { RunPlan } from '#core/engine/plan.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import { getIdLabel } from '#core/engine/protocol/labels.ts'
import type { CaptionFocus } from '#core/engine/scenario/schema.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import { getTimeLeftFraction } from '../nodes/node-model.ts'
import { findRivals, type Rival } from './rivals.ts'
import { getSends, pickLabeledSends, withBundles } from './step-messages.ts'

/** The subject of the caption. The graph and the diagram let it stand out, and dim the rest. */
export interface Focus extends CaptionFocus {
  /** Set for a step of playback. Without it, the focus has all messages between its `nodes`. */
  readonly step?: StepFocus
}

/** Messages are given by the trace id of their `send` event. */
export interface StepFocus {
  /** The nodes that the sentence is about. The focus's `nodes` also has the endpoints of the messages. */
  readonly subjects: readonly NodeId[]
  readonly messages: ReadonlySet<number>
  /** The messages that carry the label of their kind. */
  readonly labeled: ReadonlySet<number>
  /** Also has the rivals' messages that are not the step's. */
  readonly rivals: ReadonlyMap<number, Rival>
  /** The rank of each rival that has started its exchange. */
  readonly rivalNodes: ReadonlyMap<NodeId, number>
  /** The timer that playback is waiting for. */
  readonly timer: { readonly node: NodeId; readonly name: string } | undefined
  /** False if the step has neither nodes nor messages, and only waits for a timer. */
  readonly dimsRest: boolean
}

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

/** Returns true if the focus dims at least one of these nodes. */
export const isOutsideFocus = (focus: Focus | undefined, ...ids: readonly NodeId[]): boolean =>
  focus !== undefined && focus.step?.dimsRest !== false && !ids.every((id) => focus.nodes?.includes(id))

/** Returns true if a step dims this message. */
export const isOutsideStep = (focus: Focus | undefined, sendId: number): boolean =>
  focus?.step?.dimsRest === true && !focus.step.messages.has(sendId)

export interface AwaitedTimerModel {
  readonly node: NodeId
  readonly text: string
  /** From 1 to 0. */
  readonly fractionLeft: number
}

/** Returns the timer that playback is waiting for, if it is running at the time `at`. */
export function getAwaitedTimer(
  focus: Focus | undefined,
  world: WorldSnapshot,
  at: Micros,
  { protocol }: RunPlan,
): AwaitedTimerModel | undefined {
  const awaited = focus?.step?.timer
  const owner = awaited && world.nodes.find(({ state }) => state.id === awaited.node)
  const timer = owner?.timers.find(({ name }) => name === awaited?.name)
  if (!owner || !timer || owner.state.up !== 'up') return undefined

  const text = `${getIdLabel(protocol, 'timers', timer.name)} timer`
  return { node: owner.state.id, text, fractionLeft: getTimeLeftFraction(timer, at) }
}
