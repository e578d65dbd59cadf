import { useEffect, useMemo, useState, useSyncExternalStore, type ReactNode } from 'react'
import { CaptionBand } from '../features/lesson/caption/CaptionBand.tsx'
import { TitleBar } from './header/TitleBar.tsx'
import { isSimulatorPath } from '../ui/browser/page-url.ts'
import { SiteLayout, SiteNav } from '../ui/components/SiteLayout.tsx'
import { useNavigation } from '../ui/state/navigation.ts'
import { useClassroomRoleStore } from '../features/classroom/room-config.ts'
import { showDiagnosticLog, useDiagnosticLogSortOrder } from '../features/diagnostic-log/view-state.ts'
import { lazyComponent } from '../ui/components/lazy-component.tsx'
import { ErrorBoundary } from '../ui/components/error-boundary/ErrorBoundary.tsx'
import { createWorkspaceOpener } from './open-link-file-or-scenario.ts'
import { ThirdPartyTextWarning } from '../features/lecture/ThirdPartyTextWarning.tsx'
import { ManualDeliveryControls } from '../features/manual-delivery/ManualDeliveryControls.tsx'
import { Stage } from '../ui/stage/Stage.tsx'
import { Button } from '../ui/components/Button.tsx'
import { useMediaQuery } from '../ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY, openInspector } from '../ui/state/inspector-actions.ts'
import { useTextSlide } from '../ui/state/lecture-position.ts'
import type { TextSlide } from '../runtime/lecture/text-slide.ts'
import { useUiStore } from '../ui/state/ui-store.ts'
import { useApplyTheme, useIsPresenting } from '../ui/state/theme.ts'
import { TimelineOrLessonPrompt } from './TimelineOrLessonPrompt.tsx'
import { skipOnboardingFlag } from '../features/onboarding/skip-onboarding-flag.ts'
import { isUneditedRun } from '../core/engine/user-script-edits.ts'
import { tickWhilePlaying } from '../ui/state/tick-while-playing.ts'
import {
  useIsRecordingShown,
  WorkspaceOpenerContext,
  useSandboxSlug,
  useWorkspace,
  WorkspaceContext,
  usePlayer,
} from '../ui/state/usePlayer.ts'
import type { Workspace } from '../ui/state/workspace.ts'
import { Icon } from '../ui/components/Icon.tsx'
import { useIsPanelBelowStage } from '../ui/state/useIsLargeTextMode.ts'
import { getDefaultStateTableSize, STATE_TABLE_MEDIA_QUERY, type StateTableSize } from './default-state-table-size.ts'
import './docked-panel.css'

// Components that the first paint does not need are loaded lazily.
const Inspector = lazyComponent(() => import('../features/inspector/Inspector.tsx'), 'Inspector')
const MobileReplicatedLogHider = lazyComponent(
  () => import('../features/state-table/StateTablePanel.tsx'),
  'MobileReplicatedLogHider',
)
const StateTablePanel = lazyComponent(() => import('../features/state-table/StateTablePanel.tsx'), 'StateTablePanel')
const MessageCard = lazyComponent(() => import('../features/state-table/MessageCard.tsx'), 'MessageCard')
const MainSpaceTimeView = lazyComponent(() => import('../ui/timeline/views/MainSpaceTimeView.tsx'), 'MainSpaceTimeView')
const NoticeBar = lazyComponent(() => import('../ui/notifications/NoticeBar.tsx'), 'NoticeBar')
const DiagnosticLogView = lazyComponent(
  () => import('../features/diagnostic-log/DiagnosticLogView.tsx'),
  'DiagnosticLogView',
)
const CompareView = lazyComponent(() => import('../features/runs/compare/CompareView.tsx'), 'CompareView')
const FixAppliedBanner = lazyComponent(
  () => import('../features/runs/compare/FixAppliedBanner.tsx'),
  'FixAppliedBanner',
)
const TimelineRunLabel = lazyComponent(() => import('../features/runs/compare/CompareView.tsx'), 'TimelineRunLabel')
const FaultToolbar = lazyComponent(() => import('../ui/stage/tools/FaultToolbar.tsx'), 'FaultToolbar')
const RecordingReadOnlyNotice = lazyComponent(
  () => import('../features/recording/RecordingReadOnlyNotice.tsx'),
  'RecordingReadOnlyNotice',
)
const SandboxRequestButtons = lazyComponent(
  () => import('../features/sandbox/SandboxRequestButtons.tsx'),
  'SandboxRequestButtons',
)
const NextRoundButton = lazyComponent(() => import('../ui/timeline/stepping/NextRoundButton.tsx'), 'NextRoundButton')
const RunSwitcherControls = lazyComponent(
  () => import('../features/runs/compare/RunSwitcherControls.tsx'),
  'RunSwitcherControls',
)
const MobilePlaybackControls = lazyComponent<'MobilePlaybackControls', { children: ReactNode }>(
  () => import('../ui/timeline/transport/PlaybackBar.tsx'),
  'MobilePlaybackControls',
)
const PlaybackBar = lazyComponent(() => import('../ui/timeline/transport/PlaybackBar.tsx'), 'PlaybackBar')
const loadWelcome = () => import('../features/onboarding/Welcome.tsx')
const OnboardingRunner = lazyComponent(loadWelcome, 'OnboardingRunner')
const WelcomeCaption = lazyComponent(loadWelcome, 'WelcomeCaption')
const DrawPartitionHint = lazyComponent(loadWelcome, 'DrawPartitionHint')
const GlobalEffects = lazyComponent(() => import('./GlobalEffects.tsx'), 'GlobalEffects')
const ChallengeEditor = lazyComponent<'ChallengeEditor', { setWorkspace: (workspace: Workspace) => void }>(
  () => import('../features/challenge-editor/ChallengeEditor.tsx'),
  'ChallengeEditor',
)
const LiveVotingStatusView = lazyComponent(
  () => import('../features/classroom/lecturer/LiveVotingStatusView.tsx'),
  'LiveVotingStatusView',
)
const StudentVotingView = lazyComponent(
  () => import('../features/classroom/student/StudentVotingView.tsx'),
  'StudentVotingView',
)
const TextSlidePage = lazyComponent<'TextSlidePage', { slide: TextSlide }>(
  () => import('./TextSlidePage.tsx'),
  'TextSlidePage',
)
const SiteRoutes = lazyComponent(() => import('./SiteRoutes.tsx'), 'SiteRoutes')
const SkipLinks = lazyComponent(() => import('../features/shortcuts/SkipLinks.tsx'), 'SkipLinks')
const Drawers = lazyComponent(() => import('./drawers/Drawers.tsx'), 'Drawers')

