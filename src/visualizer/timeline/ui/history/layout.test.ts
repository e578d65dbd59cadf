import { describe, expect, test } from 'vitest'
import {
  layOutCallBars,
  getHistoryTimeRange,
  getLegibleHistoryZoom,
  layOutHistoryRows,
  buildHistoryRows,
} from './layout.ts'
import { createTestWriteCall as write, createTestRegisterHistory as history } from './testing/call-builders.ts'

const identity = (process: string) => process
const buildRows = (calls: Parameters<typeof history>[0]) => buildHistoryRows(history(calls), identity, [])

describe('buildHistoryRows', () => {
  test('a client that continues as a new process keeps its row and ends its unknown call', () => {
    const calls = [write('a', 'c1', 1), write('b', 'c2', 2, 9), write('c', 'c1 (2)', 5, 7)]
    const rows = buildHistoryRows(history(calls), (process) => process.slice(0, 2), [])
    const spans = rows.map(({ name, bars }) => [name, ...bars.map(({ from, to }) => `${from}–${to}`)].join(' '))
    expect(spans).toEqual(['c1 1–5 5–7', 'c2 2–9'])
  })

  test("a call ends at its late response, or at the client's next call if that is earlier", () => {
    const calls = [write('a', 'c1', 1), write('b', 'c2', 1), write('c', 'c1', 5, 7)]
    const rows = buildHistoryRows(history(calls), identity, [], ({ outcome }) =>
      outcome === 'unknown' ? { at: 6, text: '' } : undefined,
    )
    expect(rows.map(({ bars }) => bars.map(({ to }) => to))).toEqual([[5, 7], [6]])
  })

  test('sorts rows numerically and includes clients without calls', () => {
    const rows = buildHistoryRows(history([write('a', '10', 1, 2), write('b', '9', 3, 4)]), identity, ['11'])
    expect(rows.map(({ name }) => name)).toEqual(['9', '10', '11'])
  })
})

test('the extent covers all known times, with padding', () => {
  const [from, to] = getHistoryTimeRange(history([write('a', 'p', 100, 200), write('b', 'q', 150)]))
  expect([from, to]).toEqual([98, 202])
  expect(getHistoryTimeRange(history([]))).toEqual([0, 1])
})

describe('getLegibleHistoryZoom', () => {
  const createCalls = (count: number) => Array.from({ length: count }, (_, i) => write(`${i}`, 'p', i * 10, i * 10 + 5))

  test('is 1 for few calls, a power of two for many, and higher in a narrow view', () => {
    expect(getLegibleHistoryZoom(buildRows(createCalls(5)), [0, 50], 1000, 80)).toBe(1)
    expect(getLegibleHistoryZoom(buildRows(createCalls(40)), [0, 400], 1000, 80)).toBe(4)
    expect(getLegibleHistoryZoom(buildRows(createCalls(40)), [0, 400], 300, 80)).toBe(16)
  })

  test('is 1 if the width is not positive or all calls start at once', () => {
    expect(getLegibleHistoryZoom(buildRows(createCalls(40)), [0, 400], -20, 80)).toBe(1)
    expect(getLegibleHistoryZoom(buildRows([write('a', 'p', 5, 6), write('b', 'p', 5, 6)]), [0, 9], 300, 80)).toBe(1)
  })
})

describe('layOutCallBars', () => {
  const [row] = buildRows(Array.from({ length: 100_000 }, (_, i) => write(`${i}`, 'p', i * 10, i * 10 + 5)))
  const draw = (scale: number, left: number, right: number, isPinned: (id: string) => boolean = () => false) =>
    row ? layOutCallBars(row, { scale, origin: 0, left, right }, isPinned) : { bars: [], clusters: [] }

  test('returns the bars in the window, including partly visible ones', () => {
    expect(draw(1, 502, 525).bars.map(({ bar, x, width, labelWidth }) => [bar.call.id, x, width, labelWidth])).toEqual([
      ['50', 500, 6, 10],
      ['51', 510, 6, 10],
      ['52', 520, 6, 5],
    ])
  })

  test('merges bars that are too narrow into one cluster', { tags: 'slow' }, () => {
    const all = draw(0.001, 0, 1000)
    expect(all.bars).toHaveLength(0)
    expect(all.clusters).toEqual([{ x: 0, width: expect.closeTo(1000, 0) as number }])
  })

  test('draws a bounded number of bars if all are pinned', () => {
    expect(draw(0.001, 0, 1000, () => true).bars.length).toBeLessThan(500)
  })

  test('does not merge a pinned bar', () => {
    expect(draw(0.001, 0, 1000, (id) => id === '777').bars.map(({ bar }) => bar.call.id)).toEqual(['777'])
  })
})

test('lays out only the visible rows out of a thousand', () => {
  const rows = buildRows(Array.from({ length: 1000 }, (_, i) => write(`${i}`, `${i}`, i, i + 1)))
  const layout = layOutHistoryRows(rows, 6, { rowHeight: 44, axisHeight: 22 })
  expect(layout.height).toBe(6 + 1000 * 44 + 22)
  const view = { width: 500, height: 440, left: 0, top: 22_000 }
  const visible = layout.getVisibleRows(view, { scale: 1, origin: 0, left: 0, right: 500 }, () => false)
  expect(visible.length).toBeLessThan(25)
  expect(visible[0]?.top).toBeLessThanOrEqual(22_000)
  expect(visible.at(-1)?.top).toBeGreaterThanOrEqual(22_000 + 440)
})
