import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAt } from '#testing/protocols/intervention-builders.ts'
import { protocol } from '../protocol.ts'
import { lockScenario, fileEditTestOp, runLockScenario } from './harness.ts'

const runChecks = (overrides: Partial<Scenario>) => runScenarioHeadless(lockScenario(overrides), protocol)

const workload = [
  fileEditTestOp(100, 1, 'a'),
  fileEditTestOp(120, 2, 'b'),
  { atMs: 2000, client: 'c2', op: 'read', key: 'file' },
]

test('server and client labels follow the phases of an edit', () => {
  const run = runLockScenario({ knobs: { workMs: 300 }, workload })
  const labels = (id: string) => [105, 115, 125, 145, 443, 450, 600].map((ms) => run.view(id, ms).label)
  expect(labels('c1')).toEqual([
    'waiting for lock',
    'waiting for lock',
    'reading (1)',
    'working (1)',
    'about to write (1)',
    'writing (1)',
    'idle',
  ])
  expect(labels('n1')).toEqual(['lock is free', ...Array.from({ length: 5 }, () => 'held: token 1'), 'held: token 2'])
  expect(run.items('n1', 'line', 300)).toEqual(['c2'])
  expect([100, 300, 8000].map((ms) => run.view('n2', ms).label)).toEqual(['empty', 'max token 1', 'max token 2'])
  expect(run.view('c2', 2010).label).toBe('reading')
})

test("the countdown distinguishes a held lease from a waiter's reservation", () => {
  const run = runLockScenario({ knobs: { workMs: 300 }, workload, script: [crashAt(430, 'c2')] })
  const labels = [300, 500].map((ms) => {
    const texts = protocol.visuals!(run.node('n1', ms).state).flatMap((visual) =>
      visual.is === 'countdown' ? visual.text : [],
    )
    return [run.view('n1', ms).label, ...texts]
  })
  expect(labels).toEqual([
    ['held: token 1', 'lease'],
    ['lock is free', 'reserved'],
  ])
})

test('labels every message type', () => {
  const run = runLockScenario({ workload })
  const packetLabels = new Set(run.events('send').map(({ message }) => protocol.label(message).text))
  expect([...packetLabels].toSorted()).toEqual([
    'acquire file',
    'contents {a, b}',
    'contents {a}',
    'empty file',
    'lock is free',
    'ok',
    'queued, position 1',
    'read',
    'read, token 1',
    'read, token 2',
    'release 1',
    'release 2',
    'token 1',
    'token 2',
    'write, token 1',
    'write, token 2',
  ])
})

test('replica convergence is not checked, because files are not replicated', () => {
  const { verdicts } = runChecks({ nodes: 3, workload })
  expect(verdicts.map(({ check }) => check)).not.toContain('replicas-converge')
})
