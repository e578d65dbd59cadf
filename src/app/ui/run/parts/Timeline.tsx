import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { ErrorBoundary } from '#ui/components/ErrorBoundary.tsx'
import { RunSwitcher } from '#features/simulator/runs/compare/RunSwitcher.tsx'
import { PlaybackBar } from '#ui/timeline/transport/PlaybackBar.tsx'
import { useIsComparing } from '../run-state.ts'
import { TimelineSlot } from './TimelineSlot.tsx'

const TimelineRunLabel = lazyComponent(
  () => import('#features/simulator/runs/compare/CompareView.tsx'),
  'TimelineRunLabel',
)

export function Timeline() {
  const isComparing = useIsComparing()
  return (
    <TimelineSlot>
      <PlaybackBar title={isComparing && <TimelineRunLabel />}>
        <ErrorBoundary view="RunSwitcher">
          <RunSwitcher />
        </ErrorBoundary>
      </PlaybackBar>
    </TimelineSlot>
  )
}
