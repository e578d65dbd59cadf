import { escapeHtml } from '../../../ui/browser/escape-html.ts'

/** HTML for a page or a slide. The size is in px. */
export function snippetOf(address: string, title: string, { width, height } = { width: 640, height: 400 }): string {
  return `<iframe src="${escapeHtml(address)}" title="${escapeHtml(title)}" width="${width}" height="${height}" loading="lazy" allow="clipboard-write" style="border: 0; max-width: 100%"></iframe>`
}
