import { expect, test } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import type { StripSpec } from '../../../view-model/essay/figure.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import { Run } from '../../../runtime/run.ts'
import { stripOf, type StripLane } from './strip.ts'
import { lengthText } from './units.ts'

async function groupsOf(id: string, spec: StripSpec) {
  const scenario = await loadScenario(id)
  return stripOf(Run.create(scenario, await loadProtocolFor(scenario)), spec).groups
}

const lengthsMs = (lane: StripLane | undefined) => lane?.bars.map(({ from, to }) => (to - from) / 1000)

test('eleven parts take a second each, the twelfth ten, and Ana waits for that one', async () => {
  const [group] = await groupsOf('K7', { lanes: ['c1', 'w1', 'w2', 'w3', 'w4'] })
  const [ana, ...workers] = group?.lanes ?? []
  expect(workers.flatMap(lengthsMs)).toEqual([...Array.from({ length: 11 }, () => 1000), 10_000])
  expect(ana?.bars).toMatchObject([{ is: 'waits', text: '10 s' }])
})

test('by their clocks two lead at once, and nobody has died; as it was, one came after the other', async () => {
  const groups = await groupsOf('L2', { lanes: ['n1', 'n2'], clocks: true })
  const told = groups.map(({ lanes }) => {
    const [first, second] = lanes.map(({ bars }) => bars.find(({ is }) => is === 'leads'))
    const isOff = lanes.some(({ bars }) => bars.some(({ is }) => is === 'off'))
    return { overlap: (second?.from ?? NaN) < (first?.to ?? NaN), isOff }
  })
  expect(told).toEqual([
    { overlap: true, isOff: false },
    { overlap: false, isOff: true },
  ])
})

test('a lane of somebody who is not there is refused', async () => {
  await expect(groupsOf('K7', { lanes: ['w9'] })).rejects.toThrow(/strip\.lanes\[0\].*w9/)
})

test('a length is said in the largest unit of which it has two', () => {
  const units = [
    { ms: 1, name: 'min' },
    { ms: 2400, name: 'weeks' },
  ]
  expect([22_000, 4_021_000, 7_200_000].map((us) => lengthText(us, { units }))).toEqual([
    '22 min',
    '4,021 min',
    '3 weeks',
  ])
  expect([400_000, 2_050_000].map((us) => lengthText(us, {}))).toEqual(['400 ms', '2.05 s'])
})
