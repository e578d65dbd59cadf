import { use, type ReactNode } from 'react'
import { useLogOrder } from '#features/simulator/logs/view-state.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { ErrorBoundary } from '#ui/components/ErrorBoundary.tsx'
import { ManualDeliveryControls } from '#features/simulator/manual-delivery/ManualDeliveryControls.tsx'
import { Stage } from '#ui/stage/Stage.tsx'
import { showGraphAsMain, showDiagramAsMain, showDiagnosticLog } from '#ui/state/actions/figure.ts'
import { isSeparateFigure } from '#core/engine/protocol/figures/kinds.ts'
import { useWorkspace, usePlayer } from '#ui/state/usePlayer.ts'
import { FiguresContext } from '../run-page.ts'
import { FigureSwapButton } from './FigureSwapButton.tsx'

const DiagnosticLogView = lazyComponent(
  () => import('#features/simulator/logs/DiagnosticLogView.tsx'),
  'DiagnosticLogView',
)
const MainDiagram = lazyComponent(() => import('#ui/timeline/views/MainDiagram.tsx'), 'MainDiagram')
const SeparateFigure = lazyComponent(() => import('#ui/stage/SeparateFigure.tsx'), 'SeparateFigure')
const StateTablePanel = lazyComponent(
  () => import('#features/simulator/state-table/StateTablePanel.tsx'),
  'StateTablePanel',
)

interface FigureProps {
  readonly settings?: ReactNode
  /** A hint or a banner in front of the figure. */
  readonly overlay: ReactNode
}

/** The graph with the run's diagram and state table, or in their place the server logs. */
export function Figure({ settings, overlay }: FigureProps) {
  const player = usePlayer()
  const { main, table = 'closed' } = use(FiguresContext)
  const logOrder = useLogOrder()
  return (
    <>
      {settings}
      {logOrder === null ? (
        <>
          <ManualDeliveryControls />
          <Stage player={player} keepsGraph />
          {main && <Diagram isSmall={main === 'graph'} />}
          {table !== 'closed' && <StateTablePanel isBesideGraph />}
        </>
      ) : (
        <DiagnosticLogView
          order={logOrder}
          onSort={(order) => showDiagnosticLog(player, order)}
          onClose={() => showDiagnosticLog(player, null)}
        />
      )}
      <ErrorBoundary view="FixAppliedBanner">{overlay}</ErrorBoundary>
    </>
  )
}

function Diagram({ isSmall }: { isSmall: boolean }) {
  const { player, origin } = useWorkspace()
  const swap = () => (isSmall ? showDiagramAsMain() : showGraphAsMain(player))
  return (
    <>
      {isSeparateFigure(origin.stage?.figure) ? <SeparateFigure /> : <MainDiagram isSmall={isSmall} />}
      <FigureSwapButton isGraphMain={isSmall} onClick={swap} />
    </>
  )
}
