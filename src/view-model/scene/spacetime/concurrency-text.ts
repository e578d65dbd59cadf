import { listOf, nameOf } from '../display-names.ts'
import { requestText } from '../requests.ts'
import type { DiagramModel } from './diagram-model.ts'
import type { Cone } from './causal-cone.ts'
import { strings } from './strings.ts'

const MOST_NAMED = 3

/** `Concurrent with S3’s election, Ben’s x = 7 and 12 more.` */
export function concurrencyText(chronicle: DiagramModel, cone: Cone): string {
  const isConcurrent = (id: number) => id >= 0 && cone.relationOf(id) === 'concurrent'
  const marks = chronicle.marksBetween(0, Infinity).filter(({ event }) => isConcurrent(event.id))
  const named = notable(chronicle, isConcurrent)
  const told = named.slice(0, MOST_NAMED)
  const rest = marks.length - told.length
  if (marks.length === 0) return strings.nothing()
  if (told.length === 0) return strings.others({ count: marks.length })
  return strings.named({ names: listOf(rest > 0 ? [...told, strings.more({ count: rest })] : told) })
}

/** What people have a name for: who was elected, who crashed, what was asked. */
function notable({ changes, trace, plan }: DiagramModel, isConcurrent: (id: number) => boolean): readonly string[] {
  const elections: string[] = []
  const others: string[] = []
  const kinds = new Map<string, string>()
  for (const { node, up, kind: is, event } of changes) {
    const kind = up === 'down' ? 'down' : is
    const isNew = kinds.get(node) !== kind
    kinds.set(node, kind)
    if (!isNew || !isConcurrent(event)) continue
    const values = { node: nameOf(plan, node) }
    if (kind === 'leader') elections.push(strings.election(values))
    if (kind === 'candidate') others.push(strings.candidacy(values))
    if (kind === 'down') others.push(strings.crash(values))
  }
  const calls = trace.flatMap((event) =>
    event.kind === 'call' && isConcurrent(event.id)
      ? [strings.call({ client: nameOf(plan, event.node), request: requestText(event.op, plan) })]
      : [],
  )
  return [...new Set([...elections, ...calls, ...others])]
}
