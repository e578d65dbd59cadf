import { TeachPage } from '#features/teach/lecture/TeachPage.tsx'

export const Page = () => <TeachPage />
