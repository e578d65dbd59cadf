import type { DurabilityByWrite } from '../../../core/checkers/write-status.ts'
import type { Micros } from '../../../core/engine/protocol.ts'
import { getLeadershipIntervals, getRoleChanges, type LeadershipInterval } from '../../../core/engine/role-history.ts'
import type { ImpactMetric } from '../../../core/engine/impact-metric.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { OperationRecord, World } from '../../../core/engine/world.ts'
import type { Run } from '../../../runtime/run.ts'
import { metricAt } from '../../../runtime/verdicts.ts'
import { getWriteStatus, type WriteStatus } from '../../../lib/write-status.ts'

/** What people can see of a run at a moment, as far as they would mind if it were otherwise. */
export interface ObservableState {
  readonly run: Run
  readonly moment: Moment
  /** When the act was done: what had been so before is no news. */
  readonly since: Micros
  readonly world: World
  readonly stake: number | null
  readonly fates: DurabilityByWrite
  /** Acknowledged, and nobody can bring it back. */
  readonly lost: readonly OperationRecord[]
  /** Acknowledged, and out of reach. */
  readonly away: readonly OperationRecord[]
  readonly reigns: readonly LeadershipInterval[]
}

export const accountOf = (run: Run, moment: Moment, since: Micros = 0): ObservableState => ({
  run,
  moment,
  since,
  world: run.timeline.worldAt(moment),
  stake: stakeAt(run, moment),
  fates: run.writeStatusesAt(moment),
  lost: recordsThatAre('lost', run, moment),
  away: recordsThatAre('outOfReach', run, moment),
  reigns: reignsUpTo(run, moment),
})

/** What the story is about, counted; null where there is nothing yet to count. */
export function stakeAt(run: Run, moment: Moment): number | null {
  const { stakes } = run.plan.scenario
  const value = stakes ? metricAt(run, moment, stakes.measure, stakes) : null
  if (value === null) return null
  const world = run.timeline.worldAt(moment)
  if (isDiminished(run, world) || isAugmented(run, world)) return null
  // Some may come to have more than there was: nothing is missing then.
  return Math.round(stakes?.of === undefined ? value : Math.max(0, stakes.of - value))
}

/** So much of what is counted is harm. */
export function harmIn(count: number, { atMost, atLeast }: ImpactMetric): number {
  if (atLeast !== undefined) return Math.max(0, atLeast - count)
  return Math.max(0, count - (atMost ?? 0))
}

/** Of a server that was removed nobody can tell how much of what is counted it had. */
const isDiminished = ({ plan }: Run, { nodes }: World): boolean =>
  plan.nodes.some(({ id, client }) => !client && !nodes.some(({ state: now }) => now.id === id))

/** A server that was added may bring more of what should be there, and hide what is missing. */
const isAugmented = ({ plan }: Run, { nodes }: World): boolean =>
  plan.scenario.stakes?.of !== undefined &&
  nodes.some(({ state: now, client }) => !client && !plan.nodes.some(({ id }) => id === now.id))

/** The writes that were answered OK, and of which this has become: every part of the page that counts them asks here. */
export function recordsThatAre(fate: WriteStatus, run: Run, moment: Moment): readonly OperationRecord[] {
  const fates = run.writeStatusesAt(moment)
  return run.timeline.worldAt(moment).operations.filter(({ op }) => getWriteStatus(fates.get(op.id)) === fate)
}

/** Who led when, up to a moment; empty where nobody can take over from anybody. */
export const reignsUpTo = ({ timeline, plan }: Run, moment: Moment): readonly LeadershipInterval[] =>
  plan.protocol.leaderTitle === null ? [] : getLeadershipIntervals(getRoleChanges(timeline, moment))
