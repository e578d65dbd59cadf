import fc from 'fast-check'
import { expect, test } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { applyScenarioVariant } from '../../core/engine/parse-scenario.ts'
import { loadProtocolById } from '../../content/protocol-registry.ts'
import { Run } from '../../runtime/run.ts'
import { metricAt } from '../../runtime/verdicts.ts'
import { welcomeTourPartition, getWelcomeTourMessage, WELCOME_PARTITION_DEADLINE } from './welcome-tour.ts'

const untouched = Run.create(
  applyScenarioVariant(await loadScenario('E3'), 'welcome'),
  await loadProtocolById('primary-backup'),
)

function messageAt(script: readonly Intervention[], atMs: number, ack = 'async') {
  const { scenario, protocol } = untouched.plan
  const run = Run.create({ ...scenario, script, knobs: { ...scenario.knobs, ack } }, protocol, scenario)
  run.timeline.advanceTo(atMs * 1000)
  const moment = run.timeline.momentAt(atMs * 1000)
  return { ...getWelcomeTourMessage(run, moment), lost: metricAt(run, moment, 'ackedLost') }
}

const cut = { ...welcomeTourPartition, atMs: 3000 }

test('shows the expected text at each step of the tour', () => {
  const heal = { do: 'heal', atMs: 7000 } as const
  const messages = [
    messageAt([], 2000),
    messageAt([cut], 3000),
    messageAt([cut], 7000),
    messageAt([cut, heal], 7000),
    messageAt([cut, heal], 9000),
  ]
  expect(messages.map(({ text, detail }) => `${text} ${detail}`)).toMatchInlineSnapshot(`
    [
      "Three servers keep one promise.
    Draw a line. Break it. The promise: once Ana is told OK, her write stays.",
      "You cut the network. S2 and S3 hear nothing from S1. Is it dead? They cannot tell.",
      "Now there are two primaries. Ana has an OK for three writes that only S1 has. What becomes of them when the network heals?",
      "Now the network heals. S1 goes on saying OK until it hears of S2. Only one of them can stay primary.",
      "Four writes are lost. Ana was told OK for each. But S2 never got them, and S1 now has to copy S2.",
    ]
  `)
})

test('asks for a guess within 5 s of any partition; writes are lost only without the fix', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 0, max: WELCOME_PARTITION_DEADLINE / 1000 }),
      fc.integer({ min: 5000, max: 11_000 }),
      (atMs, waitMs) => {
        const script = [{ ...cut, atMs }, { do: 'heal', atMs: atMs + waitMs } as const]
        const bet = messageAt(script.slice(0, 1), atMs + waitMs)
        const end = messageAt(script, atMs + waitMs + 3000)
        expect([bet.step, end.step]).toEqual(['bet', 'lost'])
        const fixed = [atMs, atMs + waitMs, atMs + waitMs + 3000].map((at) => messageAt(script, at, 'majority'))
        expect(fixed.map(({ step, lost }) => `${step} ${lost}`)).toEqual(['again 0', 'again 0', 'safe 0'])
        expect(end.count).toBe(end.lost)
        expect(end.count).toBeGreaterThanOrEqual(bet.count ?? Infinity)
      },
    ),
    { numRuns: 25 },
  )
})

test.each<[string, readonly Intervention[], number]>([
  ['a different partition', [{ do: 'partition', atMs: 3000, sides: [['n1', 'n2', 'c1'], ['n3']] }], 9000],
  [
    'a partition with Ana on the other side',
    [{ do: 'partition', atMs: 3000, sides: [['n1'], ['n2', 'n3', 'c1']] }],
    9000,
  ],
  ['a crash', [{ do: 'crash', atMs: 3000, node: 'n1' }], 9000],
  ['a crash after the partition', [cut, { do: 'crash', atMs: 4000, node: 'n2' }], 9000],
  ['a partition that heals before the election', [cut, { do: 'heal', atMs: 3500 }], 9000],
  ['a primary that has stepped down', [cut], 28_000],
  ['a time before the partition', [cut], 2000],
])('shows no message for %s', (_, script, atMs) => {
  expect(messageAt(script, atMs).step).toBeUndefined()
})