/** The root component. Holds the workspace (the open scenario and its player), even while on another page. */
export function App({ initial }: { initial: Workspace }) {
  const [workspace, setWorkspace] = useState(initial)
  const drawer = useUiStore((ui) => ui.drawer)
  const isSimulator = useNavigation(({ path }) => isSimulatorPath(path))
  const isOnboarding = useUiStore((ui) => ui.onboardingStep !== null) && isSimulator
  const isStudent = useClassroomRoleStore(({ role }) => role === 'phone')
  const slide = useTextSlide(workspace)
  useApplyTheme()
  const opener = useMemo(() => createWorkspaceOpener(workspace, setWorkspace), [workspace])
  useEffect(() => {
    const open = async (page: string) => (await import('./url-sync.ts')).openPage(page, workspace, opener)
    useNavigation.setState({ navigate: (page) => void open(page) })
  }, [workspace, opener])
  useEffect(
    () => (isSimulator ? tickWhilePlaying(workspace.player) : workspace.player.pause()),
    [workspace, isSimulator],
  )
  useEffect(() => {
    if (!isOnboarding) skipOnboardingFlag.write('yes')
  }, [isOnboarding])
  return (
    <WorkspaceContext value={workspace}>
      <WorkspaceOpenerContext value={opener}>
        {isSimulator ? (
          slide ? (
            <TextSlidePage slide={slide} />
          ) : (
            <Simulator setWorkspace={setWorkspace} />
          )
        ) : (
          <SiteLayout>
            <SiteRoutes />
          </SiteLayout>
        )}
        <NoticeBar />
        {isStudent && <StudentVotingView />}
        {drawer && <Drawers open={drawer} />}
        <GlobalEffects />
        {isOnboarding && <OnboardingRunner />}
      </WorkspaceOpenerContext>
    </WorkspaceContext>
  )
}

