import type { GetWaivedChecks } from '../../testing/waived-checks.ts'

/** An abort is told once. Where it overtakes the question, a bank votes yes and asks only after `inDoubtMs`, which may outlast all patience. */
export const givenUp: GetWaivedChecks = (_scenario, replay) =>
  replay().notes('wonders').length > 0 ? ['falls-silent'] : []
