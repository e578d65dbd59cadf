import { lazy } from '#engine/lib/memoize.ts'
import { readInlinedAsset } from '#visualizer/base/ui/browser/inlined-asset.ts'
import { searchSite, type SiteSearchResults } from './search.ts'
import { createFullIndex, createNameIndex, type SiteIndex } from './site-index.ts'
import type { PageText } from './text/page-text.ts'

async function loadSiteText(): Promise<readonly PageText[]> {
  if (import.meta.env.DEV) return (await import('./text/site-text.ts')).readSiteText()

  const inlined = await readInlinedAsset<readonly PageText[]>('search-text')
  if (inlined) return inlined

  const response = await fetch('./search-text.json')
  if (!response.ok) throw new Error('The text for the search could not be downloaded.')
  return (await response.json()) as readonly PageText[]
}

let loading: Promise<SiteIndex> | undefined

/** Downloads and indexes the site's text, once. After a failure, the next call tries again. */
export const loadSiteIndex = (): Promise<SiteIndex> =>
  (loading ??= loadSiteText()
    .then(createFullIndex)
    .catch((error: unknown) => {
      loading = undefined
      throw error
    }))

const getNameIndex = lazy(createNameIndex)

/** Searches without the pages' text. It returns only exact matches, because it cannot tell what the site lacks. */
export function searchNames(query: string): SiteSearchResults {
  const { hits, isApproximate } = searchSite(query, getNameIndex())
  return { hits: isApproximate ? [] : hits, isApproximate: false }
}
