import fc from 'fast-check'
import { expect, test } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { Run } from '../../runtime/run.ts'
import { metricAt } from '../../runtime/verdicts.ts'
import { firstCut, greetingAt, LATEST_CUT } from './welcome.ts'

const untouched = Run.create(applyVariant(await loadScenario('E3'), 'welcome'), await loadProtocol('primary-backup'))

function after(script: readonly Intervention[], atMs: number, ack = 'async') {
  const { scenario, protocol } = untouched.plan
  const run = Run.create({ ...scenario, script, knobs: { ...scenario.knobs, ack } }, protocol, scenario)
  run.timeline.advanceTo(atMs * 1000)
  const moment = run.timeline.momentAt(atMs * 1000)
  return { ...greetingAt(run, moment), lost: metricAt(run, moment, 'ackedLost') }
}

const cut = { ...firstCut, atMs: 3000 }

test('the story, sentence by sentence', () => {
  const heal = { do: 'heal', atMs: 7000 } as const
  const said = [
    after([], 2000),
    after([cut], 3000),
    after([cut], 7000),
    after([cut, heal], 7000),
    after([cut, heal], 9000),
  ]
  expect(said.map(({ text, detail }) => `${text} ${detail}`)).toMatchInlineSnapshot(`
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

test('whenever the line is drawn, a bet is asked within five seconds, and at least the writes that it names are lost; with the fix, none', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 0, max: LATEST_CUT / 1000 }),
      fc.integer({ min: 5000, max: 11_000 }),
      (atMs, waitMs) => {
        const script = [{ ...cut, atMs }, { do: 'heal', atMs: atMs + waitMs } as const]
        const bet = after(script.slice(0, 1), atMs + waitMs)
        const end = after(script, atMs + waitMs + 3000)
        expect([bet.step, end.step]).toEqual(['bet', 'lost'])
        const fixed = [atMs, atMs + waitMs, atMs + waitMs + 3000].map((at) => after(script, at, 'majority'))
        expect(fixed.map(({ step, lost }) => `${step} ${lost}`)).toEqual(['again 0', 'again 0', 'safe 0'])
        expect(end.count).toBe(end.lost)
        expect(end.count).toBeGreaterThanOrEqual(bet.count ?? Infinity)
      },
    ),
    { numRuns: 25 },
  )
})

test.each<[string, readonly Intervention[], number]>([
  ['another line', [{ do: 'partition', atMs: 3000, sides: [['n1', 'n2', 'c1'], ['n3']] }], 9000],
  ['Ana on the other side', [{ do: 'partition', atMs: 3000, sides: [['n1'], ['n2', 'n3', 'c1']] }], 9000],
  ['a kill', [{ do: 'crash', atMs: 3000, node: 'n1' }], 9000],
  ['a kill after the cut', [cut, { do: 'crash', atMs: 4000, node: 'n2' }], 9000],
  ['a cut that heals before anybody is elected', [cut, { do: 'heal', atMs: 3500 }], 9000],
  ['a primary that has given up', [cut], 28_000],
  ['a moment before the cut', [cut], 2000],
])('of %s it says nothing', (_, script, atMs) => {
  expect(after(script, atMs).step).toBeUndefined()
})
