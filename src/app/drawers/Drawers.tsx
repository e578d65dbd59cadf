import { useEffect } from 'react'
import { lazyComponent } from '../../ui/components/lazy-component.tsx'
import { CloseDialogContext } from '../../ui/components/error-boundary/ErrorBoundary.tsx'
import { useUiStore, type DrawerId } from '../../ui/state/ui-store.ts'
import { startTalkTimer } from '../../features/presentation/speaker/talk-timer.ts'
import { useClassroomRoleStore } from '../../features/classroom/room-config.ts'
import type { ExerciseSubmitFormProps } from '../../features/lecture/exercise/ExerciseSubmitForm.tsx'
import { canOpenDrawer, showRecordingReadOnlyToast } from '../../ui/state/read-only-recording.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'

const FaultsPanel = lazyComponent(() => import('../../ui/stage/menu/FaultsPanel.tsx'), 'FaultsPanel')
const BatchPanel = lazyComponent(() => import('../../features/batch/BatchPanel.tsx'), 'BatchPanel')
const RunsPanel = lazyComponent<'RunsPanel', object>(() => import('../../features/runs/RunsPanel.tsx'), 'RunsPanel')
const ComparePanel = lazyComponent(() => import('../../features/runs/compare/ComparePanel.tsx'), 'ComparePanel')
const SharePanel = lazyComponent(() => import('../../features/share/SharePanel.tsx'), 'SharePanel')
const QrDialog = lazyComponent(() => import('../../features/qr-code/QrDialog.tsx'), 'QrDialog')
const LectureEditorPage = lazyComponent<'LectureEditorPage', { onStart: () => void }>(
  () => import('../../features/lecture/editor/LectureEditorPage.tsx'),
  'LectureEditorPage',
)
const Stops = lazyComponent(() => import('../../features/presentation/LessonStopsDrawer.tsx'), 'LessonStopsDrawer')
const ExerciseSubmitForm = lazyComponent<'ExerciseSubmitForm', ExerciseSubmitFormProps>(
  () => import('../../features/lecture/exercise/ExerciseSubmitForm.tsx'),
  'ExerciseSubmitForm',
)
const SubmitToRoomButton = lazyComponent<'SubmitToRoomButton', { link: string }>(
  () => import('../../features/classroom/student/SubmitToRoomButton.tsx'),
  'SubmitToRoomButton',
)
const LiveVotingPanel = lazyComponent(
  () => import('../../features/classroom/lecturer/LiveVotingPanel.tsx'),
  'LiveVotingPanel',
)
const GradesDialog = lazyComponent(() => import('../../features/classroom/lecturer/GradesDialog.tsx'), 'GradesDialog')
const SavedWorkPanel = lazyComponent(() => import('../../features/saved-work/SavedWorkPanel.tsx'), 'SavedWorkPanel')
const ScenarioJsonDialog = lazyComponent(
  () => import('../../features/setup/ScenarioJsonDialog.tsx'),
  'ScenarioJsonDialog',
)
const HelpPanel = lazyComponent(() => import('../../features/shortcuts/HelpPanel.tsx'), 'HelpPanel')

function SubmitDrawer() {
  const isInRoom = useClassroomRoleStore(({ role }) => role === 'phone')
  return <ExerciseSubmitForm SubmitToRoomButton={isInRoom ? SubmitToRoomButton : undefined} />
}

const drawers = {
  faults: <FaultsPanel />,
  batch: <BatchPanel />,
  runs: <RunsPanel />,
  compare: <ComparePanel />,
  share: <SharePanel />,
  lecture: <LectureEditorPage onStart={startTalkTimer} />,
  stops: <Stops />,
  handIn: <SubmitDrawer />,
  room: <LiveVotingPanel />,
  grades: <GradesDialog />,
  qr: <QrDialog />,
  saved: <SavedWorkPanel />,
  json: <ScenarioJsonDialog />,
  help: <HelpPanel />,
}

const close = () => useUiStore.getState().openDrawer(null)

/** Renders the side panel named by `open`, such as Share or Help. Its code is loaded on first use. */
export function Drawers({ open }: { open: DrawerId }) {
  const isAvailable = canOpenDrawer(usePlayer(), open)
  useEffect(() => {
    if (isAvailable) return
    close()
    showRecordingReadOnlyToast()
  }, [isAvailable])
  return isAvailable && <CloseDialogContext value={close}>{drawers[open]}</CloseDialogContext>
}
