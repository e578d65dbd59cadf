import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { GoalInFull } from '../../lesson/GoalLine.tsx'
import { Collapsible } from '../../../ui/components/Collapsible.tsx'
import { FailureCombinations } from './FailureCombinations.tsx'
import { Differences } from './Differences.tsx'
import { PerActionEffects } from './PerActionEffects.tsx'
import { SoFar } from './Moments.tsx'
import { Guarantees } from './Guarantees.tsx'
import { ClientResults } from './ClientResults.tsx'
import { Recap } from './Recap.tsx'
import { Replicas } from './Replicas.tsx'
import { strings } from './strings.ts'

const Flights = lazyComponent(() => import('./InFlightMessages.tsx'), 'InFlightMessages')
const Measures = lazyComponent(() => import('./Measures.tsx'), 'Measures')

/** What the run shows: what clients were told, who has what, what was promised; behind folds what few need. */
export function Evidence() {
  return (
    <>
      <GoalInFull />
      <FailureCombinations />
      <Differences />
      <PerActionEffects />
      <Recap />
      <ClientResults />
      <Replicas />
      <Guarantees />
      <Collapsible id="flights" title={strings.inFlight()}>
        <Flights />
      </Collapsible>
      <Collapsible id="measures" title={strings.measured()}>
        <Measures />
      </Collapsible>
      <Collapsible id="story" title={strings.soFarTold()}>
        <SoFar />
      </Collapsible>
    </>
  )
}
