import { getTopLevelPage } from '#visualizer/base/ui/components/top-level-pages.ts'
import { AssignmentPage } from '#practice/ui/questions/assignment/AssignmentPage.tsx'

export const Page = () => <AssignmentPage {...getTopLevelPage('practice/assignment')} />
