import type { WaivedChecksGetter } from '../../testing/waived-checks.ts'

const serializableChecks = ['strict-serializable', 'serializable']

/** Skips the checks that the isolation level does not guarantee. MySQL's `repeatable read` allows lost updates. */
export const getWaivedChecks: WaivedChecksGetter = ({ knobs }) => {
  switch (knobs?.['level']) {
    case 'serializable':
      return []
    case 'snapshot':
      return serializableChecks
    default:
      return [...serializableChecks, 'snapshot-isolation', 'repeatable-read']
  }
}
