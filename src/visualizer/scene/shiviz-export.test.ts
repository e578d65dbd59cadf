import { expect, test } from 'vitest'
import { createRunPlan } from '#engine/simulator/plan.ts'
import { Timeline } from '#engine/simulator/timeline.ts'
import { protocol } from '#protocols/primary-backup/protocol.ts'
import { scenario } from '#protocols/primary-backup/teaching/scenarios/write-concern.ts'
import { formatShiVizLog } from './shiviz-export.ts'

const crash = { do: 'crash', node: 'n3' } as const
const script = [20, 30].map((atMs) => ({ ...crash, atMs }))
const plan = createRunPlan({ ...scenario, script: [...script, ...scenario.script] }, protocol)
const timeline = new Timeline(plan, [])
timeline.advanceTo(1_200_000)
const { trace } = timeline
const [pattern = '', , ...lines] = formatShiVizLog({ plan, trace }).split('\n')
const events = [...lines.join('\n').matchAll(new RegExp(pattern, 'g'))].map(({ groups = {} }) => ({
  host: groups['host'] ?? '',
  clock: JSON.parse(groups['clock'] ?? '') as Readonly<Record<string, number>>,
  event: groups['event'],
}))

test('writes a header regex that parses every event', () => {
  expect(events).toHaveLength(lines.length / 2)
  expect(events[0]).toEqual({ host: 'S1', clock: { S1: 1 }, event: '0 ms: S1 starts.' })
})

test("merges the sender's vector clock as of the send when a message is delivered", () => {
  const clocksOf = (event: string) => events.filter((entry) => entry.event === event).map(({ clock }) => clock)
  expect(clocksOf('2 ms: S1 sends “ok” to Ana.')).toEqual([{ S1: 6, Ana: 4 }])
  expect(clocksOf('4 ms: Ana receives “ok” from S1.')).toEqual([{ Ana: 5, S1: 6 }])
})

test('logs an applied intervention on its node, and omits one that did not apply', () => {
  const crashes = events.filter(({ event = '' }) => event.includes('crash') && !event.endsWith('is lost.'))
  expect(crashes.map(({ host, event }) => [host, event])).toEqual([
    ['S3', '20 ms: S3 crashes. Only the data on its disk survives.'],
  ])
})
