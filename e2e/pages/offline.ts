import { expect, type Page } from '@playwright/test'
import { openShareSection } from './app-shell.ts'

/** Waits until the service worker controls the page, and has cached its document and all the assets that it has used. */
export const waitUntilCached = (page: Page): Promise<void> => expect.poll(() => page.evaluate(findUncached)).toEqual([])

async function findUncached(): Promise<string[]> {
  if (!navigator.serviceWorker.controller) return ['sw.js']
  const used = performance
    .getEntries()
    .filter(({ name, entryType }) => entryType === 'navigation' || name.includes('/assets/'))
  const responses = await Promise.all(
    used.map(({ name }) => caches.match(name, { ignoreSearch: true, ignoreVary: true })),
  )
  return used.flatMap(({ name }, i) => (responses[i] ? [] : name))
}

export async function makeAvailableOffline(page: Page): Promise<void> {
  const share = await openShareSection(page, 'Download')
  await share.getByRole('button', { name: 'Make available offline' }).click()
  await expect(share).toContainText('Every page now opens in this browser')
  await page.keyboard.press('Escape')
}
