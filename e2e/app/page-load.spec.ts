import { expect, type Page } from '@playwright/test'
import { test } from '../pages/test.ts'
import { heading, laptop, openApp, phone, waitUntilReady } from '../pages/app-shell.ts'

/** A page loads what it shows. `scripts/test/size-budget.mjs` checks the documents of all pages. */

test.use({ waitsForApp: false })

const SIMULATOR = /\/assets\/(engine|stage|simulator|protocol)-/

/** Returns a list to which the URL of each requested script and style sheet is added. */
function recordRequests(page: Page): string[] {
  const urls: string[] = []
  page.on('request', (request) => /\.(js|css)$/.test(request.url()) && urls.push(request.url()))
  return urls
}

/** Holds back the matching files. Returns a function that releases them. */
async function holdBack(page: Page, files: RegExp): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(files, (route) => released.then(() => route.continue()))
  return release
}

test('pages without a run load no simulator', async ({ page }) => {
  const urls = recordRequests(page)
  // A returning visitor's home page is the course.
  for (const path of ['accessibility/', '', 'practice/paxos/', 'teach/present/', 'scenarios/unknown/']) {
    await page.goto(`/${path}`)
    await waitUntilReady(page)
    expect(
      urls.filter((url) => SIMULATOR.test(url)),
      path,
    ).toEqual([])
  }
})

/** Only this screen opens a sandbox with its tabs. */
const monitor = { viewport: { width: 1920, height: 1080 } }

for (const [screen, { viewport }] of Object.entries({ monitor, phone })) {
  test(`a sandbox requests all its parts together with the app on a ${screen}`, async ({ page }) => {
    await page.setViewportSize(viewport)
    const urls = recordRequests(page)
    const releaseApp = await holdBack(page, /\/assets\/app-.*js/)
    await page.goto('/algorithms/raft/', { waitUntil: 'commit' })

    const parts = [
      'sandbox-page',
      'StateTable',
      'panels',
      'RequestList',
      ...(screen === 'monitor' ? ['AlgorithmTab'] : []),
    ]
    for (const part of parts) await expect.poll(() => urls.join()).toContain(`/${part}`)
    releaseApp()
    await waitUntilReady(page)
  })
}

test('the first run says that it is loading, and does not replace a page that was opened meanwhile', async ({
  page,
}) => {
  await openApp(page, 'algorithms/')
  const releaseSimulator = await holdBack(page, SIMULATOR)
  await page.locator('a[href="./algorithms/raft/"]').first().click()
  await expect(page.getByText('Loading the simulator')).toBeVisible()

  await page.getByRole('link', { name: 'Teach', exact: true }).click()
  await expect(page.getByText('Loading the simulator')).toBeHidden()
  releaseSimulator()
  await page.waitForLoadState('networkidle')
  await expect(heading(page)).toHaveText('Teach')
})

test('a run opens while one of its parts is still downloading', async ({ page }) => {
  await page.setViewportSize(laptop.viewport)
  await openApp(page, 'algorithms/')
  await holdBack(page, /\/AlgorithmTab-/)
  await page.locator('a[href="./algorithms/raft/"]').first().click()
  await expect(heading(page)).toHaveText('Raft')
})
