import { expect, test } from 'vitest'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import { cluster } from '../testing/cluster.ts'
import { lasting, ofHours, ofSeconds } from './calendar.ts'
import { protocol } from './protocol.ts'
import { racks } from './testing/racks.ts'

test.each([
  [ofHours(336), '14d'],
  [ofHours(24), '24h'],
  [ofHours(0.5), '30m'],
  [ofSeconds(30), '30s'],
])('%d µs are %s', (time, text) => {
  expect(lasting(time)).toBe(text)
})

test('a rack shows what is down, and for how long it was', () => {
  const run = runTestScenario(
    cluster(protocol, racks, { nodes: 1, knobs: { machines: 1, ttrHours: 336, services: 100 } }),
    protocol,
  )
  const [broken, back] = run.events('note').map(({ at }) => at / 1000)
  const shownAt = (ms = NaN) => {
    const { label, badge } = run.view('n1', ms)
    return { label, badge, outages: run.items('n1', 'outages', ms) }
  }
  expect(shownAt(1)).toEqual({ label: '100 of 100 up', badge: undefined, outages: [] })
  expect(shownAt(broken)).toEqual({
    label: '99 of 100 up',
    badge: '1 broken',
    outages: ['down, open'],
  })
  expect(shownAt(back)).toMatchObject({ label: '100 of 100 up', outages: ['14d'] })
})
