import { expect, test } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { getUserEdits } from '../../../core/engine/user-edits.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { Run } from '../../../runtime/run.ts'
import { openingRun } from '../testing/opening.ts'
import { didText, didTextAt } from './describe-action.ts'

type Links = readonly (readonly [string, string])[]

/** What is said of links that one stroke has cut. */
function said(links: Links): readonly string[] {
  const player = createPlayer({ run: openingRun(), at: 600_000 })
  player.intervene(...links.map(([from, to]) => ({ do: 'cut', from, to }) as const))
  const { plan } = player.run()
  return getUserEdits(plan).map((act) => didText(act, plan))
}

test('one stroke is one act, told in one sentence', () => {
  expect(said([['n1', 'n2']])).toEqual(['You cut S1 from S2.'])
  expect(
    said([
      ['n1', 'n2'],
      ['n3', 'n1'],
    ]),
  ).toEqual(['You cut S1 from S2 and S3.'])
  expect(
    said([
      ['n1', 'n2'],
      ['n3', 'c2'],
    ]),
  ).toEqual(['You cut two links.'])
})

test('links that are healed one after the other while the run stands are one act, too', () => {
  const player = createPlayer({ run: openingRun(), at: 600_000 })
  player.intervene({ do: 'cut', from: 'n1', to: 'n2' }, { do: 'cut', from: 'n1', to: 'n3' })
  player.seek(700_000)
  player.intervene({ do: 'heal', from: 'n1', to: 'n2' })
  player.intervene({ do: 'heal', from: 'n1', to: 'n3' })
  const { plan } = player.run()
  expect(getUserEdits(plan).map((act) => didText(act, plan))).toEqual([
    'You cut S1 from S2 and S3.',
    'You healed S1’s link to S2 and S3.',
  ])
})

test('it is taken back at once', () => {
  const player = createPlayer({ run: openingRun(), at: 600_000 })
  player.intervene({ do: 'cut', from: 'n1', to: 'n2' }, { do: 'cut', from: 'n1', to: 'n3' })
  expect(player.world().links).toHaveLength(4)
  player.undo()
  expect(player.world().links).toEqual([])
})

test('links that are cut one by one while the run stands are one act, and taken back at once', () => {
  const player = createPlayer({ run: openingRun(), at: 600_000 })
  player.intervene({ do: 'crash', node: 'n3' })
  player.intervene({ do: 'cut', from: 'n1', to: 'n2' })
  player.intervene({ do: 'cut', from: 'n1', to: 'n3' })
  const { plan } = player.run()
  expect(getUserEdits(plan).map((act) => didText(act, plan))).toEqual(['You killed S3.', 'You cut S1 from S2 and S3.'])
  player.undo()
  expect(player.world().links).toEqual([])
  expect(getUserEdits(player.run().plan)).toHaveLength(1)
})

test.each<[string, string, string, readonly Intervention[]]>([
  ['the story', 'D2', 'S1', []],
  ['another act', 'A3', 'Site 1', [{ atMs: 50.5, do: 'skew', node: 'S1', offsetMs: 0 }]],
])('a clock that %s sets again is set until then, and no longer', async (_who, id, name, others) => {
  const scenario = await loadScenario(id)
  const story = Run.create(scenario, await loadProtocol(scenario.protocol))
  const skew = { atMs: 0, do: 'skew', node: 'S1', offsetMs: 9000 } as const
  const run = story.edit([...story.plan.script, skew, ...others])
  run.timeline.advanceTo(run.plan.endsAt)
  const [act] = getUserEdits(run.plan)
  const texts = [50_499, 50_500].map((at) => act && didTextAt(act, run, run.timeline.momentAt(at)))
  expect(texts).toEqual([
    `You set the clock of ${name}, until it is set again at 0.05 s.`,
    `You set the clock of ${name}. That lasted until 0.05 s.`,
  ])
})

test('a changed setting is told by its name and its new value, without what else there is to choose from', async () => {
  const scenario = await loadScenario('K1')
  const player = createPlayer({ run: Run.create(scenario, await loadProtocol('services')), at: 5_000_000 })
  player.intervene({ do: 'set', knob: 'balance', value: 'least' }, { do: 'set', knob: 'ttlMs', value: 500 })
  const { plan } = player.run()
  expect(getUserEdits(plan).map((act) => didText(act, plan))).toEqual([
    'You set “Of several equal servers a request goes to” to least.',
    'You set “Time to live” to 500 ms.',
  ])
})

test('what is over by the moment shown is not said as if it were still so', () => {
  const player = createPlayer({ run: openingRun(), at: 600_000 })
  player.intervene({ do: 'crash', node: 'n3' })
  const story = player.run()
  const run = story.edit([...story.plan.script, { atMs: 900, do: 'restart', node: 'n3' }])
  run.timeline.advanceTo(1_200_000)
  const texts = [899, 900].map((ms) => {
    const [act] = getUserEdits(run.plan)
    return act && didTextAt(act, run, run.timeline.momentAt(ms * 1000))
  })
  expect(texts).toEqual(['You killed S3.', 'You killed S3. That lasted until 0.90 s.'])
})

test('a cut that another one takes over has not healed', () => {
  const story = openingRun()
  const toldOf = (...lines: readonly Intervention[]) => {
    const run = story.edit([...story.plan.script, ...lines])
    run.timeline.advanceTo(run.plan.endsAt)
    return [8549, 8550].map((ms) => {
      const [act] = getUserEdits(run.plan)
      return act && didTextAt(act, run, run.timeline.momentAt(ms * 1000))
    })
  }
  expect(toldOf({ atMs: 2000, do: 'partition', sides: [['n1'], ['n2', 'n3']] })).toEqual([
    'You cut the network.',
    'You cut the network. That lasted until 8.55 s.',
  ])
  const mended = { atMs: 4000, do: 'heal', from: 'n1', to: 'n2' } as const
  expect(toldOf({ atMs: 2000, do: 'cut', from: 'n1', to: 'n2' }, mended)).toEqual([
    'You cut S1 from S2.',
    'You cut S1 from S2. That lasted until 8.55 s.',
  ])
})
