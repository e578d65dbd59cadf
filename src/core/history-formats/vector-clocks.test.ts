import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { isBefore, readClockedLog, runsIn, type LogEvent } from './read-shiviz.ts'
import { findClockConflict, hideHosts } from './vector-clocks.ts'

const hosts = ['a', 'b', 'c', 'd']

/** The log of an execution in which each event may receive from any earlier event. Some events are not logged. */
const logs = fc
  .array(fc.record({ host: fc.constantFrom(...hosts), from: fc.nat(40), isLogged: fc.nat(5) }), {
    maxLength: 25,
    size: 'max',
  })
  .map((steps) => {
    const clocks: Readonly<Record<string, number>>[] = []
    const lines = steps.flatMap(({ host, from, isLogged }, i) => {
      const own = clocks.findLast((_, j) => steps[j]?.host === host) ?? {}
      const countOf = (each: string) => Math.max(own[each] ?? 0, clocks[from]?.[each] ?? 0) + Number(each === host)
      clocks.push(Object.fromEntries(hosts.map((each) => [each, countOf(each)])))
      return isLogged ? [`${host} ${JSON.stringify(clocks.at(-1))} event ${i}`] : []
    })
    return readClockedLog(lines.join('\n'))
  })

test('the clocks of a real execution have no conflict', () => {
  fc.assert(fc.property(logs, ({ events }) => findClockConflict(events) === undefined))
})

test('hiding hosts preserves happens-before among the remaining events', () => {
  fc.assert(
    fc.property(logs, fc.subarray(hosts), (log, hidden) => {
      const { events } = hideHosts(log, new Set(hidden))
      const kept = log.events.filter(({ host }) => !hidden.includes(host))
      expect(events.map(({ text }) => text)).toEqual(kept.map(({ text }) => text))
      // Follow only what the chart draws: lanes and edges.
      const ancestors: ReadonlySet<number>[] = []
      for (const [i, { host, from, depth }] of events.entries()) {
        const parents = [...from, events.findLastIndex((other, j) => j < i && other.host === host)].filter(
          (j) => j >= 0,
        )
        ancestors.push(new Set(parents.flatMap((j) => [j, ...(ancestors[j] ?? [])])))
        const expected = kept.flatMap((other, j) => (isBefore(other, kept[i] as LogEvent) ? [j] : []))
        expect(ancestors[i]).toEqual(new Set(expected))
        expect(expected.every((j) => (events[j]?.depth ?? 0) < depth)).toBe(true)
      }
    }),
  )
})

test('without a conflict, happens-before is a strict partial order', () => {
  const event = fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.record({ a: fc.nat(2), b: fc.nat(2), c: fc.nat(2) }))
  fc.assert(
    fc.property(fc.array(event, { maxLength: 4 }), (drawn) => {
      const { events } = readClockedLog(drawn.map(([host, clock]) => `${host} ${JSON.stringify(clock)} x`).join('\n'))
      if (findClockConflict(events)) return true
      return events.every((a) =>
        events.every((b) => !isBefore(a, b) || events.every((c) => !isBefore(b, c) || isBefore(a, c))),
      )
    }),
    { numRuns: 1000 },
  )
})

test.each([
  ['cycle', ['left {"left":1, "right":1} x', 'right {"left":1, "right":1} x']],
  ['decrease', ['b {"b":1} x', 'a {"a":1, "b":1} x', 'a {"a":2} forgets b']],
  ['decrease', ['a {"a":1} x', 'b {"a":1, "b":1} x', 'c {"b":1, "c":1} lacks a']],
])('finds a %s in %j', (kind, lines) => {
  expect(findClockConflict(readClockedLog(lines.join('\n')).events)).toMatchObject({ kind })
})

test('no run of a file is dropped', () => {
  const text = ['a {"a":1} one', '=== run ===', 'a {"a":1} two', '=== run ===', 'a {"a":1} matches (?<x>.)']
  const runs = runsIn(text.join('\n')).map((run) => [run.name, readClockedLog(run.text).events.length])
  expect(runs).toEqual([['unnamed', 1], ['run', 1], ['run (2)', 1]]) // prettier-ignore
})

test.each(['{"a":-1}', '{"a":1.5}', '{"a":1,"b":"1"}'])(
  'reports %s even if it is the only clock of its host',
  (clock) => {
    expect(readClockedLog(`a ${clock} x\nb {"b":1} y`).unread).toMatchObject([{ line: 1 }])
  },
)
