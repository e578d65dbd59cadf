import { expect, test } from 'vitest'
import { createPlayer, type Player } from '../../../runtime/player/player.ts'
import { openPreset } from '../../../ui/state/workspace.ts'
import { runDefaultScenario } from '../../../view-model/narration/testing/sample-runs.ts'
import { holdingsAt } from './holdings.ts'
import { ledgerAt } from './settled.ts'

const told = (player: Player) => ledgerAt(player).map(({ request: what, outcome: how }) => `${what} ${how}`)

const watch = (player: Player, ms: number, look: () => void): void => {
  for (let passed = 0; passed < ms; passed += 20) {
    player.tick(20)
    look()
  }
}

test('what stood beside a question does not leave with it, nor when it is answered', () => {
  const player = createPlayer({ run: runDefaultScenario(), at: 3_990_000 })
  player.play()
  watch(player, 400, () => {})
  expect(player.getState().status).toBe('asking')
  expect(told(player)).toEqual(['x = 1 acknowledged', 'x = 2 waiting'])
  player.answer('skip')
  watch(player, 2000, () => expect(told(player)).toHaveLength(2))
})

test('one write more of many that have the same end is counted at once, as on the stage', async () => {
  const { player } = await openPreset('E3')
  player.seek(4_000_000)
  player.play()
  watch(player, 600, () => {
    const { at } = player.getState()
    const done = player.world().operations.filter(({ returnedAt = at }) => at - returnedAt > 20_000)
    expect(told(player).length).toBeGreaterThanOrEqual(done.length)
    expect(holdingsAt(player)?.spans).toHaveLength(1)
  })
})

test('F2: beside the question what becomes of x and y, the panel has them where the stage has them', async () => {
  const { player } = await openPreset('F2')
  player.seek(700_000)
  player.play()
  watch(player, 4000, () => {})
  expect(player.getState().status).toBe('asking')
  const { spans = [], holders = [] } = holdingsAt(player) ?? {}
  const writesOf = (name: string) => {
    const has = holders.find((holder) => holder.name === name)?.has
    return spans.flatMap(({ ops }, place) => (has?.[place] === undefined ? [] : ops)).length
  }
  expect(['S1', 'S2', 'S3'].map(writesOf)).toEqual([5, 3, 3])
  expect(spans.map(({ fate }) => fate)).not.toContain('atRisk')
})
