import { msToMicros, type NodeId } from '../../../core/engine/protocol.ts'
import type { LeadershipInterval } from '../../../core/engine/role-history.ts'
import { faceOf } from '../../scene/node-face.ts'
import { reignsUpTo, type ObservableState } from './observable-state.ts'
import type { Claim } from './claims.ts'
import { isSame, topic, type Topic } from './topics.ts'

/** Seconds of watching: what takes no longer nobody would see. */
const A_MOMENT = 0.5

type At = Pick<ObservableState, 'run' | 'moment'>

/** Whoever stands still has not stepped down, as long as nobody has taken over. */
function leadersIn({ run, moment }: At): readonly NodeId[] {
  const who = reignsUpTo(run, moment).at(-1)?.leaders
  if (who === undefined || who.length > 0) return who ?? []
  return run.timeline
    .worldAt(moment)
    .nodes.flatMap(({ state: now, client }) =>
      !client && now.up === 'paused' && faceOf(run.plan.protocol, now).kind === 'leader' ? [now.id] : [],
    )
}

export const leadIn = (account: At): Claim => ({ is: 'leads', who: leadersIn(account) })

/** Somebody else leads, and not only because one run reaches the same a moment before the other; also beyond the end. */
export const leadOf = topic((run, without) => {
  const isApart = (seconds: number): boolean => {
    const [here, there] = [run, without].map((each) => {
      const { timeline, plan } = each.run
      const at = each.moment.at + msToMicros(plan.pace * seconds)
      timeline.advanceTo(at)
      return leadersIn({ run: each.run, moment: timeline.momentAt(at) })
    })
    return !isSame(here, there)
  }
  return isApart(0) && (isApart(A_MOMENT) || isApart(-A_MOMENT))
}, leadIn)

/** More lead at once than would have: of those stretches, the latest in which most did. */
export const rivalsOf = topic(
  (run, without) => {
    const [here, there] = [most(run), most(without)]
    return here && here.leaders.length > Math.max(1, there?.leaders.length ?? 0) && here
  },
  (account, { from, to }): Claim => {
    const own = most(account)
    if (own && own.leaders.length > 1) return ledIn(own)
    if (to === Infinity) return leadIn(account)
    const who = account.reigns.findLast((reign) => reign.from <= from)?.leaders ?? []
    return ledIn({ leaders: who, from, to })
  },
)

const most = ({ reigns, since }: ObservableState): LeadershipInterval | undefined =>
  reigns
    .filter(({ to }) => to > since)
    .reduce<LeadershipInterval | undefined>((a, b) => (a && a.leaders.length > b.leaders.length ? a : b), undefined)

const ledIn = ({ leaders: who, from, to }: LeadershipInterval): Claim => ({
  is: 'leads',
  who,
  ...(to !== Infinity && { during: [from, to] as const }),
})

/** Who takes over here, and never leads there. Whoever is the first to lead takes nothing over. */
export function takeoverIn(here: ObservableState, there: ObservableState): readonly Claim[] {
  const first = here.reigns.findIndex(({ leaders: who }) => who.length > 0)
  const known = new Set([...there.reigns, ...here.reigns.slice(0, first + 1)].flatMap(({ leaders: who }) => who))
  const reign = here.reigns.find(({ leaders: who }) => who.some((id) => !known.has(id)))
  const one = reign?.leaders.find((id) => !known.has(id))
  return one === undefined || !reign ? [] : [{ is: 'takesOver', who: one, beside: reign.leaders.length > 1 }]
}

/** Nobody leads here nor there, where servers elect each other; and who would lead, if the others let them. */
export const nobodyOf: Topic = (run, without) => {
  const faces = run.world.nodes.map(({ state: now }) => ({ ...faceOf(run.run.plan.protocol, now), ...now }))
  const rivals = faces.filter(({ up, kind }) => up === 'up' && kind === 'candidate').map(({ id }) => id)
  const isElected = faces.some(({ epoch }) => epoch !== undefined) && (run.reigns.length > 1 || rivals.length > 0)
  const isLed = run.reigns.length === 0 || [run, without].some((account) => leadersIn(account).length > 0)
  if (!isElected || isLed) return undefined
  const nobody: Claim = { is: 'leads', who: [] }
  const why: readonly Claim[] = rivals.length > 1 ? [{ is: 'rivals', who: rivals }] : []
  return { speaks: 'nothing', now: [nobody, ...why], without: [nobody] }
}
