import type { GetWaivedChecks } from '../../testing/waived-checks.ts'

/** Without a storage server, a client waits past the end of its lease while it still believes it holds the lock. */
export const getWaivedChecks: GetWaivedChecks = ({ nodes }) => (nodes === 1 ? ['one-writer-at-once'] : [])
