import { expect, test, type Page } from '@playwright/test'
import { host, nextBuild, type Host } from './host.ts'
import { stopAct, stopForm } from './pages/demo.ts'
import { hasVisited, drawerButtons, notice, openDrawer, ready } from './pages/page.ts'
import { respond } from './pages/share.ts'
import { unfold } from './pages/inspector.ts'
import { expectDown, kill } from './pages/stage.ts'
import { nextEvent, now } from './pages/time.ts'

test.beforeEach(({ context }) => hasVisited(context))

/**
 * The host has a newer build, and none of the files of the one that is open: no service worker has kept them (a page of one's own network,
 * say, over http).
 */
test.describe('updated under an open page', () => {
  let there: Host
  test.beforeEach(async ({ page }) => {
    there = await host()
    await page.goto(there.address)
    await ready(page)
  })
  test.afterEach(() => there.close())

  /** A moment after it was opened a page has all that keeps its work. */
  async function expectToKeep(page: Page): Promise<void> {
    const packing = () =>
      page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => /\/pack-[^/]+\.js$/.test(name)))
    await expect.poll(packing).toBe(true)
  }

  test('says that a reload helps, which keeps what was done since, and what is being written @soak', async ({
    page,
  }) => {
    test.slow()
    await unfold(page, 'Script', 'Where it stops')
    await stopAct(page, 'Add a stop here').click()
    await stopForm(page).getByLabel('What is said').fill('Nobody has noticed.')
    await expectToKeep(page)
    there.serve(nextBuild())
    await nextEvent(page, 3)
    await kill(page, 'S2')
    const at = await now(page)
    await drawerButtons(page).getByText('Library').click()
    await expect(notice(page)).toContainText('your work is kept')
    await Promise.all([page.waitForEvent('load'), respond(page, 'Reload')])
    await ready(page)
    await expectDown(page, 'S2')
    expect(await now(page)).toBe(at)
    await unfold(page, 'Script', 'Where it stops')
    await expect(stopForm(page).getByLabel('What is said')).toHaveValue('Nobody has noticed.')
    await openDrawer(page, 'Library')
  })

  test('two tabs: one loaded again, one not; each keeps its own @soak', async ({ page, context }) => {
    test.slow()
    const other = await context.newPage()
    await other.goto(there.address)
    await ready(other)
    await expectToKeep(page)
    await expectToKeep(other)
    there.serve(nextBuild())
    for (const [each, server] of [
      [page, 'S2'],
      [other, 'S3'],
    ] as const) {
      await each.bringToFront()
      await nextEvent(each, 3)
      await kill(each, server)
    }
    await page.bringToFront()
    await page.reload()
    await ready(page)
    await expectDown(page, 'S2')
    await other.bringToFront()
    await nextEvent(other)
    await other.reload()
    await ready(other)
    await expectDown(other, 'S3')
  })
})
