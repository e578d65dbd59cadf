import type { GetWaivedChecks } from '../../testing/waived-checks.ts'

const serializableChecks = ['strict-serializable', 'serializable']

/** Waives the checks that are stronger than the level. `repeatable read` is MySQL's, which allows lost updates. */
export const getWaivedChecks: GetWaivedChecks = ({ knobs }) => {
  switch (knobs?.['level']) {
    case 'serializable':
      return []
    case 'snapshot':
      return serializableChecks
    default:
      return [...serializableChecks, 'snapshot-isolation', 'repeatable-read']
  }
}
