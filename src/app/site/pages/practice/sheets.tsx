import { getTopLevelPage } from '#features/course/catalog/top-level-pages.ts'
import { QuestionSheetsPage } from '#features/practice/questions/QuestionSheetsPage.tsx'

export const Page = () => <QuestionSheetsPage {...getTopLevelPage('practice/sheets')} />
