import { getTopLevelPage } from '#visualizer/base/ui/components/top-level-pages.ts'
import { RecordingsPage } from '#real-systems/ui/recordings/RecordingsPage.tsx'

export const Page = () => <RecordingsPage {...getTopLevelPage('recordings')} />
