import { expect, test } from '@playwright/test'
import { decodeRunLink } from '../src/runtime/share-link/run-link.ts'
import { openScenario } from './pages/library.ts'
import { heading, laptop, openApp } from './pages/app-shell.ts'
import { node } from './pages/stage.ts'

test.use(laptop)

test('Back and Forward navigate between scenarios @whole', async ({ page }) => {
  await openApp(page)
  await openScenario(page, 'Charged twice')
  await openScenario(page, 'Split votes')
  // The URL must update immediately, because the user may copy it right away.
  expect(decodeRunLink(page.url()).base).toEqual({ preset: 'F1' })
  await page.goBack()
  await expect(heading(page)).toHaveText('Charged twice')
  await page.goBack()
  await expect(heading(page)).toHaveText('The primary is cut off')
  await page.goForward()
  await expect(heading(page)).toHaveText('Charged twice')
  await expect(node(page, 'Bank')).toBeVisible()
})
