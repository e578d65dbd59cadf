import { formatList, getNodeName } from '../text/format.ts'
import { formatRequest } from '../text/requests.ts'
import type { SpaceTimeDiagramModel } from './diagram-model.ts'
import type { CausalCone } from './causal-cone.ts'
import { countWithNoun } from '#lib/format-text.ts'

const MAX_NAMED_EVENTS = 3

/** Summarizes the events concurrent with the selected one: `Concurrent with S3’s election and 12 more.` */
export function describeConcurrentEvents(diagram: SpaceTimeDiagramModel, cone: CausalCone): string {
  const isConcurrent = (id: number) => id >= 0 && cone.relationOf(id) === 'concurrent'
  const marks = diagram.marksBetween(0, Infinity).filter(({ event }) => isConcurrent(event.id))
  const named = nameNotableEvents(diagram, isConcurrent)
  const listed = named.slice(0, MAX_NAMED_EVENTS)
  const rest = marks.length - listed.length
  if (marks.length === 0) return 'No concurrent events: every other event happened before or after this one.'
  if (listed.length === 0) return `Concurrent with ${countWithNoun(marks.length, 'other event')}.`
  return `Concurrent with ${formatList(rest > 0 ? [...listed, `${rest} more`] : listed)}.`
}

/** Returns names for the concurrent elections, client requests, candidacies and crashes. */
function nameNotableEvents(
  { roleChanges, trace, plan }: SpaceTimeDiagramModel,
  isConcurrent: (id: number) => boolean,
): readonly string[] {
  const { leaderTitle: title } = plan.protocol
  const elections: string[] = []
  const others: string[] = []
  const kinds = new Map<string, string>()
  for (const { node, up, kind: roleKind, event } of roleChanges) {
    const kind = up === 'down' ? 'down' : roleKind
    const previousKind = kinds.get(node)
    kinds.set(node, kind)
    if (kind === previousKind || !isConcurrent(event)) continue
    const name = getNodeName(plan, node)
    if (kind === 'down') others.push(`${name}’s crash`)
    // A protocol with `leaderTitle: null` has fixed roles.
    if (title === null) continue
    const isElected = title === undefined || previousKind === 'candidate'
    if (kind === 'leader') elections.push(isElected ? `${name}’s election` : `${name} becoming the ${title}`)
    if (kind === 'candidate') others.push(`${name}’s candidacy`)
  }
  const calls = trace.flatMap((event) =>
    event.kind === 'call' && isConcurrent(event.id)
      ? [`${getNodeName(plan, event.node)}’s ${formatRequest(event.op, plan)}`]
      : [],
  )
  return [...new Set([...elections, ...calls, ...others])]
}
