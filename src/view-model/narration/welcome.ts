import { getUserEditsUpTo, getUserEdits, getFirstEditTime } from '../../core/engine/user-edits.ts'
import { msToMicros, type NodeId } from '../../core/engine/protocol.ts'
import type { PartitionPath } from '../../core/engine/interventions.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import { writeStatusLabels } from '../../lib/write-status.ts'
import { nameOf } from '../scene/display-names.ts'
import { areParted } from '../scene/links.ts'
import { sentence } from '../scene/narrate.ts'
import type { UntimedIntervention } from '../../runtime/player/player.ts'
import type { Run } from '../../runtime/run.ts'
import { defineStrings } from '../../lib/i18n.ts'
import { recordsThatAre, reignsUpTo } from './counterfactual/observable-state.ts'
import { countText } from './counterfactual/phrases.ts'

const says = defineStrings('first story', {
  invite: 'Three servers keep one promise.\nDraw a line. Break it.',
  promise: 'The promise: once Ana is told OK, her write stays.',
  cut: 'You cut the network.',
  unheard: 'S2 and S3 hear nothing from S1. Is it dead? They cannot tell.',
  twoLead: 'Now there are two primaries.',
  alone: {
    one: 'Ana has an OK for a write that only S1 has. What becomes of it when the network heals?',
    other: 'Ana has an OK for {number} writes that only S1 has. What becomes of them when the network heals?',
  },
  healed: 'Now the network heals.',
  oneMustGo: 'S1 goes on saying OK until it hears of {heir}. Only one of them can stay primary.',
  lost: {
    one: `One write is ${writeStatusLabels.lost}.`,
    other: `{number} writes are ${writeStatusLabels.lost}.`,
  },
  why: {
    one: 'Ana was told OK for it. But {heir} never got it, and S1 now has to copy {heir}.',
    other: 'Ana was told OK for each. But {heir} never got them, and S1 now has to copy {heir}.',
  },
  again: 'The same cut, with one change.',
  waits: 'S1 says OK only once two of the three servers have a write. While it is cut off, Ana waits in vain.',
  safe: 'This time the promise holds.',
  price:
    'S1 sets aside what only it had, but it never said OK to that. The price: every OK takes longer, and a primary that is cut off gives none.',
})

/** The line that a newcomer is invited to draw: S1 and Ana on one side of it, S2 and S3 on the other. */
export const firstCut = {
  do: 'partition',
  sides: [
    ['n1', 'c1'],
    ['n2', 'n3'],
  ],
  along: [
    [61, 0],
    [59, 25],
    [60, 50],
    [59, 75],
    [56, 100],
  ] satisfies PartitionPath,
} as const satisfies UntimedIntervention

/** A cluster that nobody has touched by then begins anew, so that the story has time to end. */
export const LATEST_CUT = msToMicros(15_000)

/** What a newcomer is told at one moment. */
export interface Greeting {
  /** bet: two lead, and the run waits for a guess. From `again` on the same acts are played with the fix. */
  readonly step: 'invite' | 'cut' | 'bet' | 'healed' | 'lost' | 'again' | 'safe'
  readonly text: string
  readonly detail: string
  /** Of the writes that it is about. */
  readonly count: number
}

/**
 * The story of the first ten seconds, read off the run of E3's variant `welcome`. Undefined as soon as anything else was done than that cut
 * and its healing, or anything else comes of them: these sentences are then not known to be true.
 */
export function greetingAt(run: Run, moment: Moment): Greeting | undefined {
  const { plan, timeline } = run
  const [cut, heal, ...more] = getUserEdits(plan).map(({ intervention: line }) => line)
  const isFixed = plan.scenario.knobs?.['ack'] === 'majority'
  const isSetAsTold = getFirstEditTime(plan) === (cut ? msToMicros(cut.atMs) : Infinity)
  if (!(isSetAsTold || (isFixed && heal)) || more.length > 0 || moment.at >= plan.endsAt) return undefined
  if (!cut) return { step: 'invite', text: says.invite(), detail: says.promise(), count: 0 }
  if (cut.do !== 'partition' || !isFirstCut(cut) || (heal && (heal.do !== 'heal' || heal.from))) return undefined
  if (isFixed) return withTheFix(run, moment)
  if (getUserEditsUpTo(plan, moment.at).length < getUserEdits(plan).length) return undefined

  const lastParted = heal ? timeline.momentAt(msToMicros(heal.atMs)) : moment
  const leaders = reignsUpTo(run, lastParted).at(-1)?.leaders ?? []
  const rival = leaders.find((id) => id !== 'n1')
  if (!leaders.includes('n1')) return undefined
  const alone = rival === undefined ? 0 : onlyOn('n1', run, lastParted)
  if (rival === undefined || alone === 0)
    return heal ? undefined : { step: 'cut', text: says.cut(), detail: says.unheard(), count: 0 }
  if (!heal) return { step: 'bet', text: says.twoLead(), detail: says.alone(counted(alone)), count: alone }

  const heir = nameOf(plan, rival)
  const count = recordsThatAre('lost', run, moment).length
  if (count === 0) return { step: 'healed', text: says.healed(), detail: says.oneMustGo({ heir }), count }
  return { step: 'lost', text: sentence(says.lost(counted(count))), detail: says.why({ count, heir }), count }
}

function withTheFix(run: Run, moment: Moment): Greeting | undefined {
  if (recordsThatAre('lost', run, moment).length > 0) return undefined
  const isOver = [...run.writeStatusesAt(moment).values()].some(({ inactiveOn: aside }) => aside.includes('n1'))
  return isOver
    ? { step: 'safe', text: says.safe(), detail: says.price(), count: 0 }
    : { step: 'again', text: says.again(), detail: says.waits(), count: 0 }
}

const counted = (count: number) => ({ count, number: countText(count) })

/** Whichever side is named first. */
const isFirstCut = (cut: Parameters<typeof areParted>[2]): boolean =>
  cut.sides.length === 2 &&
  firstCut.sides[0].every((here) => firstCut.sides[1].every((there) => areParted(here, there, cut)))

function onlyOn(node: NodeId, run: Run, moment: Moment): number {
  const known = run.writeStatusesAt(moment)
  return recordsThatAre('atRisk', run, moment).filter(({ op }) => known.get(op.id)?.liveOn.join() === node).length
}
