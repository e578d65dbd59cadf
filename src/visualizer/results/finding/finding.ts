import type { InterventionKind } from '#engine/simulator/faults/interventions.ts'
import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { AppliedAction, Finding, UndeliveredMessage } from '#engine/simulator/protocol/results.ts'
import type { Context } from '../context.ts'
import type { Comparison } from './comparison.ts'

/** Finds one kind of result. */
export type Finder = (context: Context) => readonly Finding[]

/** Returns the messages that do not arrive because of the action. For a repair, they are those of its fault. */
export function getStoppedMessages(messages: readonly UndeliveredMessage[], context: Context) {
  const { baseline, run } = context
  const faults = run.actions.filter(({ entry }) => !baseline.source.plan.script.includes(entry))
  const usual = new Set(
    context
      .getBaselineHistory()
      .undelivered.filter(({ at }) => at >= (faults[0]?.at ?? 0))
      .map(toRoute),
  )

  const isNew = (lost: UndeliveredMessage) => lost.why === 'dropped' || !usual.has(toRoute(lost))
  return messages.filter((lost) => isNew(lost) && faults.some((fault) => canStop(fault, lost)))
}

const toRoute = ({ from, to, why }: UndeliveredMessage): string => `${from} ${to} ${why}`

export function canStop({ entry, at, nodes }: AppliedAction, lost: UndeliveredMessage): boolean {
  if (lost.at < at) return false

  const isOnLink = nodes.includes(lost.from) && nodes.includes(lost.to)
  const isBarrier = entry.do === 'partition' || (entry.do === 'cut' && isOnLink)
  switch (lost.why) {
    case 'dropped':
      return lost.at === at && nodes.includes(lost.from)
    case 'lost':
      return entry.do === 'lossy' && isOnLink
    case 'refused':
      return entry.do === 'crash' && nodes.includes(lost.to)
    case 'blocked':
      return isBarrier
    case 'waiting':
      return isBarrier || (entry.do === 'hold' && isOnLink) || (entry.do === 'pause' && nodes.includes(lost.to))
  }
}

const LIFECYCLE_KINDS: ReadonlySet<InterventionKind> = new Set(['crash', 'pause', 'wipe', 'restart', 'resume'])

/** Returns true if an action stops or starts `node`. */
export const interrupts = ({ entry, nodes }: AppliedAction, node: NodeId): boolean =>
  LIFECYCLE_KINDS.has(entry.do) && nodes.includes(node)

/** Returns when the first undelivered message shows, together with those that were sent at the same time. */
export function getEvidenceTime(messages: readonly UndeliveredMessage[], { run, second }: Comparison): Micros {
  const [first] = messages
  if (!first) return run.from
  return Math.max(...messages.flatMap(({ at }) => (at <= first.at + second ? at : [])))
}
