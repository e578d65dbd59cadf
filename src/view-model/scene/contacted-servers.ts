import type { NodeId } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'

/** What a client sent at one instant. */
interface Asked {
  readonly id: number
  readonly at: number
  readonly to: NodeId[]
}

interface Heard {
  seen: number
  readonly byClient: Map<NodeId, Asked[]>
}

const heardIn = memoizeWeak((_trace: readonly TraceEvent[]): Heard => ({ seen: 0, byClient: new Map() }))

/** The servers that a client has turned to last, after `count` events; before its first request those that it will ask. */
export function spokenTo(client: NodeId, trace: readonly TraceEvent[], count: number, plan: Plan): readonly NodeId[] {
  const heard = heardIn(trace)
  for (; heard.seen < count; heard.seen++) {
    const event = trace[heard.seen]
    if (event?.kind !== 'send') continue
    const asked = heard.byClient.get(event.birth.from) ?? []
    if (asked.length === 0) heard.byClient.set(event.birth.from, asked)
    const last = asked.at(-1)
    if (last?.at === event.at) last.to.push(event.birth.to)
    else asked.push({ id: event.id, at: event.at, to: [event.birth.to] })
  }
  const last = heard.byClient.get(client)?.findLast(({ id }) => id < count)
  return last?.to ?? firstOf(client, plan)
}

/** Clients ask the first server, where nothing else is said. */
function firstOf(client: NodeId, { workload, nodes }: Plan): readonly NodeId[] {
  const to = workload.find((op) => op.client === client)?.to ?? nodes.find((node) => !node.client)?.id
  return to === undefined ? [] : [to]
}
