import type { GivenUp } from '../../testing/waived-checks.ts'

/** Without a storage server, a client waits past the end of its lease while it still believes it holds the lock. */
export const getWaivedChecks: GivenUp = ({ nodes }) => (nodes === 1 ? ['one-writer-at-once'] : [])
