import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { root } from '../scripts/process.mjs'
import { openApp } from './pages/app-shell.ts'

/**
 * Measures the time from the last keystroke to the first graded run, and to all 20. The targets are 1 s and 5 s on two
 * cores. The times are printed but not asserted, because they depend on the machine.
 */

const challengesDir = join(root, 'src/content/challenges')

for (const folder of readdirSync(challengesDir).filter((name) => /^\d/.test(name))) {
  test(`grades the solution of ${folder} and prints the time taken @soak`, async ({ page }) => {
    test.slow()
    const verdict = page.getByRole('region', { name: 'Result' })
    await openApp(page, `?workshop=${Number.parseInt(folder)}`)
    await expect(verdict).toContainText('Shortest counterexample', { timeout: 40_000 })
    await expect(verdict.locator('.run-dot[data-status=waiting]')).toHaveCount(0, { timeout: 40_000 })
    await page.getByRole('textbox', { name: 'Program code' }).focus()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.insertText(readFileSync(join(challengesDir, folder, 'solution.js'), 'utf8'))
    const [firstMs, totalMs] = await verdict.evaluate(async (region) => {
      const startedAt = performance.now()
      const timeUntil = async (condition: () => boolean) => {
        while (!condition()) await new Promise((resolve) => setTimeout(resolve, 10))
        return Math.round(performance.now() - startedAt)
      }
      const gradedCount = () => region.querySelectorAll('.run-dot:not([data-status=waiting])').length
      // Wait for the old results to clear. The first new run may already be graded by then.
      await timeUntil(() => gradedCount() < 20)
      return [
        await timeUntil(() => gradedCount() > 0),
        await timeUntil(() => region.textContent.includes('All 20 test runs passed')),
      ]
    })
    console.log(`${folder}: the first verdict after ${firstMs} ms, all after ${totalMs} ms`)
    await expect(verdict).toContainText('All 20 test runs passed')
  })
}
