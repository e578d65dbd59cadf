import { getTopLevelPage } from '#features/course/catalog/top-level-pages.ts'
import { ExamPage } from '#features/practice/questions/exam/ExamPage.tsx'

export const Page = () => <ExamPage {...getTopLevelPage('practice/exam')} />
