import { OutagesPage } from '#course/ui/catalog/OutagesPage.tsx'

export const Page = () => <OutagesPage />
