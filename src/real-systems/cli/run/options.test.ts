import { expect, test } from 'vitest'
import { catchCliErrorMessage } from '#testing/cli-helpers.ts'
import { createTopology, topologyNames } from './network.ts'
import { parseRunOptions } from './options.ts'
import { planRandomFaults } from './random-faults.ts'

const parse = (line: string) => parseRunOptions(line.split(' '))

test.each([
  ['test --bin ./node', { workload: 'lin-kv', nodes: 5, clients: 5, durationMs: 60_000, requestsPerSecond: 5 }],
  ['-w echo --bin ./node', { latencyMs: 0, latencyDistribution: 'constant', knobs: { availability: 1 } }],
  ['--workload echo -- ./node', { nodes: 3, durationMs: 10_000, requestsPerSecond: 20, latencyMs: 10 }],
  ['--workload echo --nodes 2 --clients 4 --seconds 1 -- ./node', { nodes: 2, clients: 4, durationMs: 1000 }],
  ['--workload echo --faults kill -- ./node', { durationMs: 30_000, faultMs: 6000, isStaggered: false }],
  ['test --bin=./node --node-count=3 --concurrency=2n --rate=0.5', { clients: 6, requestsPerSecond: 0.5 }],
  ['test --bin ./node --nemesis partition', { faultKinds: ['partition'], faultMs: 10_000, isStaggered: true }],
  ['test --bin ./node --latency 200 --availability 0.9', { knobs: { clientTimeoutMs: 2000, availability: 0.9 } }],
  ['test --bin python3 node.py --rate 9 -- --rate 1', { command: ['python3', 'node.py', '--rate', '1'] }],
  ['test --bin ./node --nodes n1,n2', { nodes: 2, clients: 2, serverNames: ['n1', 'n2'] }],
  ['test --bin package.json', { command: [expect.stringMatching(/.package\.json$/)] }],
  [
    'test -w txn-list-append --bin ./node --consistency-models read-committed,serializable',
    { knobs: { isolation: 'serializable' } },
  ],
  ['test -w txn-list-append --bin ./node --consistency-models read-atomic', { knobs: { isolation: 'read-atomic' } }],
  [
    'test -w txn-list-append --bin ./node --consistency-models strong-serializable',
    { knobs: { isolation: 'strict-serializable' } },
  ],
])('%s means %j', async (line, settings) => {
  expect(await parse(line)).toMatchObject({ settings, warnings: [] })
})

test.each([
  ['–-nemesis partition', 'typographic dash', ['partition']],
  ['--nemesis partition --node-count 1', 'cannot be partitioned', []],
  ['--nodes n1 --node-count 3', 'overrides --nodes', []],
  ['--topology line', 'no effect on lin-kv', []],
])('%s gets a warning', async (options, warning, faultKinds) => {
  const expected = { settings: { faultKinds, command: ['./node'] }, warnings: [expect.stringContaining(warning)] }
  expect(await parse(`test --bin ./node ${options}`)).toMatchObject(expected)
})

test.each([
  ['--key-count=3', 'does not support Maelstrom’s option --key-count'],
  ['--log-net-send', 'The recording has every message'],
  ['--concurrency n2', 'or 2n for two per server'],
  ['--availability 99', 'expected total, or a number from 0 to 1'],
  ['--nodes 2 --node-count 3', 'either --node-count or --nodes'],
  ['--nodes n1,c1', "found 'c1'; expected a name"],
  ['--nodes n1,n1', 'a different name for each server'],
  ['--test-count 0', 'expected a whole number from 1'],
  ['--max-latency 600', 'Only broadcast and g-set'],
  ['--consistency-models repeatable-read,snapshot-isolation', 'Run one test for each'],
])('%s is rejected', async (options, message) => {
  expect(await catchCliErrorMessage(parse(`test --bin ./node ${options}`))).toContain(message)
})

const listServers = (length: number) => Array.from({ length }, (_, i) => `n${i}`)

test.each([
  ['grid', ['n4', 'n2', 'n0']],
  ['line', ['n0', 'n2']],
  ['total', ['n0', 'n2', 'n3', 'n4', 'n5']],
  ['tree', ['n0', 'n3', 'n4']],
  ['tree3', ['n0', 'n4', 'n5']],
  ['tree4', ['n0', 'n5']],
] as const)('in a %s of six servers, n1 has the neighbors %j', (name, neighbors) => {
  expect(createTopology(name, listServers(6))['n1']).toEqual(neighbors)
})

test.each(topologyNames)('a %s of any size is symmetric and connected', { tags: 'slow' }, (name) => {
  for (let count = 1; count <= 26; count++) {
    const topology = createTopology(name, listServers(count))
    const reached = new Set(['n0'])
    for (const id of reached) {
      for (const neighbor of topology[id] ?? []) {
        expect(topology[neighbor]).toContain(id)
        reached.add(neighbor)
      }
    }
    expect(reached.size).toBe(count)
  }
})

test('with any seed, a nemesis partitions a run of 20 s for at least 5 s, and heals it by the end', () => {
  for (let seed = 0; seed < 100; seed++) {
    const schedule = { servers: listServers(2), seed, faultMs: 10_000, isStaggered: true, untilMs: 20_000 }
    const times = planRandomFaults({ kinds: ['partition'], ...schedule }).flatMap((fault) =>
      fault.choose(undefined).map(({ atMs }) => atMs),
    )
    expect(Number(times[1]) - Number(times[0])).toBeGreaterThanOrEqual(5000)
    expect(times.at(-1)).toBeLessThanOrEqual(20_000)
  }
})
