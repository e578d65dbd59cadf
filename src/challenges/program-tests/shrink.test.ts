import { expect, test } from 'vitest'
import { toProgramFields } from '#engine/simulator/program/user-program.ts'
import { loadProtocolFor } from '#protocols/catalog/protocol-registry.ts'
import { buildChallengeScenario } from './base-scenario.ts'
import { parseCustomChallenge } from './custom-challenge.ts'
import { gradeChallengeScenario } from './grade.ts'
import { shrinkFailingRun } from './shrink.ts'

const readsLocally = `state = { data: {} }
serve('write', (request) => {
  state.data[request.key] = request.value
  send(peers, 'copy', { key: request.key, value: request.value })
  reply(request)
})
on('copy', ({ key, value }) => { state.data[key] = value })
serve('read', (request) => reply(request, state.data[request.key]))`

test('shrinking does not turn a delay into a cut link in a challenge without partitions', async () => {
  const challenge = parseCustomChallenge({ challenge: 1, title: 'T', task: 'T', requests: 'write', faults: ['delay'] })
  const protocol = await loadProtocolFor(toProgramFields(readsLocally))
  const failure = gradeChallengeScenario(challenge, protocol, {
    ...buildChallengeScenario(challenge, readsLocally),
    script: [
      { atMs: 10, do: 'slowLink', from: 'n1', to: 'n2', delayMs: 300 },
      { atMs: 20, do: 'op', client: 'c1', to: 'n1', op: 'write', key: 'tea', value: 1 },
      { atMs: 200, do: 'op', client: 'c1', to: 'n2', op: 'read', key: 'tea' },
    ],
  })
  const { scenario, isMinimal } = shrinkFailingRun(challenge, protocol, failure)
  expect(scenario.script.map((line) => line.do).filter((kind) => kind !== 'op')).toEqual(['slowLink'])
  expect(isMinimal).toBe(true)
})
