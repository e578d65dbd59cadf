import { msToMicros, type NodeId } from '#core/engine/protocol.ts'
import type { LeadershipInterval } from '#core/engine/run/role-history.ts'
import { getNodeRoleDisplay } from '#view-model/scene/protocol-view-cache.ts'
import { getLeadershipIntervalsUpTo, type VisibleState } from '../../visible-state.ts'
import type { CounterfactualClaim } from '../claims.ts'
import { createRunComparator, type RunComparator } from './comparator.ts'
import { hasSameJsonText } from '#core/engine/scenario/user-edits.ts'

/** Leadership differences shorter than this, in seconds of playback time, are ignored. */
const TOLERANCE_SECONDS = 0.5

type RunAtMoment = Pick<VisibleState, 'run' | 'moment'>

/** Returns the current leaders. A paused leader still counts until another node takes over. */
function getLeaders({ run, moment }: RunAtMoment): readonly NodeId[] {
  const leaders = getLeadershipIntervalsUpTo(run, moment).at(-1)?.leaders
  if (leaders === undefined || leaders.length > 0) return leaders ?? []
  const paused = run.timeline.worldAt(moment).nodes.filter(({ state, client }) => !client && state.up === 'paused')
  const { protocol } = run.plan
  return paused.flatMap(({ state }) => (getNodeRoleDisplay(protocol, state).kind === 'leader' ? state.id : []))
}

export const getCurrentLeadersClaim = (state: RunAtMoment): CounterfactualClaim => ({
  is: 'leaders',
  nodes: getLeaders(state),
})

/** Checks whether two runs have different leaders, ignoring brief differences. May simulate a little ahead. */
export const findLeaderDiff = createRunComparator((run, without) => {
  const differsAfter = (seconds: number): boolean => {
    const [inRun, inOther] = [run, without].map((state) => {
      const { timeline, plan } = state.run
      const at = state.moment.at + msToMicros(plan.pace * seconds)
      timeline.advanceTo(at)
      return getLeaders({ run: state.run, moment: timeline.momentAt(at) })
    })
    return !hasSameJsonText(inRun, inOther)
  }
  return differsAfter(0) && (differsAfter(TOLERANCE_SECONDS) || differsAfter(-TOLERANCE_SECONDS))
}, getCurrentLeadersClaim)

/** Reports a period with several leaders at once, if the other run never had that many at once. */
export const findExtraConcurrentLeaders = createRunComparator(
  (run, without) => {
    const inRun = findPeakLeadership(run)
    const inOther = findPeakLeadership(without)
    return inRun && countRivalLeaders(inRun) > Math.max(1, countRivalLeaders(inOther)) && inRun
  },
  (state, { from, to }): CounterfactualClaim => {
    const peak = findPeakLeadership(state)
    if (peak && countRivalLeaders(peak) > 1) return toLeaderClaim(peak)
    if (to === Infinity) return getCurrentLeadersClaim(state)
    const leaders = state.leaderships.findLast((period) => period.from <= from)?.leaders ?? []
    return { is: 'leaders', nodes: leaders, during: [from] }
  },
)

/** Returns the largest number of leaders within one group, or within the cluster if it has no groups. */
const countRivalLeaders = (period: LeadershipInterval | undefined): number =>
  Math.max(...(period?.byGroup ?? [period?.leaders ?? []]).map(({ length }) => length))

const findPeakLeadership = ({ leaderships, editAt }: VisibleState): LeadershipInterval | undefined =>
  leaderships
    .filter(({ to }) => to > editAt)
    .reduce<LeadershipInterval | undefined>((a, b) => (countRivalLeaders(a) > countRivalLeaders(b) ? a : b), undefined)

const toLeaderClaim = ({ leaders, from, to }: LeadershipInterval): CounterfactualClaim => ({
  is: 'leaders',
  nodes: leaders,
  ...(to !== Infinity && { during: [from, to] as const }),
})

/** Reports the first node that takes over as leader in the run `state` but never leads in `other`, if any. */
export function findLeaderOnlyInOneRun(state: VisibleState, other: VisibleState): readonly CounterfactualClaim[] {
  const first = state.leaderships.findIndex(({ leaders }) => leaders.length > 0)
  const known = new Set(
    [...other.leaderships, ...state.leaderships.slice(0, first + 1)].flatMap(({ leaders }) => leaders),
  )
  const period = state.leaderships.find(({ leaders }) => leaders.some((id) => !known.has(id)))
  const newLeader = period?.leaders.find((id) => !known.has(id))
  if (newLeader === undefined || !period) return []
  const rivals = period.byGroup?.find((leaders) => leaders.includes(newLeader)) ?? period.leaders
  return [{ is: 'takesOver', node: newLeader, hasRival: rivals.length > 1 }]
}

/** Reports that neither run has an elected leader, and names any competing candidates. */
export const findNoLeaderInEitherRun: RunComparator = (run, without) => {
  const views = run.world.nodes.map(({ state }) => ({
    ...getNodeRoleDisplay(run.run.plan.protocol, state),
    ...state,
  }))
  const candidates = views.filter(({ up, kind }) => up === 'up' && kind === 'candidate').map(({ id }) => id)
  const hasElections =
    views.some(({ epoch }) => epoch !== undefined) && (run.leaderships.length > 1 || candidates.length > 0)
  const hasLeader = run.leaderships.length === 0 || [run, without].some((state) => getLeaders(state).length > 0)
  if (!hasElections || hasLeader) return undefined
  const noLeader: CounterfactualClaim = { is: 'leaders', nodes: [] }
  const reason: readonly CounterfactualClaim[] =
    candidates.length > 1 ? [{ is: 'competingCandidates', nodes: candidates }] : []
  return { effect: 'nothing', now: [noLeader, ...reason], without: [noLeader] }
}
