import { expect, test, type Page } from '@playwright/test'
import { laptop, open } from './pages/page.ts'
import { pauseButton, playToTheEnd, toEnd, toStart } from './pages/time.ts'

/** What playing for long costs: `PLAY_MINUTES=60` plays for an hour. */
const MINUTES = Number(process.env['PLAY_MINUTES'] ?? 1)

interface Held {
  readonly megabytes: number
  readonly nodes: number
  readonly listeners: number
}

/** What is held once everything that can be let go is gone. */
async function held(page: Page): Promise<Held> {
  const cdp = await page.context().newCDPSession(page)
  await cdp.send('Performance.enable')
  await cdp.send('HeapProfiler.collectGarbage')
  await cdp.send('HeapProfiler.collectGarbage')
  const { metrics } = await cdp.send('Performance.getMetrics')
  await cdp.detach()
  const of = (name: string) => metrics.find((metric) => metric.name === name)?.value ?? Number.NaN
  return { megabytes: of('JSHeapUsedSize') / 2 ** 20, nodes: of('Nodes'), listeners: of('JSEventListeners') }
}

test.use(laptop)

test('a page that plays on and on holds no more memory than after its first minutes @soak', async ({ page }) => {
  test.setTimeout((MINUTES + 2) * 60_000)
  await open(page)
  await playToTheEnd(page)
  await page.keyboard.press('t')
  await toStart(page)
  await page.keyboard.press('[')
  await toEnd(page)
  await page.keyboard.press(']')
  await page.getByRole('button', { name: /^Time tools/ }).click()
  await page.getByRole('button', { name: '10×', exact: true }).click()
  await page.keyboard.press('Escape')
  await toStart(page)
  await page.keyboard.press('Space')
  // The whole run lasts 12 seconds, 1.2 at this speed: at first everything is met for the first time.
  await page.waitForTimeout(MINUTES * 10_000)
  const before = await held(page)
  await page.waitForTimeout(MINUTES * 50_000)
  const after = await held(page)
  const grown = after.megabytes - before.megabytes
  console.log(
    `  held after ${MINUTES} min at ten times the speed: ${after.megabytes.toFixed(1)} MB, ${grown.toFixed(2)} more than after the first sixth; ${after.nodes - before.nodes} nodes, ${after.listeners - before.listeners} listeners more`,
  )
  await expect(pauseButton(page)).toBeVisible()
  expect(grown).toBeLessThan(2)
  expect(after.nodes - before.nodes).toBeLessThan(200)
  expect(after.listeners - before.listeners).toBeLessThan(20)
})
