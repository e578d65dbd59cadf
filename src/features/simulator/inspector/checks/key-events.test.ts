import { expect, test } from 'vitest'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import { createPlayer } from '#runtime/player/player.ts'
import { Run } from '#runtime/run.ts'
import { selectKeyEvents } from './key-events.ts'

test('lists the faults, leaders and responses up to the playhead, in time order', async () => {
  const scenario = await loadScenario('raft-5')
  const player = createPlayer({ run: Run.create(scenario, await loadProtocolFor(scenario)), at: 400_000 })
  player.intervene({ do: 'crash', node: 'n2' }, { do: 'crash', node: 'n3' })
  const list = () => selectKeyEvents(player.run(), player.getState().moment, 4).map(({ text }) => text)

  player.seekToEnd()
  expect(list()).toEqual([
    expect.stringMatching(/leader of term 1/),
    'Ana gets an OK for x = 1.',
    expect.stringMatching(/^S2 and S3 crash/),
    expect.stringMatching(/leader of term [2-9]/),
  ])

  player.seek(300_000)
  expect(list().join()).not.toMatch(/crash/)
})
