// @module-tag slow
import { expect, test } from 'vitest'
import type { ShownResult } from '../result.ts'
import { checkAnswer, findFalseClaims } from './claim-checks.ts'
import { SandboxUser } from './sandbox-faults.ts'

const user = (await SandboxUser.open('raft')).wait(40)
const follower = user.servers.at(-1) ?? ''
user.act({ do: 'crash', node: follower })
const { answer } = user
const last = answer.results.at(-1) as ShownResult

test('accepts the answer to the crash of a follower', () => {
  expect(last).toMatchObject({ kind: 'tolerated', request: expect.any(String) as string })
  expect(findFalseClaims(user)).toEqual([])
})

test.each<[string, Partial<ShownResult>]>([
  ['A node does not exist', { nodes: ['n99'] }],
  ['The successor is no leader', { kind: 'failover', nodes: [follower] }],
  ['The request’s outcome is ok', { kind: 'blocked' }],
  ['The request has not been sent', { since: 0 }],
  ['A running server has the write', { kind: 'lost-write' }],
  ['one-leader-per-term is not violated', { kind: 'violation', check: 'one-leader-per-term' }],
  ['Nothing is prevented', { kind: 'prevented', until: Infinity }],
  ['The partition has healed', { text: 'A partition separates the servers.' }],
  ['The results are not in order', { at: 0 }],
])('rejects a changed result: %s', (problem, change) => {
  const results = [...answer.results.slice(0, -1), { ...last, ...change }]
  expect(checkAnswer({ ...answer, results }, user.player.run(), user.edit).join('\n')).toContain(problem)
})
