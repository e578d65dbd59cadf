import { lazily } from '../../../ui/kit/lazily.tsx'
import { GoalInFull } from '../../story/lesson/GoalLine.tsx'
import { Fold } from '../Fold.tsx'
import { AllWays } from './AllWays.tsx'
import { Differs } from './Differs.tsx'
import { EachAct } from './EachAct.tsx'
import { SoFar } from './Moments.tsx'
import { Promises } from './Promises.tsx'
import { Told } from './Told.tsx'
import { WhatHappened } from './WhatHappened.tsx'
import { WhoHas } from './WhoHas.tsx'
import { says } from './words.ts'

const Flights = lazily(() => import('./Flights.tsx'), 'Flights')
const Measures = lazily(() => import('./Measures.tsx'), 'Measures')

/** What the run shows: what clients were told, who has what, what was promised; behind folds what few need. */
export function Evidence() {
  return (
    <>
      <GoalInFull />
      <AllWays />
      <Differs />
      <EachAct />
      <WhatHappened />
      <Told />
      <WhoHas />
      <Promises />
      <Fold id="flights" title={says.inFlight()}>
        <Flights />
      </Fold>
      <Fold id="measures" title={says.measured()}>
        <Measures />
      </Fold>
      <Fold id="story" title={says.soFarTold()}>
        <SoFar />
      </Fold>
    </>
  )
}
