import { describe, expect, test } from 'vitest'
import type { NodeSpec, OpSpec, Scenario } from '../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import { cluster } from '../testing/cluster.ts'
import { protocol } from './protocol.ts'

/** Ana asks a shop; 10 ms between services, 2 ms to her. */
const playShop = (nodes: Readonly<Record<string, NodeSpec['disk']>>, change: Partial<Scenario>) =>
  runTestScenario(
    cluster(
      protocol,
      {
        nodes: Object.entries(nodes).map(([id, disk]) => ({ id, disk })),
        clients: [{ id: 'ana', disk: ['shop'] }],
      },
      change,
    ),
    protocol,
  )

const ask = (atMs: number, more: Partial<OpSpec> = {}): OpSpec => ({ atMs, op: 'ask', key: 'page', ...more })
const pay = (atMs: number): OpSpec => ({ atMs, op: 'pay', key: 'ana', value: 5 })
const crowd = (atMs: number, count: number): readonly OpSpec[] =>
  Array.from({ length: count }, () => ({ atMs, node: 'shop', op: 'job', key: 'job' }))
const worker: NodeSpec['disk'] = { workMs: 100 }

describe('a service', () => {
  test('does its own work, asks all that it needs at once, and answers when the last has answered', () => {
    const run = playShop(
      { shop: { asks: [['a'], ['b']], workMs: 3 }, a: { workMs: 5 }, b: { workMs: 50 } },
      { workload: [ask(100)] },
    )
    expect(run.outcomes()).toEqual(['ok@77'])
  })

  test('takes the next request while it waits for others', () => {
    const run = playShop({ shop: { asks: [['a']] }, a: { workMs: 50 } }, { workload: crowd(100, 3) })
    const arrivals = run.arrivals('a').map((each) => Number(each.split('@')[1]))
    expect(arrivals).toEqual([111, 112, 113])
    expect(run.items('a', 'line', 115)).toEqual(['job, open', 'job', 'job'])
  })

  test('refuses when its line is full, and whoever asked passes that on', () => {
    const run = playShop(
      { shop: { asks: [['a']] }, a: worker },
      {
        knobs: { queueMax: 2, callRetries: 0, callTimeoutMs: 5000 },
        workload: [100, 102, 104, 106].flatMap((atMs) => crowd(atMs, 1)),
      },
    )
    expect(run.notes('lineFull', 'refusedToo')).toEqual(['lineFull a@117', 'refusedToo shop@127'])
  })
})

describe('of several equals', () => {
  const two = { shop: { asks: [['a', 'b']] }, a: worker, b: worker }
  const served = (balance: string, queue: string, count: number) => {
    const run = playShop(two, { knobs: { balance, queue, callTimeoutMs: 5000 }, workload: crowd(100, count) })
    return ['a', 'b'].map((id) => run.arrivals(id).length)
  }

  test('the first is asked, the same for each customer, or whoever has least to do', () => {
    expect(served('first', 'server', 4)).toEqual([4, 0])
    expect(served('sticky', 'server', 4)).toEqual([4, 0])
    expect(served('least', 'server', 4)).toEqual([2, 2])
  })

  test('in one line each waits for the first who is free', () => {
    const run = playShop(two, {
      knobs: { balance: 'least', queue: 'caller', callTimeoutMs: 5000 },
      workload: crowd(100, 3),
    })
    expect(run.arrivals('a')).toEqual(['call@111', 'call@231'])
    expect(run.arrivals('b')).toEqual(['call@112'])
    expect(run.items('shop', 'line', 115)).toEqual(['job'])
  })

  test('another is asked when one is silent, and the silent one not again until it is heard', () => {
    const run = playShop(two, {
      script: [{ atMs: 50, do: 'crash', node: 'a' }],
      workload: [ask(100), ask(1000)],
    })
    expect(run.outcomes()).toEqual(['ok@425', 'ok@125'])
  })

  test('who answers late is asked first again, whether the other had answered by then or not', () => {
    const askedAgain = (forMs: number) => {
      const script = [{ atMs: 50, do: 'hold' as const, from: 'a', to: 'shop', nth: 1, forMs }]
      const run = playShop(two, { script, workload: [ask(100), ask(1000)] })
      return ['a', 'b'].map((id) => run.arrivals(id).length)
    }
    expect(askedAgain(250)).toEqual([2, 1])
    expect(askedAgain(500)).toEqual([2, 1])
  })

  test('as many are asked again as is set, and then it is given up', () => {
    const three = { shop: { asks: [['a', 'b', 'c']] }, a: worker, b: worker, c: worker }
    const script = ['a', 'b', 'c'].map((node) => ({ atMs: 50, do: 'crash' as const, node }))
    const toldWith = (callRetries: number) =>
      playShop(three, { knobs: { callRetries }, script, workload: [ask(100)] }).notes('silent', 'givenUp')
    expect(toldWith(0)).toEqual(['givenUp shop@403'])
    expect(toldWith(1)).toEqual(['silent shop@403', 'givenUp shop@703'])
  })
})

