import { expect, type Page } from '@playwright/test'
import { test } from '../pages/test.ts'
import { laptop, openApp, waitUntilReady } from '../pages/app-shell.ts'
import { toolButton } from '../pages/fault-toolbar.ts'
import { skipUntilVisible, speedUpFrames } from '../pages/playback.ts'

const tasks = (page: Page) => page.getByRole('region', { name: 'Try this' })
const task = (page: Page, number: number) =>
  tasks(page)
    .getByRole('listitem')
    .nth(number - 1)
const skipUntilDone = (page: Page, number: number) =>
  skipUntilVisible(page, task(page, number).filter({ hasText: 'Done:' }))

test.use(laptop)

test('a task that is set up and done by hand shows its answer, and stays ticked after a reload', async ({ page }) => {
  await openApp(page, 'algorithms/two-phase-commit/')
  await page.getByRole('button', { name: 'Choose task 2' }).click()
  await task(page, 2).getByRole('button', { name: 'Set up' }).click()
  await expect(toolButton(page, 'Kill')).toHaveAttribute('aria-pressed', 'true')
  await page.keyboard.press('2')
  await speedUpFrames(page)
  await skipUntilDone(page, 2)
  await expect(task(page, 2)).toHaveText(/^Done:The coordinator times out and aborts/)
  await expect(task(page, 1)).toHaveAttribute('aria-current', 'step')
  await page.reload()
  await waitUntilReady(page)
  await expect(task(page, 2)).toContainText('Done:')
  await expect(task(page, 3)).not.toContainText('Done:')
})

test('Set up switches a rule off and says so, and the task shows that its result is coming', async ({ page }) => {
  await openApp(page, 'algorithms/paxos/')
  await page.getByRole('button', { name: 'Choose task 3' }).click()
  await task(page, 3).getByRole('button', { name: 'Set up' }).click()
  await expect(page.locator('.toast')).toContainText('accepted value, if there is one” is off.')
  await expect(page.locator('.rules-label')).toContainText('A safety rule is off: “Propose the highest-numbered')

  await page.getByRole('button', { name: 'Restart and propose' }).click()
  await expect(task(page, 3)).toContainText(/Wait for the result|Done:/)
  await skipUntilDone(page, 3)
  await expect(task(page, 1)).not.toContainText('Done:')
})
