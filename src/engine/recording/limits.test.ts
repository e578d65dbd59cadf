import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { withFileDefaults } from '#engine/simulator/scenario/defaults.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { StdioLine } from './maelstrom-lines.ts'
import { encodeTape, loadRecordedProtocol, withRecordingDigest } from './recording-file.ts'
import type { RecordingConfig } from './spec.ts'

type Exchange = readonly [atMs: number, to: string, request: object, response: object | undefined, tookMs?: number]

const send = (atMs: number, node: string, dest: string, body: object): StdioLine => ({
  at: atMs * 1000,
  node,
  stream: 'stdout',
  text: JSON.stringify({ src: node, dest, body }),
})
const broadcast = (atMs: number, value: number): Exchange => [
  atMs,
  'n1',
  { op: 'broadcast', value },
  { type: 'broadcast_ok' },
]
const read = (atMs: number, to: string, messages?: readonly number[], tookMs = 1): Exchange => [
  atMs,
  to,
  { op: 'read' },
  messages && { type: 'read_ok', messages },
  tookMs,
]

/** Checks a broadcast in which a response takes 1 ms by default, and n1 sends three messages to n2. */
function check(exchanges: readonly Exchange[], knobs: Partial<RecordingConfig>) {
  const lines = exchanges.flatMap(([atMs, to, request, response, tookMs = 1], i): StdioLine[] => [
    { at: atMs * 1000, node: 'c1', stream: 'request', text: JSON.stringify({ ...request, to }) },
    ...(response ? [send(atMs + tookMs, to, 'c1', { ...response, in_reply_to: i + 1 })] : []),
  ])
  const gossip = [1, 2, 3].map((atMs) => send(atMs, 'n1', 'n2', { type: 'gossip' }))
  const scenario = withRecordingDigest(
    withFileDefaults({
      protocol: 'recorded',
      nodes: 2,
      endMs: 1000,
      network: { delayMs: [0, 0] },
      knobs: { clientTimeoutMs: 5, ...knobs },
      checks: { also: ['all-know-in-the-end'], patienceMs: 100 },
      recording: { source: 'a test', workload: 'broadcast', tape: encodeTape([...gossip, ...lines]) },
    }) as Scenario,
  )
  return runScenarioHeadless(scenario, loadRecordedProtocol(scenario)).verdicts
}

/** The values are acknowledged at 11, 21 and 31 ms, and last missed at 0, 50 and 400 ms. */
const slowBroadcast = [
  broadcast(10, 0),
  broadcast(20, 1),
  broadcast(30, 2),
  read(40, 'n1', [0, 1, 2]),
  read(50, 'n2', [0]),
  read(400, 'n2', [0, 1]),
  read(500, 'n1', [0, 1, 2]),
  read(510, 'n2', [0, 1, 2]),
]

test.each([
  ['maxMedianLatencyMs', 29, 'median stable latency is 29 ms'],
  ['maxLatencyMs', 369, 'a read from n2 at 400 ms still missed'],
  ['maxMessagesPerOp', 3 / 8, '3 messages for 8 requests'],
])('%s holds at %d, and is violated below', (knob, value, why) => {
  expect(check(slowBroadcast, { [knob]: value })[1]).toMatchObject({ holds: true })
  const violated = { holds: false, why: expect.stringContaining(why) }
  expect(check(slowBroadcast, { [knob]: value - 0.01 })[1]).toMatchObject(violated)
})

test.each([
  [368, null],
  [360, false],
])('if a read waited 3 ms, a latency of 369 ms with a limit of %d ms gives %s', (maxLatencyMs, holds) => {
  expect(check(slowBroadcast.with(4, read(50, 'n2', [0], 4)), { maxLatencyMs })[1]).toMatchObject({ holds })
})

test.each([
  [1, false],
  [0.9, false],
  [0.8, true],
])('with one timeout in nine requests, an availability of %d gives %s', (availability, holds) => {
  expect(check([...slowBroadcast, read(600, 'n1')], { availability })[1]).toMatchObject({
    check: 'availability',
    holds,
  })
})

test('a final read of a broadcast may list a value twice', () => {
  expect(check([broadcast(10, 0), read(200, 'n1', [0, 0]), read(210, 'n2', [0])], {})).toMatchObject([{ holds: true }])
})

test('only the final reads must be complete', () => {
  const early = [broadcast(10, 0), read(300, 'n2', [])]
  const late = broadcast(310, 1)
  const withFinalRead = (values: number[]) =>
    check([...early, late, read(500, 'n1', values), read(510, 'n2', [0, 1])], {})
  expect([...withFinalRead([0, 1]), ...withFinalRead([0])]).toMatchObject([{ holds: true }, { holds: false }])
})

test('a run without faults does not pass if one server leaves most of its requests unanswered', () => {
  const timeouts = [600, 610].map((atMs) => read(atMs, 'n2'))
  const why = expect.stringContaining('2 of the 3 requests to n2')
  expect(check([broadcast(10, 0), read(200, 'n1', [0]), read(210, 'n2', [0]), ...timeouts], {})).toMatchObject([
    { holds: null, why },
  ])
})
