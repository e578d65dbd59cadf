import { lazyComponent } from '#visualizer/base/ui/components/lazy-component.tsx'
import { RulesLabel } from '#visualizer/drawing/ui/stage/RulesLabel.tsx'
import { useOffers } from '#visualizer/player/ui/state/usePlayer.ts'
import { RequestsBelowFigure } from '#visualizer/requests/ui/RequestSlots.tsx'

const ChangeBar = lazyComponent(() => import('#visualizer/sandbox/ui/code-change/ChangeBar.tsx'), 'ChangeBar')

/** The strips below the figure: how the algorithm differs from the original, and the requests if no panel has them. */
export const FigureLabel = () => (
  <>
    {useOffers('ownCode') ? <ChangeBar /> : <RulesLabel />}
    <RequestsBelowFigure />
  </>
)
