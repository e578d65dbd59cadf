import { useMemo, type ReactNode } from 'react'
import { RelatedReading } from '#features/course/path/RelatedReading.tsx'
import { useRunStep } from '#features/course/path/useRunStep.ts'
import { RunContinueLink } from '#features/course/progress/RunContinueLink.tsx'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { PageExtrasContext, type PageExtras } from '#ui/state/page-extras.ts'

const PausePointsPanel = lazyComponent(
  () => import('#features/teach/presentation/PausePointsPanel.tsx'),
  'PausePointsPanel',
)

/** Passes the visualizer what it shows of the parts that are built on it. */
export function PageExtrasProvider({ children }: { children: ReactNode }) {
  const action = useRunStep()?.action
  const extras = useMemo(
    (): PageExtras => ({
      courseStep: action && { isByHand: action === 'break', ContinueLink: RunContinueLink },
      RelatedReading,
      PausePointsPanel,
    }),
    [action],
  )
  return <PageExtrasContext value={extras}>{children}</PageExtrasContext>
}
