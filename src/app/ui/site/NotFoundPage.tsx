import { lazyComponent } from '#visualizer/base/ui/components/lazy-component.tsx'

const SiteSearch = lazyComponent<'SiteSearch', { isNotFound: boolean }>(() => import('./SiteSearch.tsx'), 'SiteSearch')

export const NotFoundPage = () => <SiteSearch isNotFound />
