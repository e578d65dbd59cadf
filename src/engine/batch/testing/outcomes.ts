import { censoredLowerBound, isCensoredNumber, type CensoredNumber } from '../metric-sample.ts'
import type { BatchRunOutcome } from '../run-outcome.ts'

export const fakeOutcomeWithMetric = (amount: CensoredNumber | null, seed: number): BatchRunOutcome => ({
  seed,
  checksum: '',
  verdicts: [],
  measures: [amount === null ? null : censoredLowerBound(amount)],
  ...(amount !== null && isCensoredNumber(amount) && { notYet: { 0: amount.atLeast } }),
})
