import { CONSISTENCY_CHECK_IDS } from '../../testing/waived-checks.ts'
import type { GetWaivedChecks } from '../../testing/waived-checks.ts'

/** Waives consistency with per-client counters: a later write loses if its client has written less often. */
export const getWaivedChecks: GetWaivedChecks = ({ knobs }) =>
  knobs?.['order'] === 'client counter' ? [...CONSISTENCY_CHECK_IDS, 'acked-writes-survive'] : []
