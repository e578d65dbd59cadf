import { countWithNoun } from '#engine/lib/format-text.ts'
import { microsToMs } from '#engine/simulator/protocol.ts'
import type { CheckerInput } from '../checker.ts'
import { isOpCarriedByMessage } from '../durability/write-durability.ts'
import type { StoredWritesHistory } from '../reducers/stored-writes.ts'
import { formatMicrosAsMs } from '../verdict-text.ts'

export const whyRunNotOver = ({ at, endsAt, awaitsScheduler }: CheckerInput): string | undefined => {
  if (endsAt === Infinity) return 'This guarantee is checked when a run ends, and a sandbox has no end.'
  if (at < endsAt) return `This guarantee is checked when the run ends at ${formatMicrosAsMs(endsAt)}.`
  return awaitsScheduler ? 'The run ended while messages or timers were still waiting for manual delivery.' : undefined
}

/** Returns why the run has not settled (still running, requests open, recent disk writes), or undefined. */
export function whyNotQuiescent(input: CheckerInput, { changedAt }: StoredWritesHistory): string | undefined {
  const { at, endsAt, quietUs, operations } = input
  if (at < endsAt || input.awaitsScheduler) return whyRunNotOver(input)
  const open = operations.filter(({ outcome }) => outcome === 'open').length
  if (open > 0)
    return `The system had not settled: the run ended with ${countWithNoun(open, 'operation')} still pending.`
  if (changedAt > at - quietUs) {
    return `The system had not settled: stored data changed at ${formatMicrosAsMs(changedAt)}, in the last ${microsToMs(quietUs)} ms of the run.`
  }
  return undefined
}

/** At the end of a run, drops open operations with no message in flight, which can no longer change any server. */
export function omitStalledOperations(input: CheckerInput): CheckerInput {
  const { at, endsAt, operations } = input
  if (at < endsAt) return input
  return {
    ...input,
    operations: operations.filter((record) => record.outcome !== 'open' || isOpCarriedByMessage(record, input)),
  }
}
