import { useEffect, useMemo, useState, useSyncExternalStore, type ReactNode } from 'react'
import { translate } from '../lib/i18n.ts'
import { CaptionBand } from '../features/lesson/caption/CaptionBand.tsx'
import { Header } from './header/Header.tsx'
import { useClassroomRole } from '../features/classroom/room-config.ts'
import { showLogs, useLogOrder } from '../features/log-view/log-view-state.ts'
import { lazyComponent } from '../ui/components/lazy-component.tsx'
import { ErrorBoundary } from '../ui/components/error-boundary/ErrorBoundary.tsx'
import { openerOf } from './opener.ts'
import { ExternalContentBadge } from '../features/lecture/ExternalContentBadge.tsx'
import { Stage } from '../ui/stage/Stage.tsx'
import { Button } from '../ui/components/Button.tsx'
import { useMediaQuery } from '../ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY, openInspector } from '../ui/state/inspector-actions.ts'
import { useUi } from '../ui/state/ui-store.ts'
import { useTheme } from '../ui/state/theme.ts'
import { TimelinePlace } from './TimelinePlace.tsx'
import { visitedFlag } from '../features/onboarding/visited.ts'
import { isAuthoredRun } from '../core/engine/user-edits.ts'
import { tickWhilePlaying } from '../ui/state/playback-clock.ts'
import { OpenerContext, useWorkspace, WorkspaceContext } from '../ui/state/usePlayer.ts'
import type { Workspace } from '../ui/state/workspace.ts'
import { strings } from '../ui/strings.ts'

// What the first paint can do without comes right after it, or when it is asked for.
const Inspector = lazyComponent(() => import('../features/inspector/Inspector.tsx'), 'Inspector')
const NoticeBar = lazyComponent(() => import('../ui/notifications/NoticeBar.tsx'), 'NoticeBar')
const LogsOnly = lazyComponent(() => import('../features/log-view/LogView.tsx'), 'LogView')
const Compare = lazyComponent(() => import('../features/runs/compare/CompareView.tsx'), 'CompareView')
const WithTheFix = lazyComponent(() => import('../features/runs/compare/FixBanner.tsx'), 'FixBanner')
const WhoseTime = lazyComponent(() => import('../features/runs/compare/CompareView.tsx'), 'TimelineRunLabel')
const Rail = lazyComponent(() => import('../ui/stage/tools/Toolbar.tsx'), 'Toolbar')
const RunControls = lazyComponent(() => import('../features/runs/compare/RunControls.tsx'), 'RunControls')
const MoreControls = lazyComponent<'MoreControls', { children: ReactNode }>(
  () => import('../ui/timeline/transport/PlaybackBar.tsx'),
  'MobilePlaybackControls',
)
const Transport = lazyComponent(() => import('../ui/timeline/transport/PlaybackBar.tsx'), 'PlaybackBar')
const welcoming = () => import('../features/onboarding/Welcome.tsx')
const Accompanying = lazyComponent(welcoming, 'Accompanying')
const Welcome = lazyComponent(welcoming, 'Welcome')
const WelcomeHeader = lazyComponent(welcoming, 'WelcomeHeader')
const WhereToDraw = lazyComponent(welcoming, 'WhereToDraw')
const Attendants = lazyComponent(() => import('./GlobalEffects.tsx'), 'GlobalEffects')
const Workshop = lazyComponent<'Workshop', { setWorkspace: (work: Workspace) => void }>(
  () => import('../features/workshop/Workshop.tsx'),
  'Workshop',
)
const Lectern = lazyComponent(() => import('../features/classroom/lecturer/RoomOverlay.tsx'), 'RoomOverlay')
const InRoom = lazyComponent(() => import('../features/classroom/student/StudentClassroom.tsx'), 'StudentClassroom')
const Drawers = lazyComponent(() => import('./drawers/Drawers.tsx'), 'Drawers')

