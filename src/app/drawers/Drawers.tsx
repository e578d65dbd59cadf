import { lazily } from '../../ui/components/lazy-component.tsx'
import { CloseContext } from '../../ui/components/error-boundary/ErrorBoundary.tsx'
import { useUi, type Drawer } from '../../ui/state/ui-store.ts'
import { beginTalk } from '../../features/presentation/speaker/talk-timer.ts'
import { useRole } from '../../features/classroom/state.ts'
import type { SubmitFormProps } from '../../features/lecture/exercise/SubmitForm.tsx'

const Library = lazily(() => import('./LibraryDrawer.tsx'), 'LibraryDrawer')
const Faults = lazily(() => import('../../ui/stage/menu/Faults.tsx'), 'Faults')
const ManyPanel = lazily(() => import('../../features/batch/BatchPanel.tsx'), 'BatchPanel')
const RunsPanel = lazily(() => import('../../features/runs/RunsPanel.tsx'), 'RunsPanel')
const ComparePanel = lazily(() => import('../../features/runs/compare/ComparePanel.tsx'), 'ComparePanel')
const Share = lazily(() => import('../../features/share/Share.tsx'), 'Share')
const QrPage = lazily(() => import('../../features/qr-code/QrPage.tsx'), 'QrPage')
const LecturePage = lazily<'LecturePage', { onStart: () => void }>(
  () => import('../../features/lecture/editor/LecturePage.tsx'),
  'LecturePage',
)
const Stops = lazily(() => import('../../features/presentation/Stops.tsx'), 'Stops')
const SubmitForm = lazily<'SubmitForm', SubmitFormProps>(
  () => import('../../features/lecture/exercise/SubmitForm.tsx'),
  'SubmitForm',
)
const SubmitToRoom = lazily<'SubmitToRoom', { link: string }>(
  () => import('../../features/classroom/student/SubmitToRoom.tsx'),
  'SubmitToRoom',
)
const RoomPanel = lazily(() => import('../../features/classroom/lecturer/RoomPanel.tsx'), 'RoomPanel')
const Marks = lazily(() => import('../../features/classroom/lecturer/Grades.tsx'), 'Grades')
const SavedPanel = lazily(() => import('../../features/saved-work/SavedPanel.tsx'), 'SavedPanel')
const Builder = lazily(() => import('../../features/scenario-editor/Builder.tsx'), 'Builder')
const LiteraturePage = lazily(() => import('../../features/validation/ValidationPage.tsx'), 'ValidationPage')
const Help = lazily(() => import('../../features/shortcuts/Help.tsx'), 'Help')

function SubmitDrawer() {
  const isInRoom = useRole(({ role }) => role === 'phone')
  return <SubmitForm SubmitToRoom={isInRoom ? SubmitToRoom : undefined} />
}

const drawers = {
  library: <Library />,
  faults: <Faults />,
  many: <ManyPanel />,
  runs: <RunsPanel />,
  compare: <ComparePanel />,
  share: <Share />,
  lecture: <LecturePage onStart={beginTalk} />,
  stops: <Stops />,
  handIn: <SubmitDrawer />,
  room: <RoomPanel />,
  marks: <Marks />,
  qr: <QrPage />,
  saved: <SavedPanel />,
  build: <Builder />,
  literature: <LiteraturePage />,
  help: <Help />,
}

const close = () => useUi.getState().openDrawer(null)

/** What opens beside the page; each loads when it is first asked for. */
export const Drawers = ({ open }: { open: Drawer }) => <CloseContext value={close}>{drawers[open]}</CloseContext>
