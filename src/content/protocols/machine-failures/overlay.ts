import type { ProtocolVisual, CollectionVisualItem } from '../../../core/engine/protocol-visuals.ts'
import type { ProtocolOverlayInput } from '../../../core/engine/world-snapshot-types.ts'
import { serviceDowntimeMetric } from './invariants.ts'
import { summarizeRackAvailability, type AllowedDowntimeBudget } from './availability-summary.ts'

export function overlay(input: ProtocolOverlayInput): readonly ProtocolVisual[] {
  const summary = summarizeRackAvailability(input, input.getReducerState(serviceDowntimeMetric))
  const { racks, services, progress, bars, count, meanOutageHours, downHours, budgets } = summary
  return [
    {
      is: 'figure',
      key: 'down',
      text: formatHours(downHours),
      description: `downtime per service: ${count} ${count === 1 ? 'outage' : 'outages'} averaging ${formatHours(meanOutageHours)}, ${services} services`,
    },
    ...racks.map((id): ProtocolVisual => ({
      is: 'place',
      key: id,
      as: 'track',
      name: input.nameOf(id),
      items: [
        { text: 'up', span: [0, progress], state: 'sure' },
        ...bars
          .filter(({ rack }) => rack === id)
          .map(({ from, to }): CollectionVisualItem => ({ text: 'outage', span: [from, to], state: 'out' })),
      ],
    })),
    ...budgets.map(budgetVisual),
  ]
}

function budgetVisual({ upPct, hours, used }: AllowedDowntimeBudget): ProtocolVisual {
  const isSpent = used > 1
  const key = `${upPct}%`
  return {
    is: 'place',
    key,
    as: 'track',
    name: key,
    text: `${isSpent ? '✕' : '✓'} max ${formatHours(hours)}`,
    items: [
      {
        text: isSpent ? 'exceeded' : 'used',
        span: [0, Math.min(1, used)],
        state: isSpent ? 'out' : 'sure',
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
