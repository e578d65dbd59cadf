import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { RulesLabel } from '#ui/stage/RulesLabel.tsx'
import { useOffers } from '#ui/state/usePlayer.ts'

const ChangeBar = lazyComponent(() => import('#features/algorithms/change/ChangeBar.tsx'), 'ChangeBar')

/** The strip below the figure, which says how the algorithm differs from the original. */
export const FigureLabel = () => (useOffers('ownCode') ? <ChangeBar /> : <RulesLabel />)
