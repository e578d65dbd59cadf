import { AssignPage } from '#teach/ui/lecture/AssignPage.tsx'

export const Page = () => <AssignPage />
