import type { DurabilityByWrite } from '../../../core/checkers/write-status.ts'
import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { TraceEvent } from '../../../core/engine/trace.ts'
import type { World } from '../../../core/engine/world.ts'
import type { DisplayVerdict } from '../../../view-model/narration/run-status.ts'
import type { Band } from './bands.ts'

/** A promise is broken: an octagon on the lane that broke it. */
export interface Break {
  readonly at: Micros
  readonly node: NodeId
  /** Of two that contradict each other: the other one, and until when they do. */
  readonly feud?: { readonly with: NodeId; readonly to: Micros }
}

interface Seen {
  readonly broken: readonly DisplayVerdict[]
  readonly trace: readonly TraceEvent[]
  readonly world: World
  readonly fates: DurabilityByWrite
  readonly bands: ReadonlyMap<NodeId, readonly Band[]>
}

/** Each once, however many promises name it. */
export function breaksOf(seen: Seen): readonly Break[] {
  const others = seen.broken.filter(({ check }) => check !== 'acked-writes-survive')
  const all = [...others.flatMap((verdict) => breakOf(verdict, seen)), ...lossesOf(seen)]
  const first = new Map<string, Break>()
  for (const each of all) {
    const key = `${each.node} ${each.at}`
    const known = first.get(key)
    if (!known?.feud) first.set(key, each)
  }
  return [...first.values()].toSorted((a, b) => a.at - b.at)
}

/** What clients were promised breaks on the lane of the client, the rest on that of the server which broke it. */
function breakOf({ since, evidence }: DisplayVerdict, seen: Seen): readonly Break[] {
  const { operations = [], nodes = [], trace } = evidence
  const [op] = operations
  const client = seen.world.operations.find((record) => record.op.id === op)?.client
  if (since === undefined) return []
  if (client !== undefined) return [{ at: since, node: client }]
  const event = seen.trace[trace ?? -1]
  const culprit = event && 'node' in event && nodes.includes(event.node) ? event.node : nodes.at(-1)
  if (culprit === undefined) return []
  const feud = nodes.filter((node) => node !== culprit).flatMap((node) => feudOf(node, culprit, since, seen.bands))[0]
  return [{ at: since, node: culprit, ...(feud && { feud }) }]
}

/** As long as both lead. */
function feudOf(one: NodeId, other: NodeId, since: Micros, bands: Seen['bands']): Break['feud'][] {
  const leads = [one, other].map((node) =>
    bands.get(node)?.find(({ from, to, role }) => role === 'leads' && from <= since && since < to),
  )
  const [mine, theirs] = leads
  return mine && theirs ? [{ with: one, to: Math.min(mine.to, theirs.to) }] : []
}

/** Of each client the first. */
function lossesOf({ world, fates }: Seen): readonly Break[] {
  const first = new Map<NodeId, Micros>()
  for (const { op, client } of world.operations) {
    const lostAt = fates.get(op.id)?.lostAt
    if (lostAt !== undefined) first.set(client, Math.min(lostAt, first.get(client) ?? Infinity))
  }
  return [...first].map(([node, at]) => ({ at, node }))
}
