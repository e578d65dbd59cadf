import { AssignPage } from '#features/teach/lecture/AssignPage.tsx'

export const Page = () => <AssignPage />
