import { describe, expect, test } from 'vitest'
import type { Value } from '../engine/protocol.ts'
import type { Call, History, ModelName } from './history.ts'
import { checkHistory } from './check-history.ts'

type Did = readonly [does: Call['does'], input: Value, output?: Value, key?: string, outcome?: Call['outcome']]

/** One after the other. */
const history = (model: ModelName, ...all: readonly Did[]): History => ({
  model,
  initial: { value: null },
  faults: [],
  calls: all.map(([does, input, output = null, key = '', outcome = 'ok'], i): Call => {
    const end = outcome === 'unknown' ? Infinity : 2 * i + 1
    const when = { unit: 'event', start: 2 * i } as const
    return { id: `${i}`, process: `${i}`, does, key, input, output, outcome, start: 2 * i, end, when }
  }),
})
const judged = (each: History) => checkHistory(each, { isInitialAssumed: true })

describe('that a queue keeps the order', () => {
  const late = history('fifo-queue', ['enqueue', 1], ['enqueue', 2], ['dequeue', null, 2], ['dequeue', null, 1])

  test('is a condition where nobody says so', () => {
    expect(checkHistory(late).holds).toBe(false)
    expect(checkHistory(late, { isModelAssumed: true })).toMatchObject({
      holds: null,
      why: expect.stringMatching(/ It holds if the queue need not keep the order\.$/) as string,
      holdsAs: 'unordered-queue',
    })
  })

  test('excuses nothing else', () => {
    const garbage = history('fifo-queue', ['enqueue', 1], ['enqueue', 2], ['dequeue', null, 2], ['dequeue', null, 9])
    expect(checkHistory(garbage, { isModelAssumed: true })).toMatchObject({ holds: false, culprit: '3' })
  })
})

describe('what was there before anything was written', () => {
  test('is a condition, not a fault', () => {
    expect(judged(history('register', ['read', null, 0], ['write', 4], ['read', null, 4]))).toEqual({
      holds: null,
      why: 'The result depends on the initial value, which the file does not state. The history is not linearizable if the register started empty. It is linearizable if the register started with 0.',
      holdsIf: { value: 0 },
    })
    expect(judged(history('cas-register', ['cas', [3, 4], true]))).toMatchObject({ holdsIf: { value: 3 } })
  })

  test('may differ from key to key', () => {
    const found = judged(history('register', ['read', null, 1, 'x'], ['read', null, 2, 'y']))
    expect(found).toMatchObject({ holds: null, holdsIf: 'any' })
    expect(found.why).toContain('if key x started with 1, and 1 more key with a suitable value')
  })

  test.each<readonly [string, History]>([
    ['is no excuse where it was known', history('register', ['write', 1], ['read', null, 0])],
    ['explains one value, not two', history('register', ['read', null, 1], ['read', null, 2])],
    ['must not be lost', history('register', ['read', null, 1], ['read', null])],
    ['explains no loss later on', history('register', ['read', null, 1], ['write', 2], ['read', null])],
    [
      'explains no other key',
      history('register', ['read', null, 1, 'x'], ['write', 2, null, 'y'], ['read', null, null, 'y']),
    ],
    ['is nothing where things are only added', history('set', ['add', 1], ['read', null, [1, 2]])],
  ])('%s', (_, each) => expect(judged(each).holds).toBe(false))

  test('is no question where it is known', () => {
    expect(checkHistory(history('register', ['read', null, 0])).holds).toBe(false)
  })
})

describe('what nothing speaks for is undecided', () => {
  test.each<readonly [string, History]>([
    ['Nothing was asked', history('register')],
    [
      'none was answered OK',
      history('register', ['write', 1, null, '', 'unknown'], ['read', null, null, '', 'failed']),
    ],
    ['none was answered OK', history('rw-register', ['txn', [['write', 'x', 1]], null, '', 'failed'])],
    ['Nobody read anything', history('set', ['add', 1])],
    ['Nobody read anything', history('list-append', ['txn', [['append', 'x', 1]], [['append', 'x', 1]]])],
  ])('%s', (why, each) => {
    expect(judged(each)).toMatchObject({ holds: null, why: expect.stringContaining(why) as string })
  })

  test('what is replaced may be lost by right: there an order is one, and how little that says is said', () => {
    const found = judged(history('register', ['write', 1], ['write', 2]))
    expect(found).toMatchObject({
      holds: true,
      why: expect.stringContaining('Nobody read anything') as string,
    })
  })
})
