import { describe, expect, it } from 'vitest'
import { checkRunExpectations, checkBatchExpectations, type RunVerdictsAndMetrics } from './expectations.ts'

const result = (holds: boolean | null, ackedLost: number | null = 0): RunVerdictsAndMetrics => ({
  verdicts: [{ check: 'acked-writes-survive', title: '', holds, why: '', evidence: {} }],
  measures: { ackedLost },
})
const survives = { check: 'acked-writes-survive', holds: true }
const lost = { measure: 'ackedLost', min: 5, max: 10 }

describe('checkRunExpectations', () => {
  const met = (...args: Parameters<typeof checkRunExpectations>) =>
    checkRunExpectations(...args).map((outcome) => outcome.met)

  it('meets a check expectation if the verdict matches', () => {
    expect(met([survives], result(true))).toEqual([true])
    expect(met([survives], result(false))).toEqual([false])
    expect(met([{ ...survives, holds: false }], result(false))).toEqual([true])
  })

  it('meets no expectation with an undecided verdict', () => {
    expect(met([survives, { ...survives, holds: false }], result(null))).toEqual([false, false])
  })

  it('meets a metric expectation within an inclusive range, but never with null', () => {
    expect([4, 5, 10, 11, null].filter((value) => met([lost], result(true, value))[0])).toEqual([5, 10])
    expect(met([{ measure: 'ackedLost' }], result(true, null))).toEqual([false])
  })

  it('skips expectations that need a batch of runs', () => {
    expect(checkRunExpectations([{ ...survives, over: { seeds: 10 } }], result(false))).toEqual([])
  })

  it('describes the expected and the actual result', () => {
    expect(checkRunExpectations([survives, lost], result(null, 3)).map(({ why }) => why)).toEqual([
      'acked-writes-survive: expected: holds; actual: undecided',
      'ackedLost: expected: 5 to 10; actual: 3',
    ])
  })
})

describe('checkBatchExpectations', () => {
  const results = [result(true, 4), result(true, 6), result(false, 8), result(null, 10)]
  const met = (...expected: Parameters<typeof checkBatchExpectations>[0]) =>
    checkBatchExpectations(expected, results).map((outcome) => outcome.met)

  it('requires every run to meet an expectation without `over`', () => {
    expect(met(survives, { measure: 'ackedLost', min: 4 })).toEqual([false, true])
  })

  it('treats `share` as an inclusive range', () => {
    const share = (min: number, max: number) => met({ ...survives, over: { seeds: 4, share: [min, max] } })[0]
    expect([share(0.5, 1), share(0, 0.5), share(0.51, 1), share(0, 0.49)]).toEqual([true, true, false, false])
  })

  it('is undecided if a statistical range is missed with too few runs', () => {
    const isUndecided = (seeds: number, share: [number, number]) =>
      checkBatchExpectations([{ ...survives, over: { seeds, share } }], results)[0]?.isUndecided === true
    expect(isUndecided(100, [0.6, 0.7])).toBe(true)
    expect([isUndecided(4, [0.6, 0.7]), isUndecided(100, [1, 1])]).toEqual([false, false])
  })

  it('computes the mean over all runs', () => {
    const mean = (from: number, to: number) => met({ measure: 'ackedLost', over: { seeds: 4, mean: [from, to] } })[0]
    expect([mean(7, 7), mean(0, 6.9), mean(7.1, 9)]).toEqual([true, false, false])
  })

  it('fails a mean if one run has no value', () => {
    const expectation = { measure: 'ackedLost', over: { seeds: 2, mean: [0, 100] as [number, number] } }
    expect(checkBatchExpectations([expectation], [result(true, 1), result(true, null)])[0]?.met).toBe(false)
  })
})
