import { orderOfAnswers } from '../../testing/waived-checks.ts'
import type { GivenUp } from '../../testing/waived-checks.ts'

/** Waives consistency with per-client counters: a later write loses if its client has written less often. */
export const getWaivedChecks: GivenUp = ({ knobs }) =>
  knobs?.['order'] === 'client counter' ? [...orderOfAnswers, 'acked-writes-survive'] : []
