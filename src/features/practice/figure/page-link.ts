import { copyToClipboard } from '../../../ui/browser/clipboard.ts'
import { isSingleFileBuild } from '../../../ui/browser/page-url.ts'
import { useUiStore } from '../../../ui/state/ui-store.ts'
import { shareLinkDeployment } from '../../share/link/share-url.ts'

/** Returns the full URL for sharing a page, such as `/practice/lamport/#v1/42`. */
export function toSharedPageUrl(page: string): string {
  const site = shareLinkDeployment.url || location.href.replace(/[?#].*/, '')
  return site.endsWith('/') && !isSingleFileBuild ? `${site}${page.slice(1)}` : `${site}?page=${page}`
}

export async function copyPageLink(page: string): Promise<void> {
  const isCopied = await copyToClipboard(toSharedPageUrl(page))
  useUiStore
    .getState()
    .showToast({ text: isCopied ? 'Link copied.' : 'The link could not be copied. Copy it from the address bar.' })
}
