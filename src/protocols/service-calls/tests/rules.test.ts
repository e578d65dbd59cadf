import { describe, expect, test } from 'vitest'
import type { ScenarioNodeSpec, WorkloadOpSpec, Scenario } from '#engine/simulator/scenario/schema.ts'
import { runTestScenario } from '#engine/simulator/testing/test-run.ts'
import { crashAndRestart, crashAt } from '#testing/protocols/intervention-builders.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'

/** Runs a scenario in which Ana calls a shop. Links take 10 ms between services and 2 ms to Ana. */
function runShop(disks: Readonly<Record<string, ScenarioNodeSpec['disk']>>, overrides: Partial<Scenario>) {
  const nodes = Object.entries(disks).map(([id, disk]) => ({ id, disk }))
  const clients = [{ id: 'ana', disk: ['shop'] }]
  return runTestScenario(clusterTestScenario(protocol, { nodes, clients }, overrides), protocol)
}

const ask = (atMs: number, fields = {}): WorkloadOpSpec => ({ atMs, op: 'ask', key: 'page', ...fields })
const pay = (atMs: number): WorkloadOpSpec => ({ atMs, op: 'pay', key: 'ana', value: 5 })
const jobs = (atMs: number, count: number): readonly WorkloadOpSpec[] =>
  Array.from({ length: count }, () => ({ atMs, node: 'shop', op: 'job', key: 'job' }))
const worker: ScenarioNodeSpec['disk'] = { workMs: 100 }

describe('a service', () => {
  test('works locally, calls its dependencies in parallel, and responds after the last', () => {
    const nodes = { shop: { asks: [['a'], ['b']], workMs: 3 }, a: { workMs: 5 }, b: { workMs: 50 } }
    expect(runShop(nodes, { workload: [ask(100)] }).outcomes()).toEqual(['ok@77'])
  })

  test('starts the next request while it waits for downstream calls', () => {
    const run = runShop({ shop: { asks: [['a']] }, a: { workMs: 50 } }, { workload: jobs(100, 3) })
    const arrivals = run.arrivals('a').map((arrival) => Number(arrival.split('@')[1]))
    expect(arrivals).toEqual([111, 112, 113])
    expect(run.items('a', 'line', 115)).toEqual(['job, open', 'job', 'job'])
  })

  test('rejects a call when its queue is full, and the caller rejects in turn', () => {
    const knobs = { queueMax: 2, callRetries: 0, callTimeoutMs: 5000 }
    const workload = [100, 102, 104, 106].flatMap((atMs) => jobs(atMs, 1))
    const run = runShop({ shop: { asks: [['a']] }, a: worker }, { knobs, workload })
    expect(run.notes('lineFull', 'refusedToo')).toEqual(['lineFull a@117', 'refusedToo shop@127'])
  })
})

