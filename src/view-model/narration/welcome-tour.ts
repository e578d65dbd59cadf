import { getUserEditsUpTo, getUserScriptEdits, getFirstEditTime } from '../../core/engine/user-script-edits.ts'
import { msToMicros, type NodeId } from '../../core/engine/protocol.ts'
import type { DrawnPartitionLine } from '../../core/engine/interventions.ts'
import type { RunMoment } from '../../core/engine/timeline.ts'
import { writeDurabilityLabels } from '../../lib/write-status.ts'
import { getNodeName } from '../scene/format-names-and-times.ts'
import { arePartitioned } from '../scene/link-model.ts'
import { toSentence } from '../scene/narrate-events.ts'
import type { UntimedIntervention } from '../../runtime/player/player.ts'
import type { Run } from '../../runtime/run.ts'
import { defineStrings } from '../../lib/i18n.ts'
import { getWritesWithStatus, getLeadershipsUpTo } from './counterfactual/observable-state.ts'
import { spellCount } from './counterfactual/phrases.ts'

const strings = defineStrings('first story', {
  invite: 'Three servers keep one promise.\nDraw a line. Break it.',
  guarantee: 'The promise: once Ana is told OK, her write stays.',
  cut: 'You cut the network.',
  noHeartbeats: 'S2 and S3 hear nothing from S1. Is it dead? They cannot tell.',
  twoPrimaries: 'Now there are two primaries.',
  unreplicated: {
    one: 'Ana has an OK for a write that only S1 has. What becomes of it when the network heals?',
    other: 'Ana has an OK for {number} writes that only S1 has. What becomes of them when the network heals?',
  },
  healed: 'Now the network heals.',
  oneMustStepDown: 'S1 goes on saying OK until it hears of {heir}. Only one of them can stay primary.',
  lost: {
    one: `One write is ${writeDurabilityLabels.lost}.`,
    other: `{number} writes are ${writeDurabilityLabels.lost}.`,
  },
  why: {
    one: 'Ana was told OK for it. But {heir} never got it, and S1 now has to copy {heir}.',
    other: 'Ana was told OK for each. But {heir} never got them, and S1 now has to copy {heir}.',
  },
  replay: 'The same cut, with one change.',
  waits: 'S1 says OK only once two of the three servers have a write. While it is cut off, Ana waits in vain.',
  safe: 'This time the promise holds.',
  cost: 'S1 sets aside what only it had, but it never said OK to that. The price: every OK takes longer, and a primary that is cut off gives none.',
})

/** The partition that the welcome tour asks the user to draw. It separates S1 and Ana from S2 and S3. */
export const welcomeTourPartition = {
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
  ] satisfies DrawnPartitionLine,
} as const satisfies UntimedIntervention

/** Without a partition by this time, the run restarts so that the welcome tour has time to finish. */
export const WELCOME_PARTITION_DEADLINE = msToMicros(15_000)

/** The text of the welcome tour at one moment. */
export interface WelcomeTourMessage {
  /** `bet`: there are two primaries and the user must guess. `replay`, `safe`: the replay with the fix. */
  readonly step: 'invite' | 'cut' | 'bet' | 'healed' | 'lost' | 'again' | 'safe'
  readonly text: string
  readonly detail: string
  /** Number of writes that the message refers to. */
  readonly count: number
}

/**
 * Returns the welcome tour's message for a run of scenario E3, variant `welcome`. Returns `undefined` if the user did
 * anything but partition and heal, or the outcome is unexpected, since the text might then be false.
 */
export function getWelcomeTourMessage(run: Run, moment: RunMoment): WelcomeTourMessage | undefined {
  const { plan, timeline } = run
  const [cut, heal, ...more] = getUserScriptEdits(plan).map(({ intervention }) => intervention)
  const isFixed = plan.scenario.knobs?.['ack'] === 'majority'
  const hasAuthoredSettings = getFirstEditTime(plan) === (cut ? msToMicros(cut.atMs) : Infinity)
  if (!(hasAuthoredSettings || (isFixed && heal)) || more.length > 0 || moment.at >= plan.endsAt) return undefined
  if (!cut) return { step: 'invite', text: strings.invite(), detail: strings.guarantee(), count: 0 }
  if (cut.do !== 'partition' || !isWelcomePartition(cut) || (heal && (heal.do !== 'heal' || heal.from)))
    return undefined
  if (isFixed) return getFixedRunMessage(run, moment)
  if (getUserEditsUpTo(plan, moment.at).length < getUserScriptEdits(plan).length) return undefined

  const lastPartitioned = heal ? timeline.momentAt(msToMicros(heal.atMs)) : moment
  const leaders = getLeadershipsUpTo(run, lastPartitioned).at(-1)?.leaders ?? []
  const otherLeader = leaders.find((id) => id !== 'n1')
  if (!leaders.includes('n1')) return undefined
  const unreplicated = otherLeader === undefined ? 0 : countWritesOnlyOn('n1', run, lastPartitioned)
  if (otherLeader === undefined || unreplicated === 0)
    return heal ? undefined : { step: 'cut', text: strings.cut(), detail: strings.noHeartbeats(), count: 0 }
  if (!heal)
    return {
      step: 'bet',
      text: strings.twoPrimaries(),
      detail: strings.unreplicated(countValues(unreplicated)),
      count: unreplicated,
    }

  const newPrimary = getNodeName(plan, otherLeader)
  const count = getWritesWithStatus('lost', run, moment).length
  if (count === 0)
    return { step: 'healed', text: strings.healed(), detail: strings.oneMustStepDown({ heir: newPrimary }), count }
  return {
    step: 'lost',
    text: toSentence(strings.lost(countValues(count))),
    detail: strings.why({ count, heir: newPrimary }),
    count,
  }
}

function getFixedRunMessage(run: Run, moment: RunMoment): WelcomeTourMessage | undefined {
  if (getWritesWithStatus('lost', run, moment).length > 0) return undefined
  const isOver = [...run.writeStatusesAt(moment).values()].some(({ inactiveOn }) => inactiveOn.includes('n1'))
  return isOver
    ? { step: 'safe', text: strings.safe(), detail: strings.cost(), count: 0 }
    : { step: 'again', text: strings.replay(), detail: strings.waits(), count: 0 }
}

const countValues = (count: number) => ({ count, number: spellCount(count) })

/** Whether a partition has the same sides as `welcomeTourPartition`, in either order. */
const isWelcomePartition = (cut: Parameters<typeof arePartitioned>[2]): boolean =>
  cut.sides.length === 2 &&
  welcomeTourPartition.sides[0].every((a) => welcomeTourPartition.sides[1].every((b) => arePartitioned(a, b, cut)))

function countWritesOnlyOn(node: NodeId, run: Run, moment: RunMoment): number {
  const statuses = run.writeStatusesAt(moment)
  return getWritesWithStatus('atRisk', run, moment).filter(({ op }) => statuses.get(op.id)?.liveOn.join() === node)
    .length
}
