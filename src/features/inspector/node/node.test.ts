import { expect, test } from 'vitest'
import { loadProtocol, protocolIds } from '../../../content/protocol-registry.ts'
import { clusterScenario } from '../../../content/protocols/testing/scenario-builders.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { Run } from '../../../runtime/run.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { runDefaultScenario } from '../../../view-model/narration/testing/sample-runs.ts'
import { summaryOf } from './node.ts'

test('a server is slow while it runs: not while it is paused, nor while it is down', () => {
  const player = createPlayer({ run: runDefaultScenario(), at: 1_000_000 })
  const troubles = () => summaryOf(player, 'n2')?.troubles
  player.intervene({ do: 'slow', node: 'n2', delayMs: 600 })
  expect(troubles()).toEqual(['slow +600 ms'])
  player.intervene({ do: 'pause', node: 'n2' })
  expect(troubles()).toEqual([])
  player.intervene({ do: 'crash', node: 'n2' })
  expect(troubles()).toEqual([])
})

async function playerOf(id: string, change: Partial<Scenario> = {}) {
  const protocol = await loadProtocol(id)
  return createPlayer({ run: Run.create(clusterScenario(protocol, change), protocol), at: 1_000_000 })
}

test.each(protocolIds)('%s: each field is listed once, and a healthy node has nothing unsaved', async (id) => {
  const player = await playerOf(id)
  for (const node of ['n1', 'n2', 'c1']) {
    const rows = summaryOf(player, node)?.rows ?? []
    const names = rows.map(({ name }) => name)
    expect(names).toEqual([...new Set(names)])
    expect(rows.filter(({ differs }) => differs)).toEqual([])
  }
})

test('a persistent field shows its value in memory beside its value on disk', async () => {
  const termWith = async (rulesOff: string[]) =>
    summaryOf(await playerOf('raft', { rulesOff }), 'n1')?.rows.filter(({ name }) => /current term/i.test(name))
  expect(await termWith([])).toMatchObject([{ memory: '1', disk: '1', differs: false }])
  expect(await termWith(['vote-is-durable'])).toMatchObject([{ memory: '1', disk: '0', differs: true }])
})
