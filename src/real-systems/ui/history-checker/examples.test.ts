import { expect, test } from 'vitest'
import { HistoryFileChecker } from '#real-systems/worker/history.ts'
import { exampleHistories } from './examples.ts'

function check(text: string) {
  const session = new HistoryFileChecker()
  expect(session.read([{ name: 'example', text }])).toHaveLength(1)
  const { result } = session.check(0, {})
  const failing = session.calls(0).find(({ id }) => 'culprit' in result && id === result.culprit)
  return { ...result, failing }
}

test('reads that overlap a write may return the old value and then the new one', () => {
  expect(check(exampleHistories.linearizable.text).holds).toBe(true)
})

test.each([
  ['staleRead', 'fails at the stale read', { failing: { process: 'Ben', kind: 'read' } }],
  ['writeSkew', 'shows write skew and no other anomaly', { anomalies: [{ type: 'G2-item', called: 'write skew' }] }],
] as const)('%s %s', (name, _, expected) => {
  expect(check(exampleHistories[name].text)).toMatchObject({ holds: false, ...expected })
})

test('the Jepsen history is linearizable only because the write timed out', () => {
  const { text } = exampleHistories.timeout
  expect(check(text).holds).toBe(true)
  expect(check(text.replace(':type :info', ':type :ok')).holds).toBe(false)
})