describe('load balancing', () => {
  const two = { shop: { asks: [['a', 'b']] }, a: worker, b: worker }
  const countCalls = (balance: string, queue: string, count: number) => {
    const run = runShop(two, { knobs: { balance, queue, callTimeoutMs: 5000 }, workload: jobs(100, count) })
    return ['a', 'b'].map((id) => run.arrivals(id).length)
  }

  test('picks the first, the sticky or the least loaded server', () => {
    expect(countCalls('first', 'server', 4)).toEqual([4, 0])
    expect(countCalls('sticky', 'server', 4)).toEqual([4, 0])
    expect(countCalls('least', 'server', 4)).toEqual([2, 2])
  })

  test('with a queue at the caller, each call goes to the first free server', () => {
    const run = runShop(two, {
      knobs: { balance: 'least', queue: 'caller', callTimeoutMs: 5000 },
      workload: jobs(100, 3),
    })
    expect(run.arrivals('a')).toEqual(['call@111', 'call@231'])
    expect(run.arrivals('b')).toEqual(['call@112'])
    expect(run.items('shop', 'line', 115)).toEqual(['job'])
  })

  test('fails over on a timeout and avoids the suspected server afterwards', () => {
    const run = runShop(two, { script: [crashAt(50, 'a')], workload: [ask(100), ask(1000)] })
    expect(run.outcomes()).toEqual(['ok@425', 'ok@125'])
  })

  test('trusts a server again after its late response, before or after the retry ends', () => {
    const callsAfterDelay = (forMs: number) => {
      const script = [{ atMs: 50, do: 'hold' as const, from: 'a', to: 'shop', nth: 1, forMs }]
      const run = runShop(two, { script, workload: [ask(100), ask(1000)] })
      return ['a', 'b'].map((id) => run.arrivals(id).length)
    }
    expect(callsAfterDelay(250)).toEqual([2, 1])
    expect(callsAfterDelay(500)).toEqual([2, 1])
  })

  test('gives up after the configured number of retries', () => {
    const three = { shop: { asks: [['a', 'b', 'c']] }, a: worker, b: worker, c: worker }
    const script = ['a', 'b', 'c'].map((node) => crashAt(50, node))
    const notesWithRetries = (callRetries: number) =>
      runShop(three, { knobs: { callRetries }, script, workload: [ask(100)] }).notes('silent', 'givenUp')
    expect(notesWithRetries(0)).toEqual(['givenUp shop@403'])
    expect(notesWithRetries(1)).toEqual(['silent shop@403', 'givenUp shop@703'])
  })
})

describe('a payment', () => {
  const responseLost: Scenario['script'] = [{ atMs: 100, do: 'drop', from: 'till', to: 'shop', nth: 1 }]
  const countPayments = (ledger: string | undefined, rulesOff: readonly string[] = []) => {
    const till = { ...(ledger !== undefined && { ledger }) }
    const run = runShop(
      { shop: { asks: [['till', 'spare']] }, till, spare: till, book: {} },
      { workload: [pay(100)], script: responseLost, rulesOff: [...rulesOff] },
    )
    return ['till', 'spare', 'book'].map((id) => run.items(id, 'payments').length)
  }

  test('whose response is lost is duplicated, unless both servers share a ledger', () => {
    expect(countPayments(undefined)).toEqual([1, 1, 0])
    expect(countPayments('book')).toEqual([0, 0, 1])
  })

  test('is not rejected if a server that timed out may have applied it', () => {
    const nodes = { shop: { asks: [['till', 'spare']] }, till: {}, spare: { workMs: 60_000 } }
    const workload = [pay(100), ...jobs(90, 2).map((job) => ({ ...job, node: 'spare' }))]
    const run = runShop(nodes, { knobs: { queueMax: 1 }, workload, script: responseLost })
    expect(run.notes('refusedToo')).toEqual(['refusedToo shop@423'])
    expect(run.items('till', 'payments')).toHaveLength(1)
    expect(run.outcomes()).toEqual(['unknown@1000'])
  })

  test('is duplicated even in a shared ledger without deduplication by id', () => {
    expect(countPayments('book', ['know-repeats'])).toEqual([0, 0, 2])
  })
})

test('a request with several rounds waits for the slowest call in each', () => {
  const nodes = { shop: { asks: [['a'], ['b']], rounds: 3, workMs: 0 }, a: { workMs: 5 }, b: { workMs: 7 } }
  expect(runShop(nodes, { workload: [ask(100)] }).outcomes()).toEqual([`ok@${2 + 3 * 27 + 2}`])
})

test.each([
  [0, ['ok', 'unknown', 'unknown', 'unknown']],
  [2000, ['ok', 'ok', 'ok', 'unknown']],
])('a cached response is used as a fallback until it is older than %i ms', (answersForMs, outcomes) => {
  const knobs = { answersForMs, callRetries: 0, callTimeoutMs: 50 }
  const workload = [ask(100), ask(1000), ask(2000), ask(3000)]
  const run = runShop({ shop: { asks: [['a']] }, a: {} }, { knobs, script: [crashAt(200, 'a')], workload })
  expect(run.operations().map(({ outcome }) => outcome)).toEqual(outcomes)
})

