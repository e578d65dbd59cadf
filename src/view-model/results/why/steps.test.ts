import { describe, expect, it } from 'vitest'
import type { Result } from '../result.ts'
import { SandboxUser } from '../testing/sandbox-faults.ts'
import { listSteps } from './steps.ts'

function explain(user: SandboxUser, changes: Partial<Result> = {}) {
  const result = { ...structuredClone(user.answer.results.at(-1) as Result), ...changes }
  const steps = listSteps(result, user.player.run(), user.rules)
  return { result, steps, texts: steps.map(({ text }) => text) }
}

/** The skew of S3's clock has no part in the loss. */
async function loseWrite(): Promise<SandboxUser> {
  const user = await SandboxUser.open('primary-backup')
  user.wait(5).act({ do: 'skew', node: 'n3', offsetMs: 5000 })
  return user.wait(10).cutOff(['n1', 'c1']).wait(20).act({ do: 'heal' })
}

describe('the steps of Why?', () => {
  it('are in order, and end with the result', async () => {
    const { result, steps } = explain(await loseWrite())

    expect(result.kind).toBe('lost-write')
    expect(steps.length).toBeGreaterThanOrEqual(3)
    expect(steps.length).toBeLessThanOrEqual(7)
    expect(steps).toEqual(steps.toSorted((a, b) => a.at - b.at || a.step - b.step))
    expect(steps.at(-1)).toMatchObject({ at: result.since, marks: result.marks })
  })

  it.each([
    ['the blame', {}],
    ['the trace', { faults: [] }],
  ])('have only the faults that %s connects to the result', async (_, changes) => {
    const text = explain(await loseWrite(), changes).texts.join(' ')

    expect(text).toMatch(/A partition .* without waiting for a backup.* becomes the primary .* healed.* rolls back/)
    expect(text).not.toContain('clock')
  })

  it('lead from a crash to the election of a new leader', async () => {
    const user = await SandboxUser.open('raft')

    expect(explain(user.wait(15).act({ do: 'crash', node: 'n2' })).texts).toMatchInlineSnapshot(`
      [
        "S2 crashes.",
        "S3 has had no heartbeat for 79 ms, so it starts an election for term 2.",
        "Each of S4 and S5 votes for S3 in term 2: it has no record of another vote, and S3’s log is at least as up to date as its own.",
        "3 of 5 servers voted for S3, so it becomes the leader of term 2.",
      ]
    `)
  })

  it('are none for a harmless result', async () => {
    const user = await SandboxUser.open('raft')

    expect(explain(user.wait(15).act({ do: 'crash', node: 'n3' })).steps).toEqual([])
  })
})