/** The whole page around one piece of work, which a link or the library may replace by another. */
export function App({ first }: { first: Workspace }) {
  const [work, setWork] = useState(first)
  const drawer = useUi((ui) => ui.drawer)
  const hasDetails = useUi((ui) => ui.isInspectorOpen)
  const hasPanel = useUi((ui) => ui.isInspectorOpen || ui.theme !== 'projector')
  const welcome = useUi((ui) => ui.onboardingStep)
  const role = useClassroomRole((now) => now.role)
  const isWelcoming = welcome !== null
  const hasTools = welcome === 'tools' || !isWelcoming
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  useTheme()
  const opener = useMemo(() => openerOf(work, setWork), [work])
  useEffect(() => tickWhilePlaying(work.player), [work])
  useEffect(() => {
    if (!isWelcoming) visitedFlag.write('yes')
  }, [isWelcoming])
  const isComparing = useSyncExternalStore(work.player.subscribe, () => work.player.getState().beside !== undefined)

  const isTold = useSyncExternalStore(work.player.subscribe, () => isAuthoredRun(work.player.run().plan))

  const { chapter, program } = work.origin
  // Whoever prepares a demo gives it a title of its own.
  const title = useSyncExternalStore(work.player.subscribe, () => work.player.run().plan.scenario.title)
  useEffect(() => {
    document.title = strings.title({ scenario: translate(title) })
  }, [title])
  return (
    <WorkspaceContext value={work}>
      <OpenerContext value={opener}>
        <div
          className="page page-lab"
          data-comparing={isComparing || undefined}
          data-welcome={welcome ?? undefined}
          data-told={isTold || undefined}
          data-workshop={program && ''}
          data-details={hasDetails || undefined}
        >
          <ErrorBoundary view="Header" className="page-header">
            {hasTools ? <Header title={title} chapter={chapter} /> : <WelcomeHeader />}
          </ErrorBoundary>
          <main className="contents">
            {program && <Workshop setWorkspace={setWork} />}
            <div className="page-stage">
              {isComparing ? <Compare /> : <StageOrLogs />}
              {!isWide && <ExternalContentBadge isAlone />}
              {welcome === 'stage' ? <WhereToDraw /> : <WithTheFix />}
            </div>
            {welcome === 'stage' && (
              <ErrorBoundary view="CaptionBand" className="page-caption">
                <Welcome />
              </ErrorBoundary>
            )}
            {!isComparing && welcome !== 'stage' && (
              <>
                {hasTools && <Rail />}
                <div className="page-below">
                  <ErrorBoundary view="CaptionBand" className="page-caption">
                    <CaptionBand />
                  </ErrorBoundary>
                  <div className="page-moment">
                    <MoreControls>
                      <RunControls />
                    </MoreControls>
                    <Button variant="outline" className="text-14" onClick={() => openInspector('evidence')}>
                      {strings.why()}
                    </Button>
                  </div>
                  <aside aria-label={strings.inspector()} className="page-side bg-panel">
                    {hasPanel && !isWelcoming && ((isWide && !program) || hasDetails) && <Inspector />}
                  </aside>
                </div>
              </>
            )}
          </main>
          {welcome !== 'stage' && (
            <ErrorBoundary view="TimelinePlace" className="page-timeline">
              <TimelinePlace>
                <Transport title={isComparing && <WhoseTime />}>
                  <RunControls />
                </Transport>
              </TimelinePlace>
            </ErrorBoundary>
          )}
          {role === 'lecturer' && <Lectern />}
        </div>
        <NoticeBar />
        {role === 'phone' && <InRoom />}
        {drawer && <Drawers open={drawer} />}
        <Attendants />
        {isWelcoming && <Accompanying />}
      </OpenerContext>
    </WorkspaceContext>
  )
}

function StageOrLogs() {
  const { player } = useWorkspace()
  const by = useLogOrder()
  if (by === null) return <Stage player={player} />
  return <LogsOnly order={by} onSort={(order) => showLogs(player, order)} onClose={() => showLogs(player, null)} />
}
