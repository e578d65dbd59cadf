import { useEffect, useMemo, useState, useSyncExternalStore, type ReactNode } from 'react'
import { CaptionBand } from '#features/course/lesson/caption/CaptionBand.tsx'
import { hasTwoFigures } from '#core/engine/scenario/main-diagram.ts'
import { TitleBar } from './header/TitleBar.tsx'
import { isSimulatorPath } from '#ui/browser/page-url.ts'
import { SiteLayout, SiteNav } from '#ui/components/SiteLayout.tsx'
import { useNavigation } from '#ui/state/navigation.ts'
import { useClassroomRoleStore } from '#features/teach/classroom/room-config.ts'
import { showDiagnosticLog, useLogOrder } from '#features/simulator/logs/view-state.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { ErrorBoundary } from '#ui/components/ErrorBoundary.tsx'
import { createWorkspaceOpener } from './workspace-opener.ts'
import { ThirdPartyWarning } from '#features/teach/lecture/ThirdPartyWarning.tsx'
import { DeliverButton, ManualDeliveryControls } from '#features/simulator/manual-delivery/ManualDeliveryControls.tsx'
import { Stage } from '#ui/stage/Stage.tsx'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY, openInspector } from '#ui/state/actions/inspector.ts'
import { useTextSlide } from '#ui/state/lecture-position.ts'
import type { TextSlide } from '#runtime/lecture/text-slide.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { useApplyTheme } from '#ui/state/theme.ts'
import { FigureSwapButton } from './FigureSwapButton.tsx'
import { TimelineSlot } from './TimelineSlot.tsx'
import { skipOnboardingFlag } from '#features/course/onboarding/skip-onboarding-flag.ts'
import { isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { isSeparateFigure } from '#core/engine/protocol/figures/kinds.ts'
import { tickWhilePlaying } from '#ui/state/scheduling/playback-ticks.ts'
import {
  useIsRecordingShown,
  WorkspaceOpenerContext,
  useSandboxSlug,
  useWorkspace,
  WorkspaceContext,
  usePlayer,
} from '#ui/state/usePlayer.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { Icon } from '#ui/components/Icon.tsx'
import { useExerciseKind } from '#ui/state/selectors/useExerciseKind.ts'
import { useIsBuildingExecution, useIsPanelBelowStage } from '#ui/state/selectors/layout.ts'
import { getDefaultStateTableSize, TALL_SCREEN_QUERY, type StateTableSize } from './state-table-size.ts'
import './docked-panel.css'
import './main-figure.css'

// Components that the first paint does not need are loaded lazily.
const Inspector = lazyComponent(() => import('#features/simulator/inspector/Inspector.tsx'), 'Inspector')
const StateTablePanel = lazyComponent(
  () => import('#features/simulator/state-table/StateTablePanel.tsx'),
  'StateTablePanel',
)
const MessageCard = lazyComponent(() => import('#features/simulator/state-table/MessageCard.tsx'), 'MessageCard')
const MainDiagram = lazyComponent(() => import('#ui/timeline/views/MainDiagram.tsx'), 'MainDiagram')
const SeparateFigure = lazyComponent(() => import('#ui/stage/SeparateFigure.tsx'), 'SeparateFigure')
const NoticeBar = lazyComponent(() => import('#ui/notifications/NoticeBar.tsx'), 'NoticeBar')
const DiagnosticLogView = lazyComponent(
  () => import('#features/simulator/logs/DiagnosticLogView.tsx'),
  'DiagnosticLogView',
)
const CompareView = lazyComponent(() => import('#features/simulator/runs/compare/CompareView.tsx'), 'CompareView')
const FixAppliedBanner = lazyComponent(
  () => import('#features/simulator/runs/compare/FixAppliedBanner.tsx'),
  'FixAppliedBanner',
)
const TimelineRunLabel = lazyComponent(
  () => import('#features/simulator/runs/compare/CompareView.tsx'),
  'TimelineRunLabel',
)
const FaultToolbar = lazyComponent(() => import('#ui/stage/tools/FaultToolbar.tsx'), 'FaultToolbar')
const ReadOnlyNotice = lazyComponent(
  () => import('#features/algorithms/recordings/ReadOnlyNotice.tsx'),
  'ReadOnlyNotice',
)
const SandboxRequestButtons = lazyComponent(
  () => import('#features/algorithms/sandbox/SandboxRequestButtons.tsx'),
  'SandboxRequestButtons',
)
const FeaturedSettings = lazyComponent(
  () => import('#features/algorithms/sandbox/FeaturedSettings.tsx'),
  'FeaturedSettings',
)
const TryThis = lazyComponent(() => import('#features/algorithms/sandbox/TryThis.tsx'), 'TryThis')
const NextRoundButton = lazyComponent(() => import('#ui/timeline/stepping/NextRoundButton.tsx'), 'NextRoundButton')
const RunSwitcher = lazyComponent(() => import('#features/simulator/runs/compare/RunSwitcher.tsx'), 'RunSwitcher')
const PlaybackBar = lazyComponent(() => import('#ui/timeline/transport/PlaybackBar.tsx'), 'PlaybackBar')
const loadWelcome = () => import('#features/course/onboarding/Welcome.tsx')
const OnboardingRunner = lazyComponent(loadWelcome, 'OnboardingRunner')
const WelcomeCaption = lazyComponent(loadWelcome, 'WelcomeCaption')
const DrawPartitionHint = lazyComponent(loadWelcome, 'DrawPartitionHint')
const GlobalEffects = lazyComponent(() => import('./GlobalEffects.tsx'), 'GlobalEffects')
const ChallengeEditor = lazyComponent<'ChallengeEditor', { setWorkspace: (workspace: Workspace) => void }>(
  () => import('#features/challenges/editor/ChallengeEditor.tsx'),
  'ChallengeEditor',
)
const VotingStatus = lazyComponent(() => import('#features/teach/classroom/lecturer/VotingStatus.tsx'), 'VotingStatus')
const StudentView = lazyComponent(() => import('#features/teach/classroom/student/StudentView.tsx'), 'StudentView')
const TextSlidePage = lazyComponent<'TextSlidePage', { slide: TextSlide }>(
  () => import('./TextSlidePage.tsx'),
  'TextSlidePage',
)
const loadExplore = () => import('#features/simulator/explore/ExplorePanel.tsx')
const ExplorePanel = lazyComponent(loadExplore, 'ExplorePanel')
const StateGraphFigure = lazyComponent(loadExplore, 'StateGraphFigure')
const ExecutionCaption = lazyComponent<'ExecutionCaption', { children: ReactNode }>(
  () => import('#features/practice/questions/execution/ExecutionCaption.tsx'),
  'ExecutionCaption',
)
const SiteRoutes = lazyComponent(() => import('./SiteRoutes.tsx'), 'SiteRoutes')
const SkipLinks = lazyComponent(() => import('#features/simulator/shortcuts/SkipLinks.tsx'), 'SkipLinks')
const Drawers = lazyComponent(() => import('./Drawers.tsx'), 'Drawers')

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
        {isStudent && <StudentView />}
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
  const isExecution = useIsBuildingExecution()
  useEffect(() => {
    if (sandbox !== undefined && useUiStore.getState().tab !== 'script') useUiStore.getState().openTab('algorithm')
  }, [sandbox])
  const isInspectorOpen = useUiStore((ui) => ui.isInspectorOpen)
  const isExploring = useUiStore((ui) => ui.exploring !== null) && !isRecording
  const isBehindExplore = useUiStore((ui) => ui.tab === 'explore') && isExploring
  const hasPanel = useUiStore((ui) => ui.isInspectorOpen || !ui.isPresenting) && !isBehindExplore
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
  const showsLogs = useLogOrder() !== null
  const canShowTable = !program && !isRecording && !isOnboarding && !isComparing && !showsLogs
  const isTall = useMediaQuery(TALL_SCREEN_QUERY)
  const hasTable = canShowTable && tableSize !== 'closed' && (isWide || (isSandbox && isTall && !isDocked))
  const isSeparate = isSeparateFigure(workspace.origin.stage?.figure)
  const hasDiagram = hasTwoFigures(workspace.origin) && !isComparing && !showsLogs && !program
  const [graphMainIn, setGraphMainIn] = useState<Workspace>()
  // A figure without nodes has no links to cut and no messages to drop.
  const needsGraph = useUiStore(({ tool }) => isSeparate && (tool === 'cut' || tool === 'drop'))
  const isGraphMain = graphMainIn === workspace || needsGraph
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
      data-figure={hasDiagram ? (isGraphMain ? 'graph' : 'diagram') : undefined}
      data-sandbox={isSandbox || undefined}
      data-exploring={isExploring || undefined}
      data-docked={isDocked || undefined}
      data-workshop={program && ''}
      data-details={isInspectorOpen || undefined}
    >
      {hasTools && <SkipLinks />}
      <ErrorBoundary view="Header" className="page-header">
        <header className="page-header">
          {hasTools ? (
            <TitleBar title={title} />
          ) : (
            <>
              <SiteNav />
              <h1 className="sr-only">Learn distributed systems by breaking them</h1>
            </>
          )}
        </header>
      </ErrorBoundary>
      <main className="contents">
        {program && <ChallengeEditor setWorkspace={setWorkspace} />}
        {isExploring && isWide && <StateGraphFigure />}
        <div className="page-stage">
          {!isWide && <ThirdPartyWarning isAlone />}
          {isSandbox && !isComparing && <FeaturedSettings />}
          {!isComparing && !showsLogs && <ManualDeliveryControls />}
          {isComparing ? <CompareView /> : <StageOrLogs />}
          {hasDiagram && (isSeparate ? <SeparateFigure /> : <MainDiagram isSmall={isGraphMain} />)}
          {hasDiagram && (
            <FigureSwapButton
              isGraphMain={isGraphMain}
              onClick={() => setGraphMainIn(isGraphMain ? undefined : workspace)}
            />
          )}
          {hasTable && <StateTablePanel isBesideGraph />}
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
            {isRecording && <ReadOnlyNotice trailing={!isWide && <PanelButton />} />}
            {hasTools && !isRecording && (
              <FaultToolbar
                trailing={
                  isWide ? canShowTable && <StateTableToggle isOpen={hasTable} /> : !isSandbox && <PanelButton />
                }
              >
                {isSandbox && <SandboxRequestButtons withoutRequests={<DeliverButton />} />}
                {hasRounds && <NextRoundButton />}
              </FaultToolbar>
            )}
            <div className="page-below">
              <ErrorBoundary view="CaptionBand" className="page-caption">
                {isExecution ? (
                  <ExecutionCaption>
                    <CaptionBand />
                  </ExecutionCaption>
                ) : (
                  <CaptionBand />
                )}
              </ErrorBoundary>
              {isSandbox && !isWide && (
                <div className="page-task">
                  <TryThis isCompact />
                </div>
              )}
              <aside aria-label="Guarantees and details" className="page-side bg-panel">
                {isExploring && <ExplorePanel />}
                {isSandbox && isWide && !isExploring && <TryThis isCompact={hasDiagram && !isTall} />}
                {hasPanel && !isOnboarding && ((isWide && !program) || isInspectorOpen) && <Inspector />}
              </aside>
            </div>
          </>
        )}
      </main>
      {onboardingStep !== 'stage' && (
        <ErrorBoundary view="TimelineSlot" className="page-timeline">
          <TimelineSlot>
            <PlaybackBar title={isComparing && <TimelineRunLabel />}>
              <RunSwitcher />
            </PlaybackBar>
          </TimelineSlot>
        </ErrorBoundary>
      )}
      {role === 'lecturer' && <VotingStatus />}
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

/** Opens the side panel, which a narrow screen hides. An exercise is solved in its Setup tab. */
function PanelButton() {
  const isExercise = useExerciseKind() === 'goal'
  return (
    <button type="button" className="tool" onClick={() => openInspector(isExercise ? 'script' : 'evidence')}>
      <Icon name={isExercise ? 'settings' : 'ask'} />
      {isExercise ? 'Setup' : 'Why?'}
    </button>
  )
}

function StageOrLogs() {
  const { player } = useWorkspace()
  const logOrder = useLogOrder()
  if (logOrder === null) return <Stage player={player} keepsGraph />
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
  return useSyncExternalStore(player.subscribe, () => {
    const plan = player.run().plan
    if (choice === undefined) return getDefaultStateTableSize(plan)
    return choice ? (plan.scenario.stage?.table === 'wide' ? 'wide' : 'open') : 'closed'
  })
}
