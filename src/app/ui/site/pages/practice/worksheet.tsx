import { WorksheetPage } from '#practice/ui/worksheet/WorksheetPage.tsx'

export const Page = () => <WorksheetPage />
