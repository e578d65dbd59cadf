import { getTopLevelPage } from '#features/course/catalog/top-level-pages.ts'
import { HistoryCheckerPage } from '#features/algorithms/history-checker/HistoryCheckerPage.tsx'

export const Page = () => <HistoryCheckerPage {...getTopLevelPage('check')} />
