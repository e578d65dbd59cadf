import { readMetaTag } from '../../ui/browser/meta-tag.ts'
import { reachOf, type Reach } from './reachability.ts'

/** Where links lead. */
export interface Site {
  /** Empty where there is none: what is given away is then the part of a link from # on. */
  readonly address: string
  /**
   * - `frame`: anybody, as far as can be told from within another page.
   * - `nowhere`: a page from a disk, or one that another page has made.
   */
  readonly reach: Reach | 'frame' | 'nowhere'
}

/** `hosted`: a copy that everybody can open; where there is one, links lead there from wherever others may not come. */
export function siteOf(href: string, isFramed: boolean, hosted: string): Site {
  const { protocol, origin, pathname } = new URL(href)
  const isOnWeb = /^https?:$/.test(protocol)
  const own = isOnWeb ? reachOf(new URL(href)) : 'nowhere'
  if (own === 'everyone' && !isFramed) return { address: `${origin}${pathname}`, reach: own }
  if (hosted !== '') return { address: hosted, reach: reachOf(new URL(hosted)) }
  return { address: isOnWeb ? `${origin}${pathname}` : '', reach: own === 'everyone' ? 'frame' : own }
}

/** Where phones reach this page while `npm start -- --classroom` serves it; else empty. */
export const hallAddress = readMetaTag('faultline-address')

/** That of this page. */
export const site = siteOf(
  globalThis.location?.href ?? 'about:blank',
  globalThis.parent !== globalThis.self,
  import.meta.env.FAULTLINE_URL || hallAddress,
)

/** Every link that leaves the page gets its address here. `link`: from # on. */
export const addressOf = (link: string): string => `${site.address}${link}`
