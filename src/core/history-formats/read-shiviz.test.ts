import { describe, expect, test } from 'vitest'
import { isBefore, isClockedLog, readClockedLog, runsIn } from './read-shiviz.ts'

const brief = (text: string) =>
  readClockedLog(text).events.map(({ host, text: what, from, depth }) => [host, what, from, depth])

const told = [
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

describe('what happened stands', () => {
  test.each([
    ['behind the clock', (host: string, clock: string, what: string) => `${host} ${clock} ${what}`],
    ['below it', (host: string, clock: string, what: string) => `${host} ${clock}\n${what}`],
    ['above it', (host: string, clock: string, what: string) => `${what}\n${host} ${clock}`],
  ])('%s', (_, write) => {
    const text = told.map(([host, clock, what]) => write(host, clock, what)).join('\n')
    expect(isClockedLog(text)).toBe(true)
    expect(brief(text)).toEqual(events)
  })
})

describe('a log that says itself how it is to be read', () => {
  test.each([
    [
      String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`,
      (host: string, clock: string, what: string) => `${host} ${clock}\n${what}`,
    ],
    [
      String.raw`^(?<event>.*)\n\/\\ Host = (?<host>.*)\n\/\\ Clock = "(?<clock>.*)"`,
      (host: string, clock: string, what: string) =>
        `${what}\n/\\ Host = ${host}\n/\\ Clock = "${clock.replaceAll('"', String.raw`\"`)}"\n/\\ colour = white`,
    ],
  ])('%s', (pattern, write) => {
    const text = [pattern, '', ...told.map((each) => write(each[0], each[1], each[2]))].join('\n')
    expect(isClockedLog(text)).toBe(true)
    expect(brief(text)).toEqual(events)
    expect(readClockedLog(text).unread).toEqual([])
  })

  test('names what does not fit', () => {
    const log = [
      String.raw`^\w+ (?<host>\w+) (?<clock>{.*}) (?<event>.*)`,
      '',
      'INFO a {"a":1} one',
      'a {"a":2} two',
      'INFO a {"b":1} three',
    ]
    expect(readClockedLog(log.join('\n')).unread).toEqual([
      { line: 4, why: 'it is not as the first line says' },
      { line: 5, why: 'the clock does not count a itself' },
    ])
  })
})

test('several runs in one file are read one by one, with the lines of the file', () => {
  const text = ['=== first ===', 'a {"a":1} one', '=== second ===', 'a {"a":1} two'].join('\n')
  const runs = runsIn(text).map((run) => [run.name, readClockedLog(run.text).events] as const)
  expect(runs.map(([name, [event]]) => [name, event?.text, event?.line])).toEqual([
    ['first', 'one', 2],
    ['second', 'two', 4],
  ])
  const log = [String.raw`(?<host>\w+) (?<clock>{.*}) (?<event>.*)`, '^# (?<trace>.*)', '# only', 'a {"a":1} one']
  expect(runsIn(log.join('\n')).map(({ name }) => name)).toEqual(['only'])
})

test('names stand in brackets and behind paths too, as actors have them', () => {
  const text = told.map(([host, clock, what]) => `[INFO] [akka://cart/user/${host}] ${clock} ${what}`).join('\n')
  expect(isClockedLog(text)).toBe(true)
  expect(brief(text)).toEqual(events)
})

test('who could have influenced whom is told by the clocks alone', () => {
  const [start, other, sent, received] = readClockedLog(told.map((each) => each.join(' ')).join('\n')).events
  expect(start && received && isBefore(start, received)).toBe(true)
  expect(other && sent && (isBefore(other, sent) || isBefore(sent, other))).toBe(false)
})

test('lines that cannot be read are named; braces in what is told are no clock', () => {
  const { events: read, unread } = readClockedLog(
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
  expect(read.map(({ text }) => text)).toEqual(['one', 'got {"term":2}', 'two'])
  expect(unread).toEqual([
    { line: 3, why: 'event 1 of a stands in line 1 already' },
    { line: 4, why: 'the clock does not count b itself' },
    { line: 5, why: 'its clock is cut off' },
    { line: 6, why: 'its clock cannot be read' },
  ])
})

test('a clock without a name before it is named, wherever what happened stands', () => {
  const unreadIn = (...lines: readonly string[]) => readClockedLog(lines.join('\n')).unread
  const why = 'no name stands before its clock'
  expect(unreadIn('opened', '{"till":1}', 'sold', 'till {"till":2, "bank":1}')).toEqual([{ line: 2, why }])
  expect(unreadIn('till {"till":1}', 'opened', '{"till":2, "bank":1}', 'sold')).toEqual([{ line: 3, why }])
  expect(unreadIn('till {"till":1} opened', '{"till":2} sold')).toEqual([{ line: 2, why }])
  expect(unreadIn('till {"till":1} opened', 'shop {"till":2} sold')).toEqual([
    { line: 2, why: 'the clock does not count shop itself' },
  ])
  expect(unreadIn('till {"till":1}', '{"price":2}')).toEqual([])
})

test('what was not logged hides no cause: the last event that was is one', () => {
  const log = ['a {"a":1} one', 'b {"b":1, "a":1} two', 'a {"a":7, "b":5} three', 'c {"c":1, "a":6} four']
  expect(brief(log.join('\n'))).toEqual([
    ['a', 'one', [], 0],
    ['b', 'two', [0], 1],
    ['c', 'four', [0], 1],
    ['a', 'three', [1], 2],
  ])
})

test('what a run leaves for ShiViz is read whole', () => {
  const clocks = ['n1 {"n1":1}', '0 ms: starts', 'n1 {"n1":2}', '5 ms: n1 {"term":1,"to":["n2"]}']
  expect(brief(clocks.join('\n'))).toEqual([
    ['n1', '0 ms: starts', [], 0],
    ['n1', '5 ms: n1 {"term":1,"to":["n2"]}', [], 1],
  ])
})

test.each([
  '{:process 0, :type :invoke, :f :read}',
  '{"ops":[]}',
  'INFO  jepsen.util - 0\t:invoke\t:read\tnil',
  ':nemesis\t:info\t:start\t{"n1" #{"n2"}}',
])('%s is none', (text) => expect(isClockedLog(text)).toBe(false))

test('ten thousand runs in one file are counted at once', () => {
  const before = process.cpuUsage()
  expect(runsIn('=== one ===\na {"a":1} one\n'.repeat(10_000))).toHaveLength(10_000)
  expect(process.cpuUsage(before).user / 1000).toBeLessThan(1000)
})
