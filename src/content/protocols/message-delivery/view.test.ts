import { expect, test } from 'vitest'
import { protocol } from './protocol.ts'
import { charge, lose, playPair, send } from './testing/pair.ts'
import type { Pair } from './testing/pair.ts'

const three = [send(0, 'm1'), send(20, 'm2'), send(40, 'm3')]

const effectsOf = (run: Pair): readonly string[] => run.items('n1', 'effects')

test('without numbers the screen looks complete; with numbers there is a gap', () => {
  expect(effectsOf(playPair({ rulesOff: ['numbers'], workload: three, script: [lose(2)] }))).toEqual(['m1', 'm3'])
  const numbered = playPair({ workload: three, script: [lose(2)] })
  expect(effectsOf(numbered)).toEqual(['m1', '2, empty', 'm3'])
  expect(numbered.view('n1')).toEqual({ kind: 'other', label: '2 shown' })
})

test('before anything has come, nobody can tell a bank from a screen', () => {
  const run = playPair({ workload: [charge(100)] })
  expect([run.view('n1', 99).label, run.view('n1').label]).toEqual(['nothing yet', '1 charge'])
})

test('what waits for an earlier one stands beside, and leaves', () => {
  const run = playPair({ knobs: { acks: true, early: 'wait' }, workload: three, script: [lose(2)] })
  expect([60, 130].map((ms) => run.items('n1', 'waiting', ms))).toEqual([['m3, open'], []])
  expect(run.view('c1', 60)).toMatchObject({ label: 'sent 3', badge: '1 unacknowledged' })
  expect(run.view('c1')).toEqual({ kind: 'client', label: 'sent 3' })
})

test('a key whose charge is not stored with it is drawn as what a crash would take', () => {
  const keysOf = (...rulesOff: string[]) =>
    playPair({ rulesOff, workload: [charge(100)] })
      .items('n1', 'keys')
      .map((key) => key.replace(/^.*: /, ''))
  expect([keysOf(), keysOf('key-with-charge'), keysOf('keys')]).toEqual([['900'], ['900, open'], []])
})

test('a key that comes first is stored while its charge waits', () => {
  const run = playPair({
    rulesOff: ['key-with-charge'],
    knobs: { keyComes: 'before' },
    workload: [charge(100)],
  })
  const drawn = (ms: number) =>
    ['keys', 'waiting', 'effects'].map((place) => run.items('n1', place, ms).map((each) => each.replace(/^.*: /, '')))
  expect([drawn(300), drawn(700)]).toEqual([
    [['900'], ['−100, open'], []],
    [['900'], [], ['−100']],
  ])
})

test('an account that was charged twice shows both', () => {
  const run = playPair({
    knobs: { clientRetries: 1 },
    rulesOff: ['keys'],
    workload: [charge(100)],
    script: [lose(1, true)],
  })
  expect(effectsOf(run)).toEqual(['−100', '−100'])
  expect(run.items('n1', 'charged')).toEqual(['ana: −200'])
  expect(run.view('c1', 500).label).toBe('asks: ana − 100')
})

test('what is written on a packet', () => {
  const run = playPair({ knobs: { acks: true }, workload: [...three, charge(100)] })
  const pills = new Set(run.events('send').map(({ message }) => protocol.label(message).text))
  expect([...pills].toSorted()).toEqual(['1 · m1', '2 · m2', '3 · m3', 'ack', 'ana − 100 · key', 'ok 900'])
  const plain = playPair({ rulesOff: ['numbers', 'keys'], workload: [send(0, 'm1'), charge(100)] })
  expect(plain.events('send').map(({ message }) => protocol.label(message).text)).toEqual(['m1', 'ana − 100', 'ok 900'])
})
