import type { Verdict } from '#core/checkers/verdict.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import { DURABILITY_CHECK } from '#lib/durability-status.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { isForComparison } from '#view-model/narration/verdict-summary.ts'
import { getLeadershipIntervalsUpTo, getWritesWithDurability } from '#view-model/narration/visible-state.ts'
import { getResultKind, SPLIT_BRAIN_CHECKS } from '#view-model/narration/what-can-go-wrong.ts'
import { hasOtherOwnFault, type Comparison } from './comparison.ts'
import type { Finder, Finding } from './finding.ts'
import { findFirstTime, type Observation } from './observed-run.ts'

/** The results that only a checker may report. Those that the baseline has too are marked, and not left out. */

export const getVerdict = ({ source, momentAt }: Observation, check: string, at: Micros): Verdict | undefined =>
  verdictsAt(source, momentAt(at)).find((verdict) => verdict.check === check)

export const getLostWrites = ({ source, momentAt }: Observation, at: Micros) =>
  getWritesWithDurability('lost', source, momentAt(at))

export const getUnavailableWrites = ({ source, momentAt }: Observation, at: Micros) =>
  getWritesWithDurability('outOfReach', source, momentAt(at))

const getIds = (writes: readonly OperationRecord[]): ReadonlySet<string> => new Set(writes.map(({ op }) => op.id))

const getClients = (writes: readonly OperationRecord[]): readonly NodeId[] => [
  ...new Set(writes.map(({ client }) => client)),
]

export const findLostWrites: Finder = ({ run, baseline, since, from }) => {
  const all = getLostWrites(run, run.to)
  if (all.length === 0) return []

  const usual = getIds(getLostWrites(baseline, baseline.to))
  const earlier = getIds(getLostWrites(run, since - 1))
  const isAnyway = all.every(({ op }) => usual.has(op.id) || earlier.has(op.id))
  const known = isAnyway ? getIds(getLostWrites(run, from - 1)) : earlier
  const getNew = (at: Micros) => getLostWrites(run, at).filter(({ op }) => !known.has(op.id))
  const total = getNew(run.to).length
  if (total === 0) return []

  // The first loss shows at once, and the sentence is updated when the last one does.
  return [...new Set([1, total])].flatMap((count): Finding | [] => {
    const at = findFirstTime(run, (time) => getNew(time).length >= count)
    const writes = getNew(at)
    const request = writes.find(({ op }) => !usual.has(op.id)) ?? writes[0]
    if (!request) return []

    const fact = { is: 'lostWrites', writes, isFirstLoss: known.size === 0 } as const
    const verdict = getVerdict(run, DURABILITY_CHECK, at)
    const nodes = getClients(writes)
    // What the action destroys at once is its own doing, even if it would be lost later.
    const isUsual = at > from && writes.every(({ op }) => usual.has(op.id))
    return { kind: 'lost-write', at, nodes, request, fact, check: DURABILITY_CHECK, verdict, isAnyway: isUsual }
  })
}

/** Finds acknowledged writes that no running server has at the end, but that a restart could bring back. */
export const findUnavailableWrites: Finder = ({ run, baseline }) => {
  const all = getUnavailableWrites(run, run.to)
  if (all.length === 0) return []

  // The newest write of an endless workload may be in flight to a server that is running.
  const statuses = run.source.writeStatusesAt(run.momentAt(run.to))
  const crashed = run.serversAt(run.to).flatMap(({ id, up }) => (up === 'down' ? id : []))
  const getHolders = ({ op }: OperationRecord) => crashed.filter((id) => statuses.get(op.id)?.inactiveOn.includes(id))
  const writes = all.filter((write) => getHolders(write).length > 0)
  const [request] = writes
  if (!request) return []

  const leader = getOnlyLeader(run, run.to)
  const at = findFirstTime(run, (time) => {
    const unavailable = getIds(getUnavailableWrites(run, time))
    const isLeading = leader === undefined || getOnlyLeader(run, time) === leader
    return isLeading && writes.every(({ op }) => unavailable.has(op.id))
  })

  const usual = getIds(getUnavailableWrites(baseline, baseline.to))
  const isAnyway = writes.every(({ op }) => usual.has(op.id))
  const holders = [...new Set(writes.flatMap(getHolders))]
  const fact = { is: 'unavailableWrites', writes, holders, leader } as const
  return [{ kind: 'unavailable-write', at, nodes: leader === undefined ? holders : [leader], request, fact, isAnyway }]
}

