import { getTopLevelPage } from '#visualizer/base/ui/components/top-level-pages.ts'
import { PracticePage } from '#practice/ui/questions/PracticePage.tsx'

export const Page = () => <PracticePage {...getTopLevelPage('practice')} />
