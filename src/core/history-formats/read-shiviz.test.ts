import { describe, expect, test } from 'vitest'
import { shivizEventHappensBefore, isShivizLog, readShivizLog, splitShivizRuns } from './read-shiviz.ts'

const summarize = (text: string) =>
  readShivizLog(text).events.map(({ host, text: label, from, depth }) => [host, label, from, depth])

const entries = [
  ['a', '{"a":1}', 'starts'],
  ['b', '{"b":1}', 'starts'],
  ['a', '{"a":2}', 'sends'],
  ['b', '{"b":2,"a":2}', 'receives'],
  ['c', '{"c":1,"b":2,"a":2}', 'hears of both'],
] as const
const events = [
  ['a', 'starts', [], 0],
  ['b', 'starts', [], 0],
  ['a', 'sends', [], 1],
  ['b', 'receives', [2], 2],
  ['c', 'hears of both', [3], 3],
]

describe('position of the event text', () => {
  test.each([
    ['after the clock', (host: string, clock: string, label: string) => `${host} ${clock} ${label}`],
    ['on the next line', (host: string, clock: string, label: string) => `${host} ${clock}\n${label}`],
    ['on the previous line', (host: string, clock: string, label: string) => `${label}\n${host} ${clock}`],
  ])('%s', (_, write) => {
    const text = entries.map(([host, clock, label]) => write(host, clock, label)).join('\n')
    expect(isShivizLog(text)).toBe(true)
    expect(summarize(text)).toEqual(events)
  })
})

describe('a log with a pattern in its first line', () => {
  test.each([
    [
      String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`,
      (host: string, clock: string, label: string) => `${host} ${clock}\n${label}`,
    ],
    [
      String.raw`^(?<event>.*)\n\/\\ Host = (?<host>.*)\n\/\\ Clock = "(?<clock>.*)"`,
      (host: string, clock: string, label: string) =>
        `${label}\n/\\ Host = ${host}\n/\\ Clock = "${clock.replaceAll('"', String.raw`\"`)}"\n/\\ colour = white`,
    ],
  ])('%s', (pattern, write) => {
    const text = [pattern, '', ...entries.map((entry) => write(entry[0], entry[1], entry[2]))].join('\n')
    expect(isShivizLog(text)).toBe(true)
    expect(summarize(text)).toEqual(events)
    expect(readShivizLog(text).skipped).toEqual([])
  })

  test('reports lines that do not match the pattern or have an invalid clock', () => {
    const log = [
      String.raw`^\w+ (?<host>\w+) (?<clock>{.*}) (?<event>.*)`,
      '',
      'INFO a {"a":1} one',
      'a {"a":2} two',
      'INFO a {"b":1} three',
    ]
    expect(readShivizLog(log.join('\n')).skipped).toEqual([
      { line: 4, why: 'it does not match the pattern on the first line' },
      { line: 5, why: 'its vector clock has no entry for a itself' },
    ])
  })
})

test('splits a file into runs and keeps the original line numbers', () => {
  const text = ['=== first ===', 'a {"a":1} one', '=== second ===', 'a {"a":1} two'].join('\n')
  const runs = splitShivizRuns(text).map((run) => [run.name, readShivizLog(run.text).events] as const)
  expect(runs.map(([name, [event]]) => [name, event?.text, event?.line])).toEqual([
    ['first', 'one', 2],
    ['second', 'two', 4],
  ])
  const log = [String.raw`(?<host>\w+) (?<clock>{.*}) (?<event>.*)`, '^# (?<trace>.*)', '# only', 'a {"a":1} one']
  expect(splitShivizRuns(log.join('\n')).map(({ name }) => name)).toEqual(['only'])
})

test('extracts host names from bracketed actor paths', () => {
  const text = entries.map(([host, clock, label]) => `[INFO] [akka://cart/user/${host}] ${clock} ${label}`).join('\n')
  expect(isShivizLog(text)).toBe(true)
  expect(summarize(text)).toEqual(events)
})

test('derives happens-before from the vector clocks', () => {
  const [start, other, sent, received] = readShivizLog(entries.map((entry) => entry.join(' ')).join('\n')).events
  expect(start && received && shivizEventHappensBefore(start, received)).toBe(true)
  expect(other && sent && (shivizEventHappensBefore(other, sent) || shivizEventHappensBefore(sent, other))).toBe(false)
})

test('reports invalid lines and does not mistake JSON in event text for a clock', () => {
  const { events: parsed, skipped } = readShivizLog(
    [
      'a {"a":1} one',
      'b {"b":1} got {"term":2}',
      'a {"a":1} again',
      'b {"a":1} whose',
      'b {"b":2,',
      'b {"b":x} odd',
      'a {"a":2} two',
    ].join('\n'),
  )
  expect(parsed.map(({ text }) => text)).toEqual(['one', 'got {"term":2}', 'two'])
  expect(skipped).toEqual([
    { line: 3, why: 'event 1 of a already appears on line 1' },
    { line: 4, why: 'its vector clock has no entry for b itself' },
    { line: 5, why: 'its vector clock is truncated' },
    { line: 6, why: 'its vector clock is invalid' },
  ])
})

test('reports a clock without a host in every line layout', () => {
  const getSkipped = (...lines: readonly string[]) => readShivizLog(lines.join('\n')).skipped
  const why = 'there is no host name before its vector clock'
  expect(getSkipped('opened', '{"till":1}', 'sold', 'till {"till":2, "bank":1}')).toEqual([{ line: 2, why }])
  expect(getSkipped('till {"till":1}', 'opened', '{"till":2, "bank":1}', 'sold')).toEqual([{ line: 3, why }])
  expect(getSkipped('till {"till":1} opened', '{"till":2} sold')).toEqual([{ line: 2, why }])
  expect(getSkipped('till {"till":1} opened', 'shop {"till":2} sold')).toEqual([
    { line: 2, why: 'its vector clock has no entry for shop itself' },
  ])
  expect(getSkipped('till {"till":1}', '{"price":2}')).toEqual([])
})

test('links to the latest logged event when the sending event is missing', () => {
  const log = ['a {"a":1} one', 'b {"b":1, "a":1} two', 'a {"a":7, "b":5} three', 'c {"c":1, "a":6} four']
  expect(summarize(log.join('\n'))).toEqual([
    ['a', 'one', [], 0],
    ['b', 'two', [0], 1],
    ['c', 'four', [0], 1],
    ['a', 'three', [1], 2],
  ])
})

test("reads the format of Faultline's ShiViz export", () => {
  const clocks = ['n1 {"n1":1}', '0 ms: starts', 'n1 {"n1":2}', '5 ms: n1 {"term":1,"to":["n2"]}']
  expect(summarize(clocks.join('\n'))).toEqual([
    ['n1', '0 ms: starts', [], 0],
    ['n1', '5 ms: n1 {"term":1,"to":["n2"]}', [], 1],
  ])
})

test.each([
  '{:process 0, :type :invoke, :f :read}',
  '{"ops":[]}',
  'INFO  jepsen.util - 0\t:invoke\t:read\tnil',
  ':nemesis\t:info\t:start\t{"n1" #{"n2"}}',
])('does not detect %s as a ShiViz log', (text) => expect(isShivizLog(text)).toBe(false))

test('splits 10,000 runs', () => {
  expect(splitShivizRuns('=== one ===\na {"a":1} one\n'.repeat(10_000))).toHaveLength(10_000)
})
