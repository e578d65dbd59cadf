import { TeachPage } from '#teach/ui/lecture/TeachPage.tsx'

export const Page = () => <TeachPage />
