import type { Visual, Item } from '../../../core/engine/visuals.ts'
import type { OverlayInput } from '../../../core/engine/world.ts'
import { downtimes } from './invariants.ts'
import { yearOf } from './year.ts'
import type { Budget } from './year.ts'

/** How often times how long, as a sum, as a year of outages, and against what a few nines allow. */
export function overlay({ at, endsAt, servers, nameOf, getReducerState: recall }: OverlayInput): readonly Visual[] {
  const { racks, services, now, bars, count, eachHours, downHours, budgets } = yearOf({
    at,
    endsAt,
    servers,
    downs: recall(downtimes),
  })
  return [
    {
      is: 'figure',
      key: 'down',
      text: span(downHours),
      description: `down, for each service: ${count} ${count === 1 ? 'outage' : 'outages'} of ${span(eachHours)}, in ${services} services`,
    },
    ...racks.map((id): Visual => ({
      is: 'place',
      key: id,
      as: 'track',
      name: nameOf(id),
      items: [
        { text: 'up', span: [0, now], state: 'sure' },
        ...bars
          .filter(({ rack }) => rack === id)
          .map(({ from, to }): Item => ({ text: 'some are down', span: [from, to], state: 'out' })),
      ],
    })),
    ...budgets.map(budget),
  ]
}

/** How much is used up of what so many nines leave. */
function budget({ upPct, hours, used }: Budget): Visual {
  const isSpent = used > 1
  const key = `${upPct} %`
  return {
    is: 'place',
    key,
    as: 'track',
    name: key,
    text: `${isSpent ? '✕' : '✓'} of ${span(hours)}`,
    items: [
      {
        text: isSpent ? 'broken' : 'used up',
        span: [0, Math.min(1, used)],
        state: isSpent ? 'out' : 'sure',
      },
    ],
  }
}

/** `16.8 h`, `1.5 min`, `30 s`: two or three figures are enough. */
function span(hours: number): string {
  if (hours >= 1) return `${figures(hours)} h`
  return hours * 60 >= 1 ? `${figures(hours * 60)} min` : `${figures(hours * 3600)} s`
}

const figures = (value: number): string => String(Number(value.toFixed(value < 100 ? 1 : 0)))
