import fc from 'fast-check'
import { expect, test } from 'vitest'
import { countCompletedCalls, countUndelivered, getTimeBins, type TimeBins } from './time-bins.ts'
import { callEvent, deliverEvent, lossEvent, returnEvent, binEvents } from './testing/trace-events.ts'
import { runLibraryScenario } from '../../narration/testing/sample-runs.ts'

const binIndexes = (bins: TimeBins) => Array.from({ length: bins.lastBin + 1 }, (_, bin) => bin)

test('counts a call once by outcome, in the bin where it ends, ignoring late responses', () => {
  const bins = binEvents(300, [
    callEvent(10, 'a'),
    returnEvent(40, 'a'),
    callEvent(50, 'b'),
    returnEvent(100, 'b', 'unknown'),
    callEvent(110, 'c'),
    returnEvent(120, 'b', 'ok', true),
    returnEvent(199, 'c', 'failed'),
  ])
  expect(binIndexes(bins).map((bin) => bins.countsOf(bin))).toMatchObject([
    { ok: 1, failed: 0, unknown: 0 },
    { ok: 0, failed: 1, unknown: 1 },
    { ok: 0, failed: 0, unknown: 0 },
  ])
})

test('ignores a call that the client did not wait for', () => {
  const bins = binEvents(100, [callEvent(10, 'a'), returnEvent(10, 'a', 'unknown'), returnEvent(30, 'a', 'ok', true)])
  expect(countCompletedCalls(bins.total) + bins.completed.length + bins.open.size).toBe(0)
})

test('counts messages by delivery result, with the final instant in the last bin', () => {
  const bins = binEvents(200, [
    deliverEvent(0),
    deliverEvent(99),
    lossEvent(100, 'blocked'),
    lossEvent(150, 'refused'),
    deliverEvent(200),
  ])
  expect(binIndexes(bins).map((bin) => bins.countsOf(bin))).toMatchObject([
    { delivered: 2, blocked: 0, refused: 0 },
    { delivered: 1, blocked: 1, refused: 1 },
  ])
})

test('counts a call as open in each bin that it fully spans', () => {
  const bins = binEvents(700, [callEvent(100, 'a'), returnEvent(400, 'a'), callEvent(450, 'b')])
  const open = (knownMs: number) => binIndexes(bins).map((bin) => bins.openThrough(bin, knownMs * 1000))
  expect(open(599)).toEqual([0, 1, 1, 1, 0, 0, 0])
  expect(open(600)).toEqual([0, 1, 1, 1, 0, 1, 0])
  expect(open(700)).toEqual([0, 1, 1, 1, 0, 1, 1])
})

test('counts a call that is still open at the end of the run in the last bin', () => {
  const bins = binEvents(200, [callEvent(150, 'a')])
  expect(bins.openThrough(1, 199_000)).toBe(0)
  expect(bins.openThrough(1, 200_000)).toBe(1)
})

for (const id of ['E1', 'E3', 'F3']) {
  test(`${id}: counts every call and message exactly once at any bin width`, async () => {
    const { timeline, plan } = await runLibraryScenario(id)
    const countKind = (kind: string) => timeline.trace.filter((event) => event.kind === kind).length
    const returnCount = timeline.trace.filter((event) => event.kind === 'return' && !event.late).length
    const callCount = timeline.trace.filter((event) => event.kind === 'call' && !event.operator).length
    for (const width of [20_000, 50_000, 700_000]) {
      const bins = getTimeBins(timeline, timeline.frontier, width)
      const sum = (count: (bin: number) => number) => binIndexes(bins).reduce((total, bin) => total + count(bin), 0)
      expect(sum((bin) => countCompletedCalls(bins.countsOf(bin)))).toBe(returnCount)
      expect(sum((bin) => bins.countsOf(bin).delivered)).toBe(countKind('deliver'))
      expect(sum((bin) => countUndelivered(bins.countsOf(bin)))).toBe(countKind('gone'))
      expect(bins.completed.length + bins.open.size).toBe(callCount)
      expect(bins.total).toMatchObject({ ok: bins.succeeded.length, delivered: countKind('deliver') })
      expect(bins.endOf(bins.lastBin)).toBe(plan.endsAt)
    }
  })
}

test('gives the same counts incrementally, after a rewind, and in one pass', async () => {
  const { timeline } = await runLibraryScenario('E3')
  const stateAt = (at: number) => {
    const { eventCount, total, completed, open } = getTimeBins(timeline, timeline.momentAt(at), 100_000)
    return { eventCount, total: { ...total }, ended: completed.length, open: [...open.keys()] }
  }
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 11_000_000 }), { minLength: 1, maxLength: 5 }), (times) => {
      const incremental = times.map(stateAt).at(-1)
      getTimeBins(timeline, timeline.momentAt(0), 100_000)
      expect(incremental).toEqual(stateAt(times.at(-1) ?? 0))
    }),
    { numRuns: 20 },
  )
})