function getOnlyLeader({ source, momentAt }: Observation, at: Micros): NodeId | undefined {
  const { leaders = [], byGroup } = getLeadershipIntervalsUpTo(source, momentAt(at)).at(-1) ?? {}
  return leaders.length === 1 && !byGroup ? leaders[0] : undefined
}

const getStart = ({ again, at = Infinity }: Verdict): Micros => again?.at ?? at

/** Returns the nodes of the latest violation. */
export const getViolators = (verdict: Verdict | undefined): readonly NodeId[] =>
  verdict?.again?.nodes ?? verdict?.evidence.nodes ?? []

/** Returns true for a violation that begins after the action, or that lasts beyond it. */
export function isViolatedAfter(verdict: Verdict | undefined, { from, isRepair }: Comparison): boolean {
  if (verdict?.holds !== false) return false

  const { check, until } = verdict
  const isOngoing = SPLIT_BRAIN_CHECKS.includes(check) && until === undefined
  return getStart(verdict) >= from || isOngoing || (!isRepair && (until ?? 0) > from)
}

export const findViolations: Finder = (comparison) => {
  const { run, baseline, from, plan, second } = comparison

  return verdictsAt(run.source, run.momentAt(run.to)).flatMap((last): readonly Finding[] => {
    const { check, until } = last
    if (check === DURABILITY_CHECK || !isViolatedAfter(last, comparison)) return []

    // If the action makes a check fail sooner, that is its own doing.
    const usualUntil = Math.max(getStart(last), from) + second
    const usual = getVerdict(baseline, check, baseline.to)
    const isAnyway = usual !== undefined && isViolatedAfter(usual, comparison) && getStart(usual) <= usualUntil
    const isOver = getStart(last) < from && until !== undefined
    // What the algorithm never guaranteed is news only if one of the user's faults may have caused it.
    const isUsual = isForComparison(last, plan) && !hasOtherOwnFault(comparison)
    if (isAnyway && (isOver || isUsual)) return []

    const at = findFirstTime(run, (time) => isViolatedAfter(getVerdict(run, check, time), comparison))
    const verdict = getVerdict(run, check, at) ?? last
    const shared = { at, check, verdict, isAnyway }
    if (SPLIT_BRAIN_CHECKS.includes(check))
      return findRivals({ ...shared, at: getOnset(shared, comparison) }, until, run)

    // The end of a violation that was under way is no new violation.
    const before = getStart(verdict) < from ? getVerdict(run, check, from - 1) : undefined
    if (before?.holds === false && before.until === undefined) return []

    const kind = getResultKind(verdict, plan.protocol) === 'blocked' ? 'blocked' : 'violation'
    return [{ ...shared, kind, nodes: getViolators(verdict), fact: { is: 'violation' } }]
  })
}

/** A split brain can begin between two steps, when an exception of its invariant becomes overdue. */
function getOnset({ at, verdict }: { readonly at: Micros; readonly verdict: Verdict }, comparison: Comparison): Micros {
  const start = Math.max(comparison.from, getStart(verdict))
  return start < at && isViolatedAfter(getVerdict(comparison.run, verdict.check, start), comparison) ? start : at
}

/** Returns the start of a split brain, and its end if it has one. */
function findRivals(
  shared: Pick<Finding, 'at' | 'isAnyway'> & { readonly verdict: Verdict },
  until: Micros | undefined,
  run: Observation,
): readonly Finding[] {
  const { at, verdict } = shared
  const nodes = getViolators(verdict)
  const undelivered = run.undelivered.filter(({ from }) => nodes.includes(from))
  const start: Finding = { ...shared, kind: 'split-brain', nodes, undelivered, fact: { is: 'rivals' } }
  if (until === undefined) return [start]
  if (until <= at) return [{ ...start, duration: 0 }]

  const end = findFirstTime(run, (time) => time > at && (getVerdict(run, verdict.check, time)?.until ?? 0) > at)
  return [start, { ...start, at: end, duration: end - Math.min(getStart(verdict), at) }]
}
