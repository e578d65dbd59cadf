import { expect, test } from '@playwright/test'
import { encodeLecture } from '../src/runtime/share-link/lecture-link.ts'
import { encodeLinkFormatA } from '../src/runtime/share-link/run-link.ts'
import { openScenario } from './pages/library.ts'
import { dropFile, heading, laptop, open, ready } from './pages/page.ts'
import { saveAs } from './pages/share.ts'
import { expectDown, kill } from './pages/stage.ts'

test.use(laptop)

/** What comes by a link is said in the page's voice: whose words they are stands beside the title, until somebody keeps them. */

test('a title that a link brings is its sender’s, also after an act and a reload, until the work is saved', async ({
  page,
}) => {
  const whose = page.getByText('From a link, not by Faultline').filter({ visible: true })
  const shared = { base: { preset: 'F1' }, protocolVersion: 1, checksum: 'K7QX' }
  await open(page, encodeLinkFormatA({ ...shared, edits: { title: 'Your session has expired' } }))
  await expect(whose).toHaveCount(1)
  await kill(page, 'S2')
  await page.waitForTimeout(1000)
  await page.reload()
  await ready(page)
  await expect(whose).toHaveCount(1)
  await saveAs(page, 'Mine')
  await expect(whose).toHaveCount(0)
  await openScenario(page, 'Charged twice')
  await expect(whose).toHaveCount(0)
  await page.goBack()
  await expect(heading(page)).toHaveText('Your session has expired')
  await expect(whose).toHaveCount(0)
})

test('a lecture that a link brings is its sender’s until it is kept @whole', async ({ page }) => {
  const whose = page.getByText('From a link, not by Faultline').filter({ visible: true })
  const lecture = encodeLecture({ lecture: 1, title: 'Week 5', parts: [{ scenario: 'F1' }] })
  await open(page, `#part=0%23${lecture.slice(1)}`)
  await expect(whose.last()).toBeVisible()
  await page.getByRole('button', { name: 'Keep this lecture' }).click()
  await expect(whose).toHaveCount(0)
  await page.getByRole('button', { name: 'Back to the run' }).click()
  await page.reload()
  await ready(page)
  await expect(page.getByRole('button', { name: 'Week 5' })).toBeVisible()
  await expect(whose).toHaveCount(0)
})

test('cancelling a lecture file with long runs keeps the current work', async ({ page }) => {
  const run = encodeLinkFormatA({
    base: { preset: 'F1' },
    edits: { endMs: 100_000 },
    protocolVersion: 1,
    checksum: 'K7QX',
  })
  const parts = Array.from({ length: 100 }, () => ({ run, from: 1, to: 2 }))
  await open(page, '?scenario=E3')
  await kill(page, 'S2')
  await dropFile(page, 'long.json', JSON.stringify({ lecture: 1, title: 'Long', parts }))
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('progressbar')).toHaveCount(0)
  await expectDown(page, 'S2')
})
