import type { WaivedChecksGetter } from '#testing/protocols/waived-checks.ts'

/** Regeneration creates a second token whenever the first one is slow, and the basic form of Maekawa can deadlock. */
export const getWaivedChecks: WaivedChecksGetter = ({ knobs: { algorithm, regenerate } = {} }) =>
  algorithm === 'token-ring' && regenerate ? ['mutual-exclusion', 'one-token'] : []
