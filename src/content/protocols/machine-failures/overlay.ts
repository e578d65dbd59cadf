import type { NodeId } from '../../../core/engine/protocol.ts'
import type { ProtocolVisual, CollectionItem } from '../../../core/engine/protocol/visuals.ts'
import type { FigureInput } from '../../../core/engine/world.ts'
import { listDowntimes, serviceDowntimeMetric } from './protocol.ts'
import { getServices, MICROS_PER_MODEL_HOUR, type State } from './rack.ts'

/** The data for the availability overlay, with one bar for each period in which a rack had a service down. */
export interface AvailabilitySummary {
  readonly racks: readonly NodeId[]
  readonly services: number
  /** The elapsed fraction of the run, from 0 to 1. */
  readonly progress: number
  readonly bars: readonly { readonly rack: NodeId; readonly from: number; readonly to: number }[]
  readonly count: number
  readonly meanOutageHours: number
  /** The mean downtime per service. */
  readonly downHours: number
  readonly budgets: readonly DowntimeBudget[]
}

/** The downtime that each service may have during the whole run and still reach `upPct` availability. */
interface DowntimeBudget {
  readonly upPct: number
  readonly hours: number
  /** The fraction of the budget that is spent. 1 or more means that it is exhausted. */
  readonly used: number
}

const AVAILABILITY_TARGETS_PCT = [99, 99.9, 99.99]

export function summarizeAvailability(
  { at, endsAt, servers }: Pick<FigureInput, 'at' | 'endsAt' | 'servers'>,
  downtimes: ReturnType<typeof serviceDowntimeMetric.start>,
): AvailabilitySummary {
  const services = servers.reduce((sum, { context }) => sum + getServices(context as State).length, 0)
  const totalHours = serviceDowntimeMetric.value(downtimes, at) ?? 0
  const downHours = totalHours / Math.max(1, services)
  return {
    racks: servers.map(({ id }) => id),
    services,
    progress: Math.min(1, at / endsAt),
    bars: listDowntimes(downtimes).map(({ rack, from, until }) => ({
      rack,
      from: from / endsAt,
      to: Math.min(1, (until ?? at) / endsAt),
    })),
    count: downtimes.count,
    meanOutageHours: totalHours / Math.max(1, downtimes.count),
    downHours,
    budgets: AVAILABILITY_TARGETS_PCT.map((upPct) => {
      const hours = ((100 - upPct) / 100) * (endsAt / MICROS_PER_MODEL_HOUR)
      return { upPct, hours, used: downHours / hours }
    }),
  }
}

export function overlay(input: FigureInput): readonly ProtocolVisual[] {
  const summary = summarizeAvailability(input, input.getReducerState(serviceDowntimeMetric))
  const { racks, services, progress, bars, count, meanOutageHours, downHours, budgets } = summary
  return [
    {
      is: 'figure',
      key: 'down',
      text: formatHours(downHours),
      description: `downtime per service: ${count} ${count === 1 ? 'outage' : 'outages'} averaging ${formatHours(meanOutageHours)}, ${services} services`,
    },
    ...racks.map((id): ProtocolVisual => ({
      is: 'collection',
      key: id,
      as: 'track',
      name: input.nameOf(id),
      items: [
        { text: 'up', span: [0, progress], state: 'confirmed' },
        ...bars
          .filter(({ rack }) => rack === id)
          .map(({ from, to }): CollectionItem => ({ text: 'outage', span: [from, to], state: 'out' })),
      ],
    })),
    ...budgets.map(budgetVisual),
  ]
}

function budgetVisual({ upPct, hours, used }: DowntimeBudget): ProtocolVisual {
  const isSpent = used > 1
  const key = `${upPct}%`
  return {
    is: 'collection',
    key,
    as: 'track',
    name: key,
    text: `${isSpent ? '✕' : '✓'} max ${formatHours(hours)}`,
    items: [
      {
        text: isSpent ? 'exceeded' : 'used',
        span: [0, Math.min(1, used)],
        state: isSpent ? 'out' : 'confirmed',
      },
    ],
  }
}

/** Formats a duration with two or three significant digits: `16.8 h`, `1.5 min`, `30 s`. */
function formatHours(hours: number): string {
  if (hours >= 1) return `${formatNumber(hours)} h`
  return hours * 60 >= 1 ? `${formatNumber(hours * 60)} min` : `${formatNumber(hours * 3600)} s`
}

const formatNumber = (value: number): string => String(Number(value.toFixed(value < 100 ? 1 : 0)))
