import { describe, expect, test } from 'vitest'
import type { UntimedIntervention } from '../../runtime/player/player.ts'
import { getCaption } from '../../view-model/narration/caption.ts'
import { getFixedRun } from '../../ui/state/variant-runs.ts'
import { openPreset, type Workspace } from '../../ui/state/workspace.ts'

/** What the page says once somebody has acted: what this run did, and nothing that was written for another one. */

const isTold = ({ player }: Workspace) => player.getState().stop !== undefined
const said = ({ player }: Workspace) => getCaption(player.run(), player.getState().moment).text

async function actedUpon(id: string, atMs: number, act: UntimedIntervention): Promise<Workspace> {
  const work = await openPreset(id)
  work.player.seek(atMs * 1000)
  work.player.intervene(act)
  return work
}

describe('a run that somebody has acted upon asks nothing and grades nobody, and what is said is true of it', () => {
  test('Charged twice, and Ana’s request is lost: the bank has taken the money once', async () => {
    const work = await actedUpon('B2', 100, { do: 'drop', from: 'c1', to: 'n1', nth: 1 })
    work.player.seek(1_900_000)
    expect(isTold(work)).toBe(false)
    expect(said(work)).toBe('Ana is told that “pay 100 from ana” is done.')
  })

  test('Safe mode isn’t, and S1 dies at the question: nobody hears that S1 answers', async () => {
    const work = await openPreset('E3')
    const { player } = work
    player.seek(6_000_000)
    expect([player.getState().status, isTold(work)]).toEqual(['asking', true])
    player.intervene({ do: 'crash', node: 'n1' })
    expect([player.getState().status, isTold(work)]).toEqual(['paused', false])
    expect(said(work)).toBe('S1 crashes: only what is on its disk stays.')
    player.seekToEnd()
    expect([player.getState().status, isTold(work)]).toEqual(['ended', false])
    player.undo()
    expect([player.getState().status, isTold(work)]).toEqual(['asking', true])
  })

  test('Safe mode isn’t with an earlier write dropped, and The spare master without its spare', async () => {
    const dropped = await actedUpon('E3', 4900, { do: 'drop', from: 'c1', to: 'n1', nth: 1 })
    const spareless = await actedUpon('E1', 1000, { do: 'crash', node: 'n2' })
    for (const work of [dropped, spareless]) {
      work.player.seekToEnd()
      expect([work.player.getState().status, isTold(work)]).toEqual(['ended', false])
    }
  })

  test('nor is the scenario’s question said where a setting was changed at the beginning', async () => {
    const { player, ...rest } = await openPreset('E3')
    const fixed = getFixedRun(player.run(), rest)
    if (!fixed) throw new Error('E3 has a fix')
    expect(getCaption(fixed, { at: 0, step: 0 }).text).toBe('OK only once a majority has it')
  })
})
