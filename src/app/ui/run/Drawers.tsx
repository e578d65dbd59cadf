import { useEffect } from 'react'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { CloseDialogContext } from '#ui/components/ErrorBoundary.tsx'
import { useUiStore, type DrawerId } from '#ui/state/ui-store.ts'
import { startTalkTimer } from '#features/teach/presentation/speaker/talk-timer.ts'
import { useClassroomRoleStore } from '#features/teach/classroom/room-config.ts'
import type { HandInFormProps } from '#features/teach/lecture/exercise/HandInForm.tsx'
import { canOpenDrawer, showReadOnlyToast } from '#ui/state/selectors/capabilities.ts'
import { usePlayer } from '#ui/state/usePlayer.ts'

const BatchPanel = lazyComponent(() => import('#features/simulator/batch/BatchPanel.tsx'), 'BatchPanel')
const RunsPanel = lazyComponent<'RunsPanel', object>(
  () => import('#features/simulator/runs/RunsPanel.tsx'),
  'RunsPanel',
)
const ComparePanel = lazyComponent(() => import('#features/simulator/runs/compare/ComparePanel.tsx'), 'ComparePanel')
const SharePanel = lazyComponent(() => import('#features/share/panel/SharePanel.tsx'), 'SharePanel')
const QrDialog = lazyComponent(() => import('./QrDialog.tsx'), 'QrDialog')
const LectureEditorPage = lazyComponent<'LectureEditorPage', { onStart: () => void }>(
  () => import('#features/teach/lecture/editor/LectureEditorPage.tsx'),
  'LectureEditorPage',
)
const Stops = lazyComponent(() => import('#features/teach/presentation/PausePointsDrawer.tsx'), 'PausePointsDrawer')
const HandInForm = lazyComponent<'HandInForm', HandInFormProps>(
  () => import('#features/teach/lecture/exercise/HandInForm.tsx'),
  'HandInForm',
)
const RoomSubmitButton = lazyComponent<'RoomSubmitButton', { link: string }>(
  () => import('#features/teach/classroom/student/RoomSubmitButton.tsx'),
  'RoomSubmitButton',
)
const VotingPanel = lazyComponent(() => import('#features/teach/classroom/lecturer/VotingPanel.tsx'), 'VotingPanel')
const GradesDialog = lazyComponent(() => import('#features/teach/classroom/lecturer/GradesDialog.tsx'), 'GradesDialog')
const SavedWorkPanel = lazyComponent(() => import('#features/share/saved-work/SavedWorkPanel.tsx'), 'SavedWorkPanel')
const ScenarioJsonDialog = lazyComponent(
  () => import('#features/simulator/setup/ScenarioJsonDialog.tsx'),
  'ScenarioJsonDialog',
)
const OutagePanel = lazyComponent(() => import('./parts/OutagePanel.tsx'), 'OutagePanel')
const HelpPanel = lazyComponent(() => import('#features/simulator/shortcuts/HelpPanel.tsx'), 'HelpPanel')

function SubmitDrawer() {
  const isInRoom = useClassroomRoleStore(({ role }) => role === 'phone')
  return <HandInForm SubmitToRoomButton={isInRoom ? RoomSubmitButton : undefined} />
}

const drawers = {
  batch: <BatchPanel />,
  runs: <RunsPanel />,
  compare: <ComparePanel />,
  share: <SharePanel />,
  lecture: <LectureEditorPage onStart={startTalkTimer} />,
  stops: <Stops />,
  handIn: <SubmitDrawer />,
  room: <VotingPanel />,
  grades: <GradesDialog />,
  qr: <QrDialog />,
  saved: <SavedWorkPanel />,
  json: <ScenarioJsonDialog />,
  outage: <OutagePanel />,
  help: <HelpPanel />,
}

const close = () => useUiStore.getState().openDrawer(null)

/** Renders the side panel named by `open`, such as Share or Help. Its code is loaded on first use. */
export function Drawers({ open }: { open: DrawerId }) {
  const isAvailable = canOpenDrawer(usePlayer(), open)
  useEffect(() => {
    if (isAvailable) return
    close()
    showReadOnlyToast()
  }, [isAvailable])
  return isAvailable && <CloseDialogContext value={close}>{drawers[open]}</CloseDialogContext>
}
