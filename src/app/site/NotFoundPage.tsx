import { lazyComponent } from '#ui/components/lazy-component.tsx'

const SearchPage = lazyComponent<'SearchPage', { isNotFound: boolean }>(
  () => import('#features/course/search/SearchPage.tsx'),
  'SearchPage',
)

export const NotFoundPage = () => <SearchPage isNotFound />
