import { useEffect, useState } from 'react'
import { loadSiteIndex } from '#course/ui/catalog/search/loader.ts'
import type { SiteIndex } from '#course/ui/catalog/search/site-index.ts'

export type SiteIndexState = SiteIndex | 'loading' | 'failed'

/** Loads the index of the site's text. After a failed download, each new query tries again. */
export function useSiteIndex(query: string): SiteIndexState {
  const [state, setState] = useState<SiteIndexState>('loading')
  useEffect(() => {
    if (query !== '') loadSiteIndex().then(setState, () => setState('failed'))
  }, [query])
  return state
}
