import { expect, test } from 'vitest'
import { checkBatchExpectations } from '../../core/checkers/expectations.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Expectation } from '../../core/engine/scenario.ts'
import { protocol } from '../../content/protocols/raft/protocol.ts'
import { scenario as f1 } from '../../content/scenarios/f1-raft-leader-election.ts'
import { runToEnd } from '../verdicts.ts'
import { getBatchPredictions, isPredictionMet } from './predictions.ts'
import { getOutcomeColumns, toRunOutcome } from './outcome.ts'

const fixed = applyVariant(f1, 'fixed')
const runs = Array.from({ length: 30 }, (_, i) => runToEnd(fixed, protocol, 1 + i))
const outcomes = runs.map(toRunOutcome)
const columns = getOutcomeColumns(protocol)

test('predictions for F1 are met or missed exactly as in the CLI', () => {
  const over = { seeds: 30 }
  const expectations: readonly Expectation[] = [
    ...fixed.expect.filter((expectation) => expectation.over !== undefined),
    { check: 'one-leader-per-term', holds: true, over: { ...over, share: [1, 1] } },
    { check: 'one-leader-per-term', holds: false, over: { ...over, share: [0.5, 1] } },
    { measure: 'leaderlessMs', over: { ...over, mean: [1, 2] } },
    { measure: 'splitVotes', max: 0, over: { ...over, share: [0, 0.1] } },
    { measure: 'splitVotes', min: 0, over: { ...over, share: [1, 1] } },
  ]
  const predictions = getBatchPredictions(expectations, columns, outcomes)
  expect(predictions.map(isPredictionMet)).toEqual(checkBatchExpectations(expectations, runs).map(({ met }) => met))
  expect(predictions.map((prediction) => prediction.statistic)).toEqual([
    'share',
    'mean',
    'mean',
    'share',
    'share',
    'mean',
    'share',
    'share',
  ])
  expect(predictions[3]?.actual).toBe(1)
})

test('ignores single-run expectations and has no actual values without runs', () => {
  expect(getBatchPredictions(f1.expect, columns, outcomes)).toEqual([])
  for (const prediction of getBatchPredictions(fixed.expect, columns, [])) {
    expect(prediction.actual).toBeNull()
    expect(isPredictionMet(prediction)).toBe(false)
  }
})

test('published values lie within the expected ranges', () => {
  const published = getBatchPredictions(fixed.expect, columns, outcomes).filter((prediction) => prediction.published)
  expect(published.map(({ statistic }) => statistic)).toEqual(['share', 'mean'])
  for (const { expected, published: known } of published) {
    expect(known?.value).toBeGreaterThanOrEqual(expected[0])
    expect(known?.value).toBeLessThanOrEqual(expected[1])
  }
})
