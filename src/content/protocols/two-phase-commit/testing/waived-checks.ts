import type { GetWaivedChecks } from '../../testing/waived-checks.ts'

/**
 * Waives `falls-silent` if a bank timed out in doubt. An abort is sent only once; if it overtakes the prepare request,
 * the bank votes yes and inquires only after `inDoubtMs`, which may exceed the check's grace period.
 */
export const getWaivedChecks: GetWaivedChecks = (_scenario, replay) =>
  replay().notes('wonders').length > 0 ? ['falls-silent'] : []
