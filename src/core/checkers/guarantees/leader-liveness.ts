import { joinWithAnd } from '#lib/format-text.ts'
import { chunkedListSlice } from '#core/engine/primitives/chunked-list.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import { getLeadershipIntervals, startTimesToIntervals, type RoleChangeReducer } from '#core/engine/run/role-history.ts'
import type { Checker } from '../checker.ts'
import { findMajorityGroup, whyNoStableInterval, type LivenessIntervals } from '../applicability/stable-intervals.ts'
import { formatMicrosAsMs } from '../verdict-text.ts'

/** Checkers of leader election other than election safety. They read role changes from the `roles` reducer. */

export const MIN_LEADER_TENURE_US: Micros = 1_000_000

/** Checks that a stable, connected majority eventually has a single leader for `MIN_LEADER_TENURE_US` (Raft, §5.6). */
export const createEventualLeaderChecker = (roles: RoleChangeReducer, stable: LivenessIntervals): Checker => ({
  id: 'somebody-leads',
  title: 'A leader is eventually elected',
  whyVacuous: ({ at }) =>
    whyNoStableInterval(
      stable.intervals.filter((interval) => findMajorityGroup(interval, stable)),
      stable.gracePeriod + MIN_LEADER_TENURE_US,
      at,
    ),
  check({ stateOf, at }) {
    // A program reports its role only after starting, but the initial roles decide whether any node can be a leader.
    const changes = chunkedListSlice(stateOf(roles)).map((change) =>
      change.event < 0 && change.kind === 'other' ? { ...change, kind: 'follower' as const } : change,
    )
    const leaderships = getLeadershipIntervals(changes)
    for (const interval of stable.intervals) {
      const group = findMajorityGroup(interval, stable)
      const end = Math.min(interval.to, at)
      if (!group || end - interval.from < stable.gracePeriod + MIN_LEADER_TENURE_US) continue
      const inGroup = leaderships.map(({ from, leaders }) => ({
        from,
        leaderIds: leaders.filter((id) => group.includes(id)),
      }))
      const within = startTimesToIntervals(inGroup, (a, b) => a.leaderIds.join() === b.leaderIds.join())
        .map(({ from, to, leaderIds }) => ({ leaderIds, length: Math.min(to, end) - Math.max(from, interval.from) }))
        .filter(({ length }) => length > 0)
      if (within.some(({ leaderIds, length }) => leaderIds.length === 1 && length >= MIN_LEADER_TENURE_US)) continue
      const detail = within.some(({ leaderIds }) => leaderIds.length > 0)
        ? `none of them stayed the only leader for ${formatMicrosAsMs(MIN_LEADER_TENURE_US)}`
        : 'none of them was the leader'
      const problem =
        group.length > 1
          ? `were running and connected, but ${detail}`
          : `was running but did not stay leader for ${formatMicrosAsMs(MIN_LEADER_TENURE_US)}`
      const why = `From ${formatMicrosAsMs(interval.from)} to ${formatMicrosAsMs(end)}, ${joinWithAnd(group.toSorted())} ${problem}.`
      const halves = group.map((node) => ({ node, text: 'had no stable leader', isWaiting: true }))
      return { holds: false, at: end, why, evidence: { nodes: group }, halves }
    }
    return {
      holds: true,
      why: `Whenever a majority of the servers was running and connected for ${formatMicrosAsMs(stable.gracePeriod + MIN_LEADER_TENURE_US)} or more, one of them was the only leader for at least ${formatMicrosAsMs(MIN_LEADER_TENURE_US)} of that time.`,
    }
  },
})

/** Checks that an isolated server never becomes leader of a new term, unless it is the only server. */
export const createIsolatedElectionChecker = (
  roles: RoleChangeReducer,
  { intervals, servers }: LivenessIntervals,
): Checker => ({
  id: 'nobody-leads-alone',
  title: 'An isolated server never becomes leader',
  whyVacuous: ({ at }) =>
    servers.length > 1 && intervals.some(({ from, groups }) => from <= at && groups.some(({ length }) => length === 1))
      ? undefined
      : 'No server has been isolated from all the others.',
  check({ stateOf }) {
    const changes = servers.length > 1 ? chunkedListSlice(stateOf(roles)) : []
    const isolatedSince = (node: NodeId, at: Micros): Micros =>
      intervals.findLast(({ from, groups }) => from <= at && !groups.some((group) => group.join() === node))?.to ?? 0
    for (const { node, at, kind, epoch = 0, event } of changes) {
      const since = isolatedSince(node, at)
      // A leader at time 0 was configured, not elected.
      if (kind !== 'leader' || since > at || at === 0) continue
      // Skip changes without a term: a server may not report its term while it boots or follows.
      const before = changes.findLast(
        (change) => change.node === node && change.at <= since && change.event < event && change.epoch !== undefined,
      )
      // A follower cannot have won a term that no other server has been in, even if the term is not new to it.
      const isPrivateTerm =
        before?.kind === 'follower' &&
        before.epoch === epoch &&
        !changes.some((change) => change.node !== node && change.epoch === epoch && change.event < event)
      if ((before?.epoch ?? 0) >= epoch && !isPrivateTerm) continue
      const why = `${node} became leader of term ${epoch}, although it had been isolated since ${formatMicrosAsMs(since)}.`
      const halves = [{ node, text: 'became leader alone', detail: `term ${epoch}` }]
      return { holds: false, at, why, evidence: { nodes: [node], trace: event }, halves }
    }
    return { holds: true, why: 'No isolated server became leader of a new term.' }
  },
})