function Simulator({ setWorkspace }: { setWorkspace: (workspace: Workspace) => void }) {
  const workspace = useWorkspace()
  const sandbox = useSandboxSlug()
  const isSandbox = sandbox !== undefined
  const isRecording = useIsRecordingShown()
  useEffect(() => {
    if (sandbox !== undefined && useUiStore.getState().tab !== 'script') useUiStore.getState().openTab('algorithm')
  }, [sandbox])
  const isInspectorOpen = useUiStore((ui) => ui.isInspectorOpen)
  const hasPanel = useUiStore((ui) => ui.isInspectorOpen || ui.theme !== 'projector')
  const onboardingStep = useUiStore((ui) => ui.onboardingStep)
  const role = useClassroomRoleStore((state) => state.role)
  const isOnboarding = onboardingStep !== null
  const hasTools = onboardingStep === 'tools' || !isOnboarding
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  const isComparing = useSyncExternalStore(
    workspace.player.subscribe,
    () => workspace.player.getState().beside !== undefined,
  )

  const isAuthored = useSyncExternalStore(workspace.player.subscribe, () => isUneditedRun(workspace.player.run().plan))

  const { program } = workspace.origin
  const hasRounds = workspace.player.run().plan.protocol.rounds !== undefined
  const isDocked = useIsPanelBelowStage() && !isComparing
  const tableSize = useStateTableSize()
  // Server logs replace the state: an operator sees nothing else.
  const showsLogs = useDiagnosticLogSortOrder() !== null
  const canShowTable = isWide && !program && !isRecording && !isOnboarding && !isComparing && !showsLogs
  const hasTable = canShowTable && tableSize !== 'closed'
  // The title comes from the run, because the user can edit it.
  const title = useSyncExternalStore(workspace.player.subscribe, () => workspace.player.run().plan.scenario.title)
  useEffect(() => {
    document.title = `${hasTools ? title : 'Learn distributed systems by breaking them'} · Faultline`
  }, [title, hasTools])
  return (
    <div
      className="page page-lab"
      data-comparing={isComparing || undefined}
      data-welcome={onboardingStep ?? undefined}
      data-authored={isAuthored || undefined}
      data-table={hasTable ? tableSize : undefined}
      data-docked={isDocked || undefined}
      data-workshop={program && ''}
      data-details={isInspectorOpen || undefined}
    >
      {hasTools && <SkipLinks />}
      <ErrorBoundary view="Header" className="page-header">
        <header className="page-header">
          <SiteNav />
          {hasTools ? (
            <TitleBar title={title} />
          ) : (
            <h1 className="sr-only">Learn distributed systems by breaking them</h1>
          )}
        </header>
      </ErrorBoundary>
      <main className="contents">
        {program && <ChallengeEditor setWorkspace={setWorkspace} />}
        <div className="page-stage">
          {!isWide && <ThirdPartyTextWarning isAlone />}
          {!isComparing && !showsLogs && <ManualDeliveryControls />}
          {isComparing ? <CompareView /> : <StageOrLogs />}
          {!isComparing && workspace.origin.stage?.diagram && <MainSpaceTimeView />}
          {hasTable && <StateTablePanel isBesideGraph />}
          {isDocked && <MobileReplicatedLogHider />}
          {!isOnboarding && !isComparing && !showsLogs && <MessageCard />}
          {onboardingStep === 'stage' ? <DrawPartitionHint /> : <FixAppliedBanner />}
        </div>
        {onboardingStep === 'stage' && (
          <ErrorBoundary view="CaptionBand" className="page-caption">
            <WelcomeCaption />
          </ErrorBoundary>
        )}
        {!isComparing && onboardingStep !== 'stage' && (
          <>
            {isRecording && <RecordingReadOnlyNotice />}
            {hasTools && !isRecording && (
              <FaultToolbar trailing={canShowTable && <StateTableToggle isOpen={hasTable} />}>
                {isSandbox && <SandboxRequestButtons />}
                {hasRounds && <NextRoundButton className="tool max-laptop:hidden!" />}
              </FaultToolbar>
            )}
            <div className="page-below">
              <ErrorBoundary view="CaptionBand" className="page-caption">
                <CaptionBand />
              </ErrorBoundary>
              <div className="page-controls">
                <MobilePlaybackControls>
                  <RunSwitcherControls />
                </MobilePlaybackControls>
                {hasRounds && (
                  <NextRoundButton className="min-h-11 w-14 text-13 leading-tight font-semibold laptop:hidden" />
                )}
                <Button variant="outline" className="text-14" onClick={() => openInspector('evidence')}>
                  Why?
                </Button>
              </div>
              <aside aria-label="Checks and details" className="page-side bg-panel">
                {hasPanel && !isOnboarding && ((isWide && !program) || isDocked || isInspectorOpen) && <Inspector />}
              </aside>
            </div>
          </>
        )}
      </main>
      {onboardingStep !== 'stage' && (
        <ErrorBoundary view="TimelineOrLessonPrompt" className="page-timeline">
          <TimelineOrLessonPrompt>
            <PlaybackBar title={isComparing && <TimelineRunLabel />}>
              <RunSwitcherControls />
            </PlaybackBar>
          </TimelineOrLessonPrompt>
        </ErrorBoundary>
      )}
      {role === 'lecturer' && <LiveVotingStatusView />}
    </div>
  )
}

function StateTableToggle({ isOpen }: { isOpen: boolean }) {
  const toggle = () => useUiStore.setState({ isStateTableOpen: !isOpen })
  return (
    <button type="button" className="tool" aria-expanded={isOpen} onClick={toggle}>
      <Icon name="table" size={28} />
      State
    </button>
  )
}

function StageOrLogs() {
  const { player } = useWorkspace()
  const logOrder = useDiagnosticLogSortOrder()
  if (logOrder === null) return <Stage player={player} />
  return (
    <DiagnosticLogView
      order={logOrder}
      onSort={(order) => showDiagnosticLog(player, order)}
      onClose={() => showDiagnosticLog(player, null)}
    />
  )
}

/** Returns the size of the state table beside the graph: the user's choice, or else the scenario's default. */
function useStateTableSize(): StateTableSize {
  const player = usePlayer()
  const choice = useUiStore((ui) => ui.isStateTableOpen)
  const hasRoom = useMediaQuery(useIsPresenting() ? '(min-width: 1600px)' : STATE_TABLE_MEDIA_QUERY)
  return useSyncExternalStore(player.subscribe, () => {
    const plan = player.run().plan
    if (choice === undefined) return getDefaultStateTableSize(plan, hasRoom)
    return choice ? (plan.scenario.stage?.table === 'wide' ? 'wide' : 'open') : 'closed'
  })
}
