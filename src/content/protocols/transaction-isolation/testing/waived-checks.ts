import type { GetWaivedChecks } from '../../testing/waived-checks.ts'

const strict = ['strict-serializable', 'serializable']

/** A level promises what it is called; `repeatable read` is MySQL’s, in which updates are lost. */
export const givenUp: GetWaivedChecks = ({ knobs }) => {
  switch (knobs?.['level']) {
    case 'serializable':
      return []
    case 'snapshot':
      return strict
    default:
      return [...strict, 'snapshot-isolation', 'repeatable-read']
  }
}
