import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { shivizEventHappensBefore, readShivizLog, splitShivizRuns, type ShivizEvent } from './read-shiviz.ts'
import { findImpossibleVectorClocks, hideShivizHosts } from './shiviz-clock-analysis.ts'

const hosts = ['a', 'b', 'c', 'd']

/** Generates logs in which each event may receive from any earlier event. Some events are not logged. */
const logs = fc
  .array(fc.record({ host: fc.constantFrom(...hosts), from: fc.nat(40), isLogged: fc.nat(5) }), {
    maxLength: 25,
    size: 'max',
  })
  .map((steps) => {
    const clocks: Readonly<Record<string, number>>[] = []
    const lines = steps.flatMap(({ host, from, isLogged }, i) => {
      const previous = clocks.findLast((_, j) => steps[j]?.host === host) ?? {}
      const countOf = (name: string) => Math.max(previous[name] ?? 0, clocks[from]?.[name] ?? 0) + Number(name === host)
      clocks.push(Object.fromEntries(hosts.map((name) => [name, countOf(name)])))
      return isLogged ? [`${host} ${JSON.stringify(clocks.at(-1))} event ${i}`] : []
    })
    return readShivizLog(lines.join('\n'))
  })

test('the clocks of a real execution have no conflict', () => {
  fc.assert(fc.property(logs, ({ events }) => findImpossibleVectorClocks(events) === undefined))
})

test('hiding hosts preserves happens-before among the remaining events', () => {
  fc.assert(
    fc.property(logs, fc.subarray(hosts), (log, hidden) => {
      const { events } = hideShivizHosts(log, new Set(hidden))
      const visible = log.events.filter(({ host }) => !hidden.includes(host))
      expect(events.map(({ text }) => text)).toEqual(visible.map(({ text }) => text))
      // Follow only the host order and the message edges, which are what the diagram draws.
      const ancestors: ReadonlySet<number>[] = []
      for (const [i, { host, from, depth }] of events.entries()) {
        const parents = [...from, events.findLastIndex((other, j) => j < i && other.host === host)].filter(
          (j) => j >= 0,
        )
        ancestors.push(new Set(parents.flatMap((j) => [j, ...(ancestors[j] ?? [])])))
        const expected = visible.flatMap((other, j) =>
          shivizEventHappensBefore(other, visible[i] as ShivizEvent) ? [j] : [],
        )
        expect(ancestors[i]).toEqual(new Set(expected))
        expect(expected.every((j) => (events[j]?.depth ?? 0) < depth)).toBe(true)
      }
    }),
  )
})

test('without a conflict, happens-before is a strict partial order', () => {
  const event = fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.record({ a: fc.nat(2), b: fc.nat(2), c: fc.nat(2) }))
  fc.assert(
    fc.property(fc.array(event, { maxLength: 4 }), (entries) => {
      const { events } = readShivizLog(entries.map(([host, clock]) => `${host} ${JSON.stringify(clock)} x`).join('\n'))
      if (findImpossibleVectorClocks(events)) return true
      return events.every((a) =>
        events.every(
          (b) =>
            !shivizEventHappensBefore(a, b) ||
            events.every((c) => !shivizEventHappensBefore(b, c) || shivizEventHappensBefore(a, c)),
        ),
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
  expect(findImpossibleVectorClocks(readShivizLog(lines.join('\n')).events)).toMatchObject({ kind })
})

test('keeps unnamed runs and runs with duplicate names', () => {
  const text = ['a {"a":1} one', '=== run ===', 'a {"a":1} two', '=== run ===', 'a {"a":1} matches (?<x>.)']
  const runs = splitShivizRuns(text.join('\n')).map((run) => [run.name, readShivizLog(run.text).events.length])
  expect(runs).toEqual([['unnamed', 1], ['run', 1], ['run (2)', 1]]) // prettier-ignore
})

test.each(['{"a":-1}', '{"a":1.5}', '{"a":1,"b":"1"}'])(
  'reports %s even if it is the only clock of its host',
  (clock) => {
    expect(readShivizLog(`a ${clock} x\nb {"b":1} y`).skipped).toMatchObject([{ line: 1 }])
  },
)
