import type { WaivedChecksGetter } from '../../testing/waived-checks.ts'

/** Waives convergence if tombstones expire: a replica that missed a removal can resurrect the element. */
export const getWaivedChecks: WaivedChecksGetter = ({ knobs }) =>
  knobs?.['tombstoneMs'] === 0 ? [] : ['replicas-converge']