describe('a payment', () => {
  const lost: Scenario['script'] = [{ atMs: 100, do: 'drop', from: 'till', to: 'shop', nth: 1 }]
  const paid = (ledger: string | undefined, rulesOff: readonly string[] = []) => {
    const till = { ...(ledger !== undefined && { ledger }) }
    const run = playShop(
      { shop: { asks: [['till', 'spare']] }, till, spare: till, book: {} },
      { workload: [pay(100)], script: lost, rulesOff: [...rulesOff] },
    )
    return ['till', 'spare', 'book'].map((id) => run.items(id, 'payments').length)
  }

  test('whose answer is lost is made again by another, unless both ask one ledger', () => {
    expect(paid(undefined)).toEqual([1, 1, 0])
    expect(paid('book')).toEqual([0, 0, 1])
  })

  test('is not called refused while the one that was silent may have taken it', () => {
    const run = playShop(
      { shop: { asks: [['till', 'spare']] }, till: {}, spare: { workMs: 60_000 } },
      {
        knobs: { queueMax: 1 },
        workload: [pay(100), ...crowd(90, 2).map((job) => ({ ...job, node: 'spare' }))],
        script: lost,
      },
    )
    expect(run.notes('refusedToo')).toEqual(['refusedToo shop@423'])
    expect(run.items('till', 'payments')).toHaveLength(1)
    expect(run.outcomes()).toEqual(['unknown@1000'])
  })

  test('is written down twice even there, if it is not known by its id', () => {
    expect(paid('book', ['know-repeats'])).toEqual([0, 0, 2])
  })
})

test('a job of several rounds waits for the slowest in each', () => {
  const run = playShop(
    { shop: { asks: [['a'], ['b']], rounds: 3, workMs: 0 }, a: { workMs: 5 }, b: { workMs: 7 } },
    { workload: [ask(100)] },
  )
  expect(run.outcomes()).toEqual([`ok@${2 + 3 * 27 + 2}`])
})

describe('an old answer', () => {
  const lasting = (answersForMs: number) =>
    playShop(
      { shop: { asks: [['a']] }, a: {} },
      {
        knobs: { answersForMs, callRetries: 0, callTimeoutMs: 50 },
        script: [{ atMs: 200, do: 'crash', node: 'a' }],
        workload: [ask(100), ask(1000), ask(2000), ask(3000)],
      },
    ).outcomes()

  test('will do while it is young enough, counted from when it was given', () => {
    expect(lasting(0).map((each) => each.split('@')[0])).toEqual(['ok', 'unknown', 'unknown', 'unknown'])
    expect(lasting(2000).map((each) => each.split('@')[0])).toEqual(['ok', 'ok', 'ok', 'unknown'])
  })
})

