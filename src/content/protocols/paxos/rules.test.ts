import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { OpSpec, Scenario } from '../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import { broken, cluster } from '../testing/cluster.ts'
import { cut } from '../testing/script.ts'
import { protocol } from './protocol.ts'

/** By the paper’s sections. Ana speaks to n1, Ben to n3; 10 ms between servers, 2 ms to them. */
const ask = (atMs: number, client: string, value: string): OpSpec => ({
  atMs,
  client,
  op: 'propose',
  value,
  to: client === 'c1' ? 'n1' : 'n3',
})
const scenario = (change: Partial<Scenario>) => cluster(protocol, { clients: 2 }, change)
const played = (change: Partial<Scenario>) => runTestScenario(scenario(change), protocol)

/** n2 alone hears both. */
const apart: Intervention = cut(50, 'n1', 'n3')
const redThenBlue = [ask(100, 'c1', 'red'), ask(300, 'c2', 'blue')]

describe('§2.2 choosing a value', () => {
  test('two round trips: a majority promises, a majority accepts', () => {
    const run = played({ workload: [ask(100, 'c1', 'red')] })
    expect(run.outcomes()).toEqual(['ok@44'])
    expect(run.responses()).toEqual(['red'])
  })

  test('phase 2 (a): whoever hears of an accepted value proposes that, and not its own', () => {
    const run = played({ workload: redThenBlue, script: [apart] })
    expect(run.notes('adopts')).toEqual(['adopts n3@322'])
    expect(run.responses()).toEqual(['red', 'red'])
  })

  test('phase 2 (a): of several accepted values it is the one with the highest number', () => {
    const unheard: Intervention = { atMs: 100, do: 'drop', from: 'n1', to: 'n2', type: 'accept', nth: 1 }
    const run = played({ workload: redThenBlue, script: [apart, unheard], knobs: { retryMs: [500, 500] } })
    expect(run.notes('adopts')).toEqual(['adopts n1@622'])
    expect(run.responses()).toEqual(['blue', 'blue'])
  })

  test('a value that nobody accepted vanishes with its proposer', () => {
    const crash: Intervention = { atMs: 115, do: 'crash', node: 'n1' }
    expect(played({ workload: redThenBlue, script: [crash] }).responses()[1]).toBe('blue')
  })

  test('phase 2 (b): an acceptor refuses what is below its promise', () => {
    const run = played({ workload: [ask(100, 'c1', 'red'), ask(115, 'c2', 'blue')] })
    expect(run.notes('refuses').length).toBeGreaterThan(0)
    expect(new Set(run.responses()).size).toBe(1)
  })
})

test('§2.3 a value is chosen before any proposer knows it, and one that asks again claims no more than it has heard', () => {
  const unheard: Intervention = { atMs: 100, do: 'drop', from: 'n2', to: 'n1', type: 'accepted', nth: 1 }
  const run = played({ workload: [ask(100, 'c1', 'red')], script: [apart, unheard] })
  expect([run.notes('accepts')[0], run.notes('triesAgain').length]).toEqual(['accepts n2@132', 1])
  expect(protocol.noteTemplates['triesAgain']).toMatch(/has heard of no decision/)
})

describe('§2.4 progress', () => {
  const duel = (retryMs: readonly [number, number]) =>
    played({ knobs: { retryMs }, workload: [ask(100, 'c1', 'red'), ask(110, 'c2', 'blue')], endMs: 3000 })

  test('two who try again sooner than two round trips overbid each other for ever', () => {
    const run = duel([30, 30])
    expect(run.events('note').filter(({ note }) => note === 'triesAgain').length).toBeGreaterThan(100)
    expect(run.notes('chosen')).toEqual([])
  })

  test('with a random wait one of them gets through', () => {
    expect(new Set(duel([30, 130]).responses()).size).toBe(1)
  })
})

test('§2.5 an acceptor that starts again keeps its promise and what it has accepted', () => {
  const restart: Intervention[] = [
    { atMs: 200, do: 'crash', node: 'n2' },
    { atMs: 210, do: 'restart', node: 'n2' },
  ]
  expect(played({ workload: redThenBlue, script: [apart, ...restart] }).responses()).toEqual(['red', 'red'])
})

describe('without a rule two values are chosen', () => {
  const restart: Intervention[] = [
    { atMs: 200, do: 'crash', node: 'n2' },
    { atMs: 210, do: 'restart', node: 'n2' },
  ]
  /** n3 has its promise from n2 before n1 asks there to accept. */
  const late: Intervention = {
    atMs: 100,
    do: 'hold',
    from: 'n1',
    to: 'n2',
    type: 'accept',
    nth: 1,
    forMs: 60,
  }
  const expectTwoValues = (rule: string, change: Partial<Scenario>) => {
    expect(broken(scenario(change), protocol)).toEqual([])
    expect(broken(scenario(change), protocol, rule)).toEqual(['one-value'])
  }

  test('`adopt-accepted`', () => expectTwoValues('adopt-accepted', { workload: redThenBlue, script: [apart] }))

  test('`keep-promises`', () =>
    expectTwoValues('keep-promises', {
      workload: [ask(100, 'c1', 'red'), ask(115, 'c2', 'blue')],
      script: [apart, late],
      knobs: { retryMs: [1000, 1000] },
    }))

  test('`ask-a-majority`', () =>
    expectTwoValues('ask-a-majority', { workload: redThenBlue, script: [apart, cut(50, 'n1', 'n2')] }))

  test('`promise-is-durable`', () =>
    expectTwoValues('promise-is-durable', { workload: redThenBlue, script: [apart, ...restart] }))
})
