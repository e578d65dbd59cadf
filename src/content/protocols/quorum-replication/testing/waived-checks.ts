import { isAsked, orderOfAnswers } from '../../testing/waived-checks.ts'
import type { GivenUp } from '../../testing/waived-checks.ts'

/** A quorum is no register: a compare-and-set is none where two may succeed at once, and a read may see what nobody will see again. */
export const givenUp: GivenUp = (scenario) => [
  ...orderOfAnswers,
  // A client that only knows its own count writes beneath what others have written.
  // So does whoever writes back a list to which others have added meanwhile.
  ...(scenario.knobs?.['versionsFrom'] === 'own-count' || isAsked(scenario, 'add') ? ['acked-writes-survive'] : []),
]
