import { CONSISTENCY_CHECK_IDS, type WaivedChecksGetter } from '../../testing/waived-checks.ts'

/** Skips the consistency checks if each client numbers its own writes, because a later write can then lose. */
export const getWaivedChecks: WaivedChecksGetter = ({ knobs }) =>
  knobs?.['order'] === 'client counter' ? [...CONSISTENCY_CHECK_IDS, 'acked-writes-survive'] : []
