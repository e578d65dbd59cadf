import { chunkedSlice } from '../engine/chunked-list.ts'
import type { Micros, NodeId } from '../engine/protocol.ts'
import { getLeadershipIntervals, toIntervals, type RoleReducer } from '../engine/role-history.ts'
import type { Checker } from './checker.ts'
import { majorityIn, unlessCalm, type StableIntervals } from './stable-intervals.ts'
import { atMs, listed } from './strings.ts'

/** Promises of an election beyond its safety. `roles`: `getRoleReducer` the protocol, which knows of every term. */

/** A leader that is gone sooner than this has hardly led. */
export const STEADY: Micros = 1_000_000

/** Where most servers are left alone, one of them comes to lead, alone and for a while (Raft, §5.6). */
export const somebodyLeads = (roles: RoleReducer, calm: StableIntervals): Checker => ({
  id: 'somebody-leads',
  title: 'In the end somebody leads',
  whyUntested: ({ at }) =>
    unlessCalm(
      calm.stretches.filter((stretch) => majorityIn(stretch, calm)),
      calm.patience + STEADY,
      at,
    ),
  judge({ recall, at }) {
    // A program shows its role only once it has started, and `getLeadershipIntervals` tells by the beginning whether anybody can lead.
    const changes = chunkedSlice(recall(roles)).map((change) =>
      change.event < 0 && change.kind === 'other' ? { ...change, kind: 'follower' as const } : change,
    )
    const reigns = getLeadershipIntervals(changes)
    for (const stretch of calm.stretches) {
      const group = majorityIn(stretch, calm)
      const end = Math.min(stretch.to, at)
      if (!group || end - stretch.from < calm.patience + STEADY) continue
      const turns = reigns.map(({ from, leaders: who }) => ({ from, who: who.filter((id) => group.includes(id)) }))
      const within = toIntervals(turns, (a, b) => a.who.join() === b.who.join())
        .map(({ from, to, who }) => ({ who, length: Math.min(to, end) - Math.max(from, stretch.from) }))
        .filter(({ length }) => length > 0)
      if (within.some(({ who, length }) => who.length === 1 && length >= STEADY)) continue
      const how = within.some(({ who }) => who.length > 0)
        ? `none of them led alone for ${atMs(STEADY)} on end`
        : 'none of them led'
      const what =
        group.length > 1 ? `ran and reached each other, and ${how}` : `ran, and did not lead for ${atMs(STEADY)} on end`
      const why = `From ${atMs(stretch.from)} to ${atMs(end)} ${listed(group.toSorted())} ${what}.`
      return { holds: false, at: end, why, evidence: { nodes: group } }
    }
    return { holds: true, why: 'Wherever most servers were left alone for long enough, one of them led.' }
  },
})

/** A server that has heard nobody since before a term began cannot have been chosen for it, unless it is the only one. */
export const nobodyLeadsAlone = (roles: RoleReducer, { stretches, servers }: StableIntervals): Checker => ({
  id: 'nobody-leads-alone',
  title: 'Nobody makes itself leader',
  whyUntested: ({ at }) =>
    servers.length > 1 && stretches.some(({ from, groups }) => from <= at && groups.some(({ length }) => length === 1))
      ? undefined
      : 'No server has been cut off from all others.',
  judge({ recall }) {
    const changes = servers.length > 1 ? chunkedSlice(recall(roles)) : []
    const aloneSince = (node: NodeId, at: Micros): Micros =>
      stretches.findLast(({ from, groups }) => from <= at && !groups.some((group) => group.join() === node))?.to ?? 0
    for (const { node, at, kind, epoch = 0, event } of changes) {
      const since = aloneSince(node, at)
      // Whoever leads from the first moment was set up to.
      if (kind !== 'leader' || since > at || at === 0) continue
      // A server may show no term while it boots or follows, and know one all the same.
      const before = changes.findLast(
        (each) => each.node === node && each.at <= since && each.event < event && each.epoch !== undefined,
      )
      // A follower cannot have won a term that no other server has been in, even if the term is not new to it.
      const isPrivateTerm =
        before?.kind === 'follower' &&
        before.epoch === epoch &&
        !changes.some((each) => each.node !== node && each.epoch === epoch && each.event < event)
      if ((before?.epoch ?? 0) >= epoch && !isPrivateTerm) continue
      const why = `${node} made itself leader of term ${epoch}, though it had reached no other server since ${atMs(since)}.`
      return { holds: false, at, why, evidence: { nodes: [node], trace: event } }
    }
    return { holds: true, why: 'No server that was alone began to lead a new term.' }
  },
})
