import { getTopLevelPage } from '#visualizer/base/ui/components/top-level-pages.ts'
import { HistoryCheckerPage } from '#real-systems/ui/history-checker/HistoryCheckerPage.tsx'

export const Page = () => <HistoryCheckerPage {...getTopLevelPage('check')} />
