import { SiteSearch } from '../SiteSearch.tsx'

export const Page = () => <SiteSearch />
