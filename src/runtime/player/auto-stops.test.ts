import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { loadProtocol, loadProtocolFor } from '../../content/protocol-registry.ts'
import { makeLink, openLink } from '../share-link/share.ts'
import { Run } from '../run.ts'
import { createPlayer, type Player } from './player.ts'

async function playerOf(id: string): Promise<Player> {
  const scenario = await loadScenario(id)
  return createPlayer({ run: Run.create(scenario, await loadProtocol(scenario.protocol)), at: 0 })
}

/** Where a clicker stops, in seconds, until it goes no further. */
function clicked(player: Player, by: 1 | -1): readonly number[] {
  const times = [player.getState().at]
  for (player.stepStop(by); player.getState().at !== times.at(-1); player.stepStop(by)) {
    times.push(player.getState().at)
  }
  return times.map((at) => Math.round(at / 10_000) / 100)
}

// S2 takes over, the network is whole again, the run is over.
const withoutS1 = [5.06, 5.57, 8.05, 11]

test('in a run that was acted upon the stop keys go from one telling moment to the next, and back', async () => {
  const player = await playerOf('E3')
  player.seek(5_060_000)
  player.act({ do: 'crash', node: 'n1' })
  expect(clicked(player, 1)).toEqual(withoutS1)
  expect(clicked(player, -1)).toEqual([...withoutS1.toReversed(), 0])
})

test('once the act is undone they go to what is told of the story again', async () => {
  const player = await playerOf('E3')
  player.stepStop(1)
  const { at, stop } = player.getState()
  player.act({ do: 'crash', node: 'n1' })
  player.undo()
  player.stepStop(-1)
  player.stepStop(1)
  expect(player.getState()).toMatchObject({ at, stop: { index: stop?.index } })
})

test('whoever opens the link of such a run is led to the same moments', async () => {
  const origin = await loadScenario('E3')
  const protocol = await loadProtocol(origin.protocol)
  const story = Run.create(origin, protocol)
  const run = story.edit([...story.plan.script, { atMs: 5060, do: 'crash', node: 'n1' }])
  const link = makeLink(
    {
      origin,
      isPreset: true,
      scenario: run.plan.scenario,
      hasStaleText: true,
      protocolVersion: protocol.version,
      checksum: run.timeline.checksum(),
    },
    protocol,
  )
  const { scenario, told } = await openLink(link, { ids: scenarioIds, loadScenario, protocolOf: loadProtocolFor })
  const player = createPlayer({ run: Run.create(scenario, protocol, told), at: 5_060_000 })
  expect(clicked(player, 1)).toEqual(withoutS1)
})

describe('a demo', () => {
  /** Somebody kills S3 and asks a question; after that there is nothing but heartbeats. */
  async function demo(isGiven: boolean): Promise<Player> {
    const scenario = await loadScenario('F2')
    const run = Run.create(scenario, await loadProtocol(scenario.protocol))
      .intervene({ at: 1_000_000, step: 0 }, { atMs: 0, do: 'crash', node: 'n3' })
      .annotate({ stops: [{ when: 1000, say: 'S3 is dead.', ask: 'Who notices?' }] })
    run.timeline.advanceTo(run.plan.endsAt)
    return createPlayer({ run, at: 1_000_000, isGiven })
  }
  /** In seconds, to the end of the run. */
  function watched(player: Player): number {
    player.continueFromStop()
    let ms = 0
    for (; player.getState().status === 'playing'; ms += 20) player.tick(20)
    return ms / 1000
  }

  test('that is given ends soon after the last thing in it, and plays on for whoever wants more', async () => {
    const player = await demo(true)
    expect(watched(player)).toBeLessThan(6)
    expect(player.getState()).toMatchObject({ status: 'ended', at: 3_500_000 })
    player.play()
    for (let ms = 0; ms < 1000; ms += 20) player.tick(20)
    expect(player.getState().status).toBe('playing')
  })

  test('takes its time for whoever prepares it, and once somebody acts in it', async () => {
    expect(watched(await demo(false))).toBeGreaterThan(60)
    const player = await demo(true)
    player.act({ do: 'restart', node: 'n3' })
    expect(watched(player)).toBeGreaterThan(60)
  })
})

test('a question that was passed over when a run was opened later is asked of whoever goes back', async () => {
  const run = (await playerOf('A1')).run()
  const player = createPlayer({ run, at: run.plan.endsAt })
  player.stepStop(-1)
  player.stepStop(-1)
  expect(player.getState().status).toBe('asking')
})
