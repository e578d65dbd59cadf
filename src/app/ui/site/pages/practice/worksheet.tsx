import { WorksheetPage } from '#features/practice/worksheet/WorksheetPage.tsx'

export const Page = () => <WorksheetPage />