describe('a directory address', () => {
  const countCallsWithTtl = (ttlMs: number, script: Scenario['script'] = [], newAddress = 'b') => {
    const nodes = { shop: { directory: 'names' }, names: { keeps: { page: 'a' } }, a: {}, b: {} }
    const move = { atMs: 1500, op: 'put', key: 'page', value: newAddress, to: 'names' }
    const workload = [ask(100), ask(1000), move, ask(2000, { to: 'shop' })]
    const run = runShop(nodes, { knobs: { ttlMs, callRetries: 0 }, script, endMs: 3000, workload })
    return ['names', 'a', 'b'].map((id) => run.arrivals(id).filter((arrival) => arrival.startsWith('call')).length)
  }

  test('is cached for its TTL, even after it has become stale', () => {
    expect(countCallsWithTtl(0)).toEqual([3, 2, 1])
    expect(countCallsWithTtl(1000)).toEqual([2, 2, 1])
    expect(countCallsWithTtl(5000)).toEqual([1, 3, 0])
  })

  test('is a case-insensitive server id', () => {
    expect(countCallsWithTtl(0, [], 'B')).toEqual(countCallsWithTtl(0))
  })

  test('is lost from the cache in a crash', () => {
    const restart = crashAndRestart(1700, 'shop', 1800)
    expect(countCallsWithTtl(5000, restart)).toEqual([2, 2, 1])
  })
})

test('a stored value is visible only on the server that stores it', () => {
  const lookResults = (disk: ScenarioNodeSpec['disk']) => {
    const nodes = { shop: { asks: [['a', 'b']] }, a: disk, b: disk, store: {} }
    const looks = [300, 500, 700].map((atMs) => ({ atMs, op: 'look', key: 'basket' }))
    const workload = [{ atMs: 100, op: 'put', key: 'basket', value: 'tea' }, ...looks]
    const run = runShop(nodes, { knobs: { balance: 'turns' }, workload })
    return run
      .events('deliver')
      .flatMap(({ node, message }) => (node === 'ana' && 'value' in message ? [message.value] : []))
  }
  expect(lookResults({})).toEqual(['empty', 'tea', 'empty'])
  expect(lookResults({ asks: [['store']] })).toEqual(['tea', 'tea', 'tea'])
})

describe('a server that splits', () => {
  /** Four customers that each send one request per second. */
  const customers = (untilMs: number): readonly WorkloadOpSpec[] =>
    ['a', 'b', 'c', 'd'].map((key, i) => ({ atMs: 10 * i, every: 1000, untilMs, node: 'shop', op: 'job', key }))
  const split = (overrides: Partial<Scenario> = {}) =>
    runShop(
      { shop: { workMs: 10, splitsTo: 'other' }, other: { workMs: 10 } },
      { knobs: { splitAt: 4, moveMs: 200 }, workload: customers(4000), endMs: 5000, ...overrides },
    )

  test('migrates half of its customers one at a time, then forwards their requests', () => {
    const run = split()
    expect(run.notes('splits')).toEqual(['splits shop@30'])
    expect(run.notes('hasMoved')).toEqual(['hasMoved shop@250', 'hasMoved shop@470'])
    expect(run.items('shop', 'customers')).toEqual(['c', 'd'])
    expect(run.items('other', 'customers')).toEqual(['a', 'b'])
    expect(run.arrivals('other').filter((arrival) => arrival.startsWith('call')).length).toBe(6)
  })

  test('keeps the customers whose migration is not confirmed', () => {
    const run = split({ script: [crashAt(5, 'other')] })
    expect(run.items('shop', 'customers')).toEqual(['a', 'b', 'c', 'd'])
    expect(run.notes('hasMoved')).toEqual([])
  })

  test('works more slowly during a migration', () => {
    const outcomesWithSplitAt = (splitAt: number) =>
      split({ knobs: { splitAt, moveMs: 200 }, workload: [...customers(900), ask(150, { key: 'c' })] }).outcomes()
    expect([outcomesWithSplitAt(100), outcomesWithSplitAt(4)]).toEqual([['ok@14'], ['ok@16.5']])
  })
})
