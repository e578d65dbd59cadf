import { getTopLevelPage } from '#visualizer/base/ui/components/top-level-pages.ts'
import { ExamPage } from '#practice/ui/questions/exam/ExamPage.tsx'

export const Page = () => <ExamPage {...getTopLevelPage('practice/exam')} />
