import { getTopLevelPage } from '#features/course/catalog/top-level-pages.ts'
import { AssignmentPage } from '#features/practice/questions/assignment/AssignmentPage.tsx'

export const Page = () => <AssignmentPage {...getTopLevelPage('practice/assignment')} />
