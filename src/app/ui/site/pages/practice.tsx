import { getTopLevelPage } from '#features/course/catalog/top-level-pages.ts'
import { PracticePage } from '#features/practice/questions/PracticePage.tsx'

export const Page = () => <PracticePage {...getTopLevelPage('practice')} />
