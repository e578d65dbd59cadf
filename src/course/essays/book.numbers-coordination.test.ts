import { expect, test } from 'vitest'
import { checkProseNumbers, phraseIf, type PhraseBuilder } from './testing/prose-numbers.ts'

const CLUSTER_SIZE = 7

const getPhrases: PhraseBuilder = async (figure) => {
  const spare = await figure('spare')
  const votes = await figure('votes')
  const ring = await figure('ring')
  const bully = await figure('bully')
  const oneRequest = { script: [{ atMs: 5, do: 'op', node: 'n2', op: 'request' }] }
  const [central, lamport, ricartAgrawala, maekawa] = await Promise.all(
    ['central', 'lamport', 'ricart-agrawala', 'maekawa'].map(async (algorithm) => {
      const change = { ...oneRequest, nodes: CLUSTER_SIZE, knobs: { algorithm } }
      return (await figure('votes', { change, numbers: {}, choices: {} }))().count('messagesSent')
    }),
  )
  const perOtherNode = (messages = 0) => `${messages / (CLUSTER_SIZE - 1)}(n − 1)`
  const [firstWithoutDeadlock] = votes.where('asks', (driver) => driver.count('entries') > 0)
  const n = ring().count('initiators')
  const timeoutMs = (timeout: string) => bully({ timeout }).scenarioNumber('knobs.answerTimeoutMs')
  return [
    `${central} messages per entry`,
    `has not returned after ${spare().scenarioNumber('knobs.tokenTimeoutMs')} ms`,
    `costs ${perOtherNode(lamport)} messages`,
    `needs only ${perOtherNode(ricartAgrawala)}`,
    `costs ${maekawa} messages, where Ricart–Agrawala needs ${ricartAgrawala}`,
    `S1 and S5 ask at ${votes().scenarioNumber('script.0.atMs')} ms`,
    `to ${firstWithoutDeadlock} ms or later`,
    phraseIf(ring().count('electionMessages') === (n * (n + 1)) / 2, 'n(n + 1)/2 messages'),
    phraseIf(ring({ ids: 'ascending' }).count('electionMessages') === 2 * n - 1, 'makes 2n − 1'),
    `from it takes ${bully().scenarioNumber('network.links.0.delayMs.0')} ms`,
    `wait ${timeoutMs('short')} ms`,
    `A timeout of ${timeoutMs('long')} ms`,
  ]
}

test('coordination has correct numbers', async () => {
  expect(await checkProseNumbers('coordination', getPhrases)).toEqual([])
})
