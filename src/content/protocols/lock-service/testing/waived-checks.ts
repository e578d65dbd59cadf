import type { WaivedChecksGetter } from '../../testing/waived-checks.ts'

/** Skips the single-writer check if there is no storage server: clients then wait for it past their lease. */
export const getWaivedChecks: WaivedChecksGetter = ({ nodes }) => (nodes === 1 ? ['one-writer-at-once'] : [])
