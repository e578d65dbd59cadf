import { describe, expect, it } from 'vitest'
import { median, percentile } from './metrics.ts'
import { fakeFollowerState, fakeLeaderState, FakeRun, fakeProtocol } from './testing/fake-run.ts'

describe('leaderlessMs', () => {
  const leaderlessMs = (run: FakeRun, atMs: number): number | null | undefined =>
    run.metric('leaderlessMs', run.inputAt(atMs))

  it('counts the time between leaders, but not before the first election', () => {
    const run = new FakeRun(['n1', 'n2'])
    run.applyEvent(150, 'n1', 'elected', { leaf: fakeLeaderState })
    expect(leaderlessMs(run, 1000)).toBe(0)
    run.applyEvent(1000, 'n1', 'crash', { up: 'down' })
    expect(leaderlessMs(run, 1100)).toBe(100)
    run.applyEvent(1157, 'n2', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(2000, 'n2', 'stepDown', { leaf: fakeFollowerState })
    run.applyEvent(2010, 'n2', 'elected', { leaf: fakeLeaderState })
    expect(leaderlessMs(run, 5000)).toBe(167)
  })

  it('counts no gap while a stale leader overlaps with a new one', () => {
    const run = new FakeRun(['n1', 'n2'])
    run.applyEvent(100, 'n1', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(200, 'n2', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(300, 'n1', 'stepDown', { leaf: fakeFollowerState })
    expect(leaderlessMs(run, 1000)).toBe(0)
  })

  it('counts to the end if no leader follows, and the whole run if there never was one', () => {
    const run = new FakeRun(['n1', 'n2'])
    expect(leaderlessMs(run, 5000)).toBe(5000)
    run.applyEvent(100, 'n1', 'elected', { leaf: fakeLeaderState })
    run.applyEvent(1000, 'n1', 'crash', { up: 'down' })
    expect(leaderlessMs(run, 5000)).toBe(4000)
  })

  it('is null for a protocol without leaders', () => {
    const view = () => ({ kind: 'other' as const, label: '' })
    expect(leaderlessMs(new FakeRun(['n1'], { ...fakeProtocol, view }), 5000)).toBeNull()
  })
})

describe('client metrics', () => {
  it('computes latency from acknowledged writes only, and counts each outcome', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', value: 1, from: 0, to: 4 })
    run.addOperation({ id: 'w2', value: 2, from: 10, to: 34 })
    run.addOperation({ id: 'w3', value: 3, from: 40, to: 1040, outcome: 'unknown' })
    run.addOperation({ id: 'w4', value: 4, from: 1100, to: 1104, outcome: 'failed' })
    run.addOperation({ id: 'r1', op: 'read', from: 1200, to: 1300, response: [1, 2] })
    run.addOperation({ id: 'w5', value: 5, from: 1400 })
    const input = run.inputAt(2000)
    const read = (id: string) => run.metric(id, input)
    expect([read('ackLatencyMs'), read('ackLatencyP99Ms')]).toEqual([14, 24])
    expect([read('ok'), read('failed'), read('unknown')]).toEqual([3, 1, 1])
  })

  it("counts an open request's wait up to the current time", () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', value: 1, from: 0, to: 400 })
    run.addOperation({ id: 'w2', value: 2, from: 1000 })
    const longest = (atMs: number) => run.metric('longestWaitMs', run.inputAt(atMs))
    expect([longest(1100), longest(3000)]).toEqual([400, 2000])
  })

  it('ignores requests whose client does not wait for a response', () => {
    const run = new FakeRun(['n1'])
    run.addOperation({ id: 'w1', value: 1, from: 10, to: 10, outcome: 'unknown' })
    const read = (id: string) => run.metric(id, run.inputAt(2000))
    expect(read('unknown')).toBe(0)
    expect([read('longestWaitMs'), read('availability'), read('timeToRestoreMs')]).toEqual([null, null, null])
  })

  it('uses nearest-rank percentiles, and averages the middle two values for the median', () => {
    const sorted = [1, 2, 3, 4]
    expect([median(sorted), median([1, 2, 9]), median([])]).toEqual([2.5, 2, null])
    expect([50, 75, 76, 99, 100].map((percent) => percentile(sorted, percent))).toEqual([2, 3, 4, 4, 4])
    expect(percentile([], 99)).toBeNull()
  })
})
