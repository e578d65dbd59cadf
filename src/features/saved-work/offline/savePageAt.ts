import { downloadText, toSafeFileName } from '../../../ui/browser/download.ts'
import { withLinkInside } from './linkInside.ts'

/** The build puts the whole page into one file, unless it is that file already. */
export const wholePage = import.meta.env.MODE === 'production' ? './faultline.html' : undefined

/** Saves it so that it opens at a link, if there is one. False where it cannot be had, without a network say. */
export async function savePageAt(link: string, title: string): Promise<boolean> {
  try {
    const response = await fetch(wholePage ?? '')
    const page = await response.text()
    if (!response.ok || !isPage(page)) return false
    downloadText(toSafeFileName(title, 'html'), link === '' ? page : withLinkInside(page, link), 'text/html')
    return true
  } catch {
    return false
  }
}

/**
 * Whether what came is this page, of whatever version: a host that is down answers too, and a Wi-Fi that wants a login. The service worker
 * goes by the same words.
 */
export const isPage = (html: string): boolean => html.includes('<title>Faultline</title>')
