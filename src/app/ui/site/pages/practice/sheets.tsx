import { getTopLevelPage } from '#features/course/catalog/top-level-pages.ts'
import { QuestionSheetsPage } from '#features/practice/questions/QuestionSheetsPage.tsx'
import { openGradebook } from '#features/teach/gradebook/entry-points.ts'

export const Page = () => (
  <QuestionSheetsPage
    {...getTopLevelPage('practice/sheets')}
    onGrade={(assignment) => void openGradebook(assignment)}
  />
)
