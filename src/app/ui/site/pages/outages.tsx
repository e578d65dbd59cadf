import { OutagesPage } from '#features/course/catalog/OutagesPage.tsx'

export const Page = () => <OutagesPage />
