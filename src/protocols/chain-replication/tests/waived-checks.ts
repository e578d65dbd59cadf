import type { WaivedChecksGetter } from '#testing/protocols/waived-checks.ts'

export const getWaivedChecks: WaivedChecksGetter = ({ knobs, nodes }) => [
  // A reordered update is resent only if its client retries, which it may never do. Later updates wait behind it.
  ...(knobs?.['repairedBy'] === 'client' ? ['replicas-converge', 'enough-answered'] : []),
  // A single node is only the master, so there is no chain.
  ...(nodes === 1 ? ['somebody-leads', 'enough-answered'] : []),
]
