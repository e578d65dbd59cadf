import type { WaivedChecksGetter } from '#testing/protocols/waived-checks.ts'

/**
 * Skips the check that messages eventually stop if a bank timed out waiting for a decision. That can happen without a
 * fault: an abort that overtakes its prepare request is ignored, and the bank asks only after `inDoubtMs`.
 */
export const getWaivedChecks: WaivedChecksGetter = (_scenario, replay) =>
  replay().notes('wonders').length > 0 ? ['falls-silent'] : []
