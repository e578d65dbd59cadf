import { expect, type Locator, type Page } from '@playwright/test'
import { waitUntilReady } from './app-shell.ts'

/** Page object for navigating the site. Paths are relative to the site's root. */

export const raftElection = 'scenarios/raft-leader-election/'
export const raftReplication = 'scenarios/raft-log-replication/'

/** Locates the first visible link to a page. */
export const pageLink = (page: Page, path: string): Locator => page.locator(`a[href="./${path}"]:visible`).first()

/** Waits until the app has taken over from the prerendered page at `url`. */
export async function expectPage(page: Page, url: string | RegExp): Promise<void> {
  await expect(page).toHaveURL(url)
  await waitUntilReady(page)
}
