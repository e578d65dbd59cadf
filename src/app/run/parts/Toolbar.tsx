import { use, type ReactNode } from 'react'
import { ErrorBoundary } from '#ui/components/ErrorBoundary.tsx'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY, openInspector } from '#ui/state/actions/inspector.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { Icon } from '#ui/components/Icon.tsx'
import { FaultToolbar } from '#ui/stage/tools/FaultToolbar.tsx'
import { NextRoundButton } from '#ui/timeline/stepping/NextRoundButton.tsx'
import { FiguresContext } from '../run-page.ts'
import { useLearnerGoalText } from '#features/course/lesson/goal/GoalStatusBar.tsx'
import { useIsTableInFigure } from '#ui/state/selectors/layout.ts'

interface ToolbarProps {
  /** The last button on a narrow screen. On a wide screen, the last button opens the state table. */
  readonly narrowButton?: ReactNode
  readonly children?: ReactNode
}

/** The fault tools, followed by a page's own buttons. */
export function Toolbar({ narrowButton, children }: ToolbarProps) {
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  const { table } = use(FiguresContext)
  const tableButton = table && <StateTableToggle isOpen={table !== 'closed'} />
  return (
    <ErrorBoundary view="FaultToolbar">
      <FaultToolbar trailing={isWide ? tableButton : narrowButton}>
        {children}
        <NextRoundButton />
      </FaultToolbar>
    </ErrorBoundary>
  )
}

function StateTableToggle({ isOpen }: { isOpen: boolean }) {
  // If the table is a part of the figure, State is the side panel's tab with all variables.
  const label = useIsTableInFigure() ? 'Table' : 'State'
  const toggle = () => useUiStore.setState({ isStateTableOpen: !isOpen })
  return (
    <button type="button" className="tool" aria-expanded={isOpen} onClick={toggle}>
      <Icon name="table" size={28} />
      {label}
    </button>
  )
}

/** Opens the side panel, which a narrow screen hides. It starts with the controls of an open goal. */
export function PanelButton() {
  const hasGoal = useLearnerGoalText() !== undefined
  return (
    <button type="button" className="tool" onClick={() => openInspector('evidence')}>
      <Icon name={hasGoal ? 'settings' : 'ask'} />
      {hasGoal ? 'Goal' : 'Info'}
    </button>
  )
}
