import { findReplicaGaps, type Gap } from '#core/checkers/guarantees/convergence.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import { getLeadershipIntervalsUpTo } from '#view-model/narration/visible-state.ts'
import type { Comparison } from './comparison.ts'
import { getEvidenceTime, type Finder, type Finding } from './finding.ts'
import { findFirstTime, type Observation } from './observed-run.ts'

/** The results about leaders, and about what the replicas store. */

export const findFailover: Finder = ({ run, baseline, from }) => {
  const getIntervals = (side: Observation) => getLeadershipIntervalsUpTo(side.source, side.momentAt(side.to))
  const intervals = getIntervals(run)
  const formerLeaders = intervals.findLast((interval) => interval.from < from && interval.leaders.length > 0)?.leaders
  if (!formerLeaders) return []

  const expected = getIntervals(baseline).flatMap((interval) => (interval.from >= from ? interval.leaders : []))
  const isNew = (id: string) => !formerLeaders.includes(id) && !expected.includes(id)
  const undelivered = run.undelivered.filter((message) => formerLeaders.includes(message.from))

  // The protocol may reject the first successor, such as a server that restarts in an old term.
  const later = intervals.filter((interval) => interval.from >= from)
  const successors = [...new Set(later.flatMap(({ leaders }) => leaders.filter(isNew)))].slice(0, 2)
  return successors.map((node) => {
    const at = later.find(({ leaders }) => leaders.includes(node))?.from ?? from
    return { kind: 'failover', at, nodes: [node], undelivered, fact: { is: 'takeover' } }
  })
}

export const getGaps = ({ source, serversAt }: Observation, at: Micros): readonly Gap[] =>
  findReplicaGaps(serversAt(at), source.plan.protocol)

const storesWrite = ({ source, serversAt }: Observation, id: NodeId, op: string | undefined, at: Micros): boolean =>
  serversAt(at).some((state) => state.id === id && source.plan.protocol.replica(state).some((entry) => entry.op === op))

const toKey = ({ copy }: Gap): string => JSON.stringify(copy.op ?? copy)

/** Returns two gaps of which each is stored by a server that lacks the other, so that neither server is just behind. */
function findMutualGaps(gaps: readonly Gap[]): readonly [Gap, Gap] | undefined {
  const opposes = (a: Gap, b: Gap) => a.holders.some((id) => b.lacking.includes(id))
  for (const gap of gaps) {
    const other = gaps.find((candidate) => opposes(gap, candidate) && opposes(candidate, gap))
    if (other) return [gap, other]
  }
  return undefined
}

export const findDivergence: Finder = (comparison) => {
  const { run, baseline, from, dueAt } = comparison
  // A replica that still has a value which the others have overwritten is only behind.
  const isOverwritten = ({ copy, lacking }: Gap) => lacking.some((id) => storesWrite(run, id, copy.op, from - 1))
  // Under an endless workload, the newest writes are always still spreading.
  const getLasting = (side: Observation) => {
    const recent = side.worldAt(side.to).operations.flatMap(({ op, calledAt }) => (calledAt > dueAt ? op.id : []))
    return getGaps(side, side.to).filter(({ copy }) => !recent.includes(copy.op ?? ''))
  }
  const pair = findMutualGaps(getLasting(run).filter((gap) => !isOverwritten(gap)))
  if (!pair || findMutualGaps(getLasting(baseline))) return []

  const evidenceAt = getEvidenceTime(run.undelivered, comparison)
  const isShown = (time: Micros) => {
    const gaps = getGaps(run, time)
    return pair.every((gap) =>
      gaps.some((other) => toKey(gap) === toKey(other) && other.holders.join() === gap.holders.join()),
    )
  }
  const at = findFirstTime(run, (time) => time >= evidenceAt && isShown(time))

  const [first, second] = pair
  const left = first.holders.filter((id) => second.lacking.includes(id))
  const right = second.holders.filter((id) => first.lacking.includes(id))
  const undelivered = run.undelivered.filter((message) => left.includes(message.from) && right.includes(message.to))
  const fact = { is: 'divergence', sides: [left, right] } as const
  return [{ kind: 'diverged', at, nodes: [...left, ...right], undelivered, fact }]
}

/** Returns when the running replicas agree on the writes on which they differed at a repair. */
export function findConvergence({ run, from }: Comparison): Omit<Finding, 'kind'> | undefined {
  const gaps = getGaps(run, from)
  const keys = new Set(gaps.map(toKey))
  const areClosed = (at: Micros) => getGaps(run, at).every((gap) => !keys.has(toKey(gap)))
  if (gaps.length === 0 || !areClosed(run.to)) return undefined

  const at = findFirstTime(run, (time) => areClosed(time) && !findMutualGaps(getGaps(run, time)))
  const behind = [...new Set(gaps.flatMap(({ lacking }) => lacking))]
  const hasCaughtUp = (id: NodeId) =>
    gaps.every(({ copy, lacking }) => !lacking.includes(id) || storesWrite(run, id, copy.op, at))
  const isCatchUp = !findMutualGaps(gaps) && behind.every(hasCaughtUp)
  return { at, nodes: isCatchUp ? behind : [], fact: { is: 'convergence' } }
}
