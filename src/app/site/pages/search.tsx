import { SearchPage } from '#features/course/search/SearchPage.tsx'

export const Page = () => <SearchPage />
