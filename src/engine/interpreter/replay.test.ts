import { expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { runTestProgram } from './testing/program-run.ts'

/** S1 sends S2 the numbers 1, 2, 3, … every 100 ms, and S2 notes each number that it receives. */
const counter = `state = { count: 0 }
every('tick', 100, () => me === 'n1' && send(peers, 'count', { count: ++state.count }))
on('count', ({ count }) => note(String(count)))`

const partition: Intervention = { atMs: 150, do: 'partition', sides: [['n1'], ['n2']] }
const replay = { atMs: 390, do: 'replay', from: 'n1', to: 'n2', type: 'count' } as const
const received = async (...script: Intervention[]) =>
  (await runTestProgram(counter, { nodes: 2, endMs: 395, script })).notes.join(' ')

test('replay delivers the last message that was sent by the given time', async () => {
  expect(await received({ ...replay, sentByMs: 250 })).toBe('1 2 3 2')
  expect(await received({ ...replay, sentByMs: 50 })).toBe('1 2 3')
})

test('replay delivers a lost message across a partition', async () => {
  expect(await received(partition, { ...replay, sentByMs: 350 })).toBe('1 3')
})

test('replay with lostOnly never delivers a message twice', async () => {
  const late = { ...replay, sentByMs: 350, lostOnly: true }
  expect(await received(partition, late, late, late)).toBe('1 3 2')
})

test('a timeout with times fires a repeating timer that often', async () => {
  const notes = await received({ atMs: 380, do: 'timeout', node: 'n1', timer: 'tick', times: 3 })
  expect(notes.split(' ').toSorted()).toEqual(['1', '2', '3', '4', '5', '6'])
})
