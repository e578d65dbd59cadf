import { describe, expect, test } from 'vitest'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { Run } from '../../../runtime/run.ts'
import { scenario } from '../../scenarios/a6-availability-mttf-and-mttr.ts'
import { storm } from '../testing/random-faults.ts'
import { protocol } from './protocol.ts'
import { downtimes } from './invariants.ts'
import { breakdowns } from './testing/racks.ts'
import { isUp, servicesOf, type Rack } from './definitions.ts'
import { yearOf } from './year.ts'
import type { Year } from './year.ts'

/** The year of A6, or of another run, up to a day of it. */
function yearTo(day: number, told: Scenario = scenario): Year {
  const { timeline, plan } = Run.create(told, protocol)
  const at = Math.min(day * 1_000_000, plan.endsAt)
  timeline.advanceTo(at)
  const moment = timeline.momentAt(at)
  const kept = protocol.metrics.find(({ id }) => id === downtimes.id) ?? downtimes
  const servers = timeline.worldAt(moment).nodes.flatMap(({ state: now, client }) => (client ? [] : [now]))
  return yearOf({ at, endsAt: plan.endsAt, servers, downs: timeline.reducerStateAt(kept, moment) })
}

const kept = ({ budgets }: Year) => budgets.filter(({ used }) => used <= 1).map(({ upPct }) => upPct)

describe('A year of a hundred servers', () => {
  test('how often times how long is how long each is down', () => {
    const { count, services, eachHours, downHours } = yearTo(366)
    expect([count, services, eachHours, downHours].map((value) => Number(value.toFixed(2)))).toEqual([
      5, 100, 336, 16.8,
    ])
  })

  test('an outage grows as long as the rebuild lasts, and then stands still', () => {
    const lengths = [58, 60, 66, 74, 80].map((day) =>
      yearTo(day).bars.map(({ from, to }) => Math.round((to - from) * 365.25)),
    )
    expect(lengths).toEqual([[], [1], [7], [14], [14]])
  })

  test.each([
    [undefined, [99]],
    ['a-day', [99, 99.9]],
    ['half-an-hour', [99, 99.9, 99.99]],
    ['fixed', [99, 99.9, 99.99]],
    ['same-rack', [99, 99.9]],
  ])('variant %s keeps the promises %j', (variant, promises) => {
    expect(kept(yearTo(366, variant === undefined ? scenario : applyVariant(scenario, variant)))).toEqual(promises)
  })

  test('a bar stands where some service of the rack is down, and nowhere else, whatever faults there are', () => {
    for (let seed = 0; seed < 20; seed++) {
      const told = storm(protocol, seed, breakdowns)
      const { timeline, plan } = Run.create(told, protocol)
      timeline.advanceTo(plan.endsAt)
      const { bars } = yearTo(Infinity, told)
      expect(bars.length).toBeGreaterThan(0)
      for (let part = 1; part < 50; part++) {
        // Between two events, so that none of them is just happening.
        const at = (plan.endsAt * part) / 50 + 0.5
        const { nodes } = timeline.worldAt(timeline.momentAt(at))
        const down = nodes.flatMap(({ state: now, client }) =>
          !client && (now.up !== 'up' || !servicesOf(now.context as Rack).every(isUp)) ? [now.id] : [],
        )
        const barred = bars.filter(({ from, to }) => from * plan.endsAt < at && at < to * plan.endsAt)
        expect(barred.map(({ rack }) => rack).toSorted(), `seed ${seed}, ${at}`).toEqual(down.toSorted())
      }
    }
  })
})
