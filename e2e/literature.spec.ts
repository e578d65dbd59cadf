import { expect, test } from '@playwright/test'
import { drawer, heading, laptop, notice, open } from './pages/page.ts'

test.use(laptop)

test('a published result is opened by its address, played, and leads to its run and back', async ({ page }) => {
  await open(page, '?is-it-true=chain-latency')
  const literature = drawer(page, 'Is it true?')
  await expect(
    literature.getByRole('button', { name: /A little randomness.*6 of 6 numbers match \(calibrated\)/ }),
  ).toBeVisible()
  await expect(
    literature.getByRole('button', { name: /Blind rumours.*3 of 20 numbers cannot be reproduced/ }),
  ).toBeVisible()
  await expect(literature.getByRole('button', { name: /Split votes.*Scenario F1/ })).toBeVisible()
  const update = literature.getByRole('row', { name: /An update/ })
  await expect(update.getByRole('cell')).toHaveText([/^94/, 'not played'])

  await literature.getByRole('button', { name: 'Play 2 runs' }).click()
  await expect(literature.getByRole('status')).toContainText('2 of 2 numbers match')
  await expect(update.getByRole('cell').last()).toHaveText(/^94.*matches$/)

  await update.getByRole('button').click()
  await expect(heading(page)).toHaveText('A chain of three (An update)')
  expect(page.url()).not.toContain('is-it-true')
  await notice(page)
    .getByRole('button', { name: /Back to/ })
    .click()
  await expect(update.getByRole('cell').last()).toHaveText(/^94.*matches$/)
  expect(page.url()).toContain('?is-it-true=chain-latency')
})
