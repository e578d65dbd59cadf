import { lazyComponent } from '#visualizer/base/ui/components/lazy-component.tsx'
import { RulesLabel } from '#visualizer/drawing/ui/stage/RulesLabel.tsx'
import { useOffers } from '#visualizer/player/ui/state/usePlayer.ts'

const ChangeBar = lazyComponent(() => import('#visualizer/sandbox/ui/code-change/ChangeBar.tsx'), 'ChangeBar')

/** The strip below the figure, which says how the algorithm differs from the original. */
export const FigureLabel = () => (useOffers('ownCode') ? <ChangeBar /> : <RulesLabel />)
