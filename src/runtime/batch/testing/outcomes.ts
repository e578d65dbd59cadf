import { censoredLowerBound, isCensored, type CensoredNumber } from '../metric-sample.ts'
import type { BatchRunOutcome } from '../run-outcome.ts'

export const fakeOutcomeWithMetric = (amount: CensoredNumber | null, seed: number): BatchRunOutcome => ({
  seed,
  checksum: '',
  verdicts: [],
  measures: [amount === null ? null : censoredLowerBound(amount)],
  ...(amount !== null && isCensored(amount) && { notYet: { 0: amount.atLeast } }),
})
