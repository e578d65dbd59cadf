import { expect, test } from '@playwright/test'
import { decodeRunLink } from '../src/runtime/share-link/run-link.ts'
import { openScenario } from './pages/library.ts'
import { heading, laptop, open } from './pages/page.ts'
import { node } from './pages/stage.ts'

test.use(laptop)

test('Back leads to the scenario before, and forward again @whole', async ({ page }) => {
  await open(page)
  await openScenario(page, 'Charged twice')
  await openScenario(page, 'Split votes')
  // Whoever copies the address at once sends what is shown.
  expect(decodeRunLink(page.url()).base).toEqual({ preset: 'F1' })
  await page.goBack()
  await expect(heading(page)).toHaveText('Charged twice')
  await page.goBack()
  await expect(heading(page)).toHaveText('The primary is cut off')
  await page.goForward()
  await expect(heading(page)).toHaveText('Charged twice')
  await expect(node(page, 'Bank')).toBeVisible()
})
