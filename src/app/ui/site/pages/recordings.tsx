import { getTopLevelPage } from '#features/course/catalog/top-level-pages.ts'
import { RecordingsPage } from '#features/algorithms/recordings/RecordingsPage.tsx'

export const Page = () => <RecordingsPage {...getTopLevelPage('recordings')} />