describe('an address', () => {
  const shopping = (ttlMs: number, script: Scenario['script'] = [], moved = 'b') => {
    const run = playShop(
      { shop: { directory: 'names' }, names: { keeps: { page: 'a' } }, a: {}, b: {} },
      {
        knobs: { ttlMs, callRetries: 0 },
        script,
        endMs: 3000,
        workload: [
          ask(100),
          ask(1000),
          { atMs: 1500, op: 'put', key: 'page', value: moved, to: 'names' },
          ask(2000, { to: 'shop' }),
        ],
      },
    )
    return ['names', 'a', 'b'].map((id) => run.arrivals(id).filter((each) => each.startsWith('call')).length)
  }

  test('is asked for each time, or believed for as long as is set, also when it is wrong by then', () => {
    expect(shopping(0)).toEqual([3, 2, 1])
    expect(shopping(1000)).toEqual([2, 2, 1])
    expect(shopping(5000)).toEqual([1, 3, 0])
  })

  test('is a server’s id, however it is spelt', () => {
    expect(shopping(0, [], 'B')).toEqual(shopping(0))
  })

  test('is forgotten in a crash', () => {
    const again: Scenario['script'] = [
      { atMs: 1700, do: 'crash', node: 'shop' },
      { atMs: 1800, do: 'restart', node: 'shop' },
    ]
    expect(shopping(5000, again)).toEqual([2, 2, 1])
  })
})

test('what is kept is found where it was put, and nowhere else', () => {
  const looks = (disk: NodeSpec['disk']) => {
    const run = playShop(
      { shop: { asks: [['a', 'b']] }, a: disk, b: disk, store: {} },
      {
        knobs: { balance: 'turns' },
        workload: [
          { atMs: 100, op: 'put', key: 'basket', value: 'tea' },
          ...[300, 500, 700].map((atMs) => ({ atMs, op: 'look', key: 'basket' })),
        ],
      },
    )
    return run
      .events('deliver')
      .flatMap(({ node, message }) => (node === 'ana' && 'value' in message ? [message.value] : []))
  }
  expect(looks({})).toEqual(['empty', 'tea', 'empty'])
  expect(looks({ asks: [['store']] })).toEqual(['tea', 'tea', 'tea'])
})

describe('a box with a second one', () => {
  /** Each customer of four asks once a second. */
  const customers = (until: number, at = 0): readonly OpSpec[] =>
    ['a', 'b', 'c', 'd'].map((key, i) => ({
      atMs: at + 10 * i,
      every: 1000,
      untilMs: until,
      node: 'shop',
      op: 'job',
      key,
    }))
  const split = (change: Partial<Scenario> = {}) =>
    playShop(
      { shop: { workMs: 10, splitsTo: 'other' }, other: { workMs: 10 } },
      { knobs: { splitAt: 4, moveMs: 200 }, workload: customers(4000), endMs: 5000, ...change },
    )

  test('moves half of its customers, one after the other, and passes them on from then on', () => {
    const run = split()
    expect(run.notes('splits')).toEqual(['splits shop@30'])
    expect(run.notes('hasMoved')).toEqual(['hasMoved shop@250', 'hasMoved shop@470'])
    expect(run.items('shop', 'customers')).toEqual(['c', 'd'])
    expect(run.items('other', 'customers')).toEqual(['a', 'b'])
    expect(run.arrivals('other').filter((each) => each.startsWith('call')).length).toBe(6)
  })

  test('keeps those of whom it does not hear that they have arrived', () => {
    const run = split({ script: [{ atMs: 5, do: 'crash', node: 'other' }] })
    expect(run.items('shop', 'customers')).toEqual(['a', 'b', 'c', 'd'])
    expect(run.notes('hasMoved')).toEqual([])
  })

  test('works more slowly while somebody moves out', () => {
    const answeredAt = (splitAt: number) =>
      split({
        knobs: { splitAt, moveMs: 200 },
        workload: [...customers(900), ask(150, { key: 'c' })],
      }).outcomes()
    expect([answeredAt(100), answeredAt(4)]).toEqual([['ok@14'], ['ok@16.5']])
  })
})
