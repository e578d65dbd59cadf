import { joinWithAnd } from '#engine/lib/format-text.ts'
import type { NodeId, RunStepReducer, ViolationHalf } from '#engine/simulator/protocol.ts'
import type { Checker, CheckerInput } from '../checker.ts'
import type { SplitBrainConflict, NodesAcceptingWrites } from '../reducers/split-brain-writers.ts'
import { formatMicrosAsMs } from '../verdict-text.ts'

export function createSingleWriterChecker(writers: RunStepReducer<NodesAcceptingWrites>): Checker {
  return {
    id: 'one-writer-at-once',
    title: 'Single writer: no split brain',
    check(input) {
      const { firstConflict, again } = input.stateOf(writers)
      if (firstConflict === undefined) {
        return {
          holds: true,
          why: 'At no point could two nodes independently accept writes to the same data.',
        }
      }
      const { nodes, at, trace } = firstConflict
      const { until } = again ?? firstConflict
      const role = input.protocol.leaderTitle ?? 'able to accept writes'
      const conflicts = again ? [firstConflict, again] : [firstConflict]
      const writerIds = again && until === undefined ? again.nodes : nodes
      return {
        holds: false,
        at,
        ...(until !== undefined && { until }),
        ...(again && until === undefined && { again: { at: again.at, nodes: again.nodes } }),
        why: conflicts.map((conflict) => describeConflict(conflict, role)).join(' '),
        evidence: { nodes, trace },
        halves: writerIds.map((node) => toHalf(node, input)),
      }
    },
  }
}

function toHalf(node: NodeId, { protocol, plan }: CheckerInput): ViolationHalf {
  if (protocol.leaderTitle) return { node, text: protocol.leaderTitle, isRole: true }

  const isClient = plan.nodes.some(({ id, client }) => id === node && client)
  return { node, text: isClient ? 'acted as lock holder' : 'could accept writes' }
}

/** Describes two nodes that could both accept writes, whether or not either received one. */
function describeConflict({ nodes, at, until }: SplitBrainConflict, role: string): string {
  const names = joinWithAnd(nodes)
  const since = formatMicrosAsMs(at)
  if (until === undefined) return `${names} have both been ${role} since ${since}.`
  return `${names} were both ${role} from ${since} to ${formatMicrosAsMs(until)}.`
}
