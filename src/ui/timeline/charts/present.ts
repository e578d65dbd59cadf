import type { Micros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { getLeaderlessTime, type LeadershipInterval } from '../../../core/engine/role-history.ts'
import { getAvailabilityUpTo, getCurrentColumn } from '../../../view-model/scene/charts/chart-columns.ts'
import { countCallsUpTo, getCallLatency, type TimeBins } from '../../../view-model/scene/charts/time-bins.ts'
import { formatDuration } from '../../../view-model/scene/format-duration.ts'
import { strings } from './strings.ts'

const charts = ['answered', 'latency', 'available', 'leaderless', 'messages'] as const
export type ChartId = (typeof charts)[number]

/** From top to bottom: without leaders nothing is leaderless, without clients nobody is answered. */
export const chartsOf = ({ nodes }: Plan, hasLeaders: boolean): readonly ChartId[] =>
  nodes.some(({ client }) => client)
    ? charts.filter((id) => hasLeaders || id !== 'leaderless')
    : charts.filter((id) => id === 'messages' || (hasLeaders && id === 'leaderless'))

/** What is said of a chart at the playhead. */
export interface Reading {
  readonly value: string
  /** It counts from the beginning of the run. */
  readonly isSum?: boolean
  /** What did not arrive. */
  readonly gone?: string
}

export function readingsAt(
  tally: TimeBins,
  reigns: readonly LeadershipInterval[],
  now: Micros,
  knownAt: Micros,
): Readonly<Record<ChartId, Reading>> {
  const column = getCurrentColumn(tally, now, knownAt)
  const answer = tally.succeeded[countCallsUpTo(tally.succeeded, now) - 1]
  const available = getAvailabilityUpTo(tally, now)
  return {
    answered: { value: rateText(column?.ok ?? 0) },
    latency: { value: answer ? formatDuration(getCallLatency(answer)) : strings.none() },
    available: available === null ? { value: strings.none() } : { value: percentText(available), isSum: true },
    leaderless: { value: formatDuration(getLeaderlessTime(reigns, now)), isSum: true },
    messages: {
      value: rateText(column?.delivered ?? 0),
      ...(column && column.undelivered > 0 && { gone: strings.gone({ number: countText(column.undelivered) }) }),
    },
  }
}

/** `0.4`, `40`, `12k`. */
export function countText(value: number): string {
  if (value >= 10_000) return strings.thousands({ number: Math.round(value / 1000) })
  return String(value < 10 ? Number(value.toFixed(1)) : Math.round(value))
}

const rateText = (perSecond: number): string => strings.perSecond({ number: countText(perSecond) })

export const percentText = (share: number): string => strings.percent({ number: Math.round(share * 100) })
