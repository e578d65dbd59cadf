import { expect, test, type Page } from '@playwright/test'
import { violations } from './pages/measure.ts'
import { drawer, drawerButtons, heading, laptop, notice, open, phone, ready, tabTo, visitedAt } from './pages/page.ts'
import { respond } from './pages/share.ts'
import { inspector } from './pages/inspector.ts'
import { crack, disc, drag, expectDown, middleOf, node } from './pages/stage.ts'
import { undoButton } from './pages/story.ts'
import { clock, pauseButton, playButton } from './pages/time.ts'

/** The first ten seconds. What is served is complete before any script has run, and nobody has to wait for it. */

test.use({ storageState: visitedAt() })

const welcome = (page: Page) => page.getByRole('region', { name: 'Welcome' }).filter({ visible: true })
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).filter({ visible: true })
/** The story takes its time. */
const played = { timeout: 15_000 }

/** Along the dots, and no farther than people bother to. */
async function drawTheLine(page: Page): Promise<void> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await page.locator('.stage:visible').boundingBox()) ?? {}
  await drag(page, { x: x + width * 0.61, y: y + 20 }, { x: x + width * 0.59, y: y + height * 0.4 })
}

/** The page as it comes over a slow network: all but its scripts is there. */
async function openSlowly(page: Page, path = '/'): Promise<() => void> {
  let go = () => {}
  const scripts = new Promise<void>((resolve) => (go = resolve))
  await page.route('**/*.js', async (route) => {
    await scripts
    await route.continue()
  })
  await page.goto(path, { waitUntil: 'commit' })
  return go
}

for (const [name, screen] of Object.entries({ laptop, phone })) {
  test.describe(`on a ${name}`, () => {
    test.use(screen)

    test('a line drawn before any script has run cracks the ground; a bet, a loss, and then the lab', async ({
      page,
    }) => {
      const go = await openSlowly(page)
      await expect(welcome(page)).toContainText('Draw a line. Break it.')
      await expect(node(page, 'S1').filter({ visible: true })).toBeVisible()
      for (const way of ['Library', 'Skip']) await expect(button(page, way)).toBeInViewport()
      await drawTheLine(page)
      go()
      await ready(page)
      await expect(crack(page)).toBeVisible()
      await expect(clock(page)).toHaveCount(0)
      await button(page, /stays?$/).click(played)
      await expect(welcome(page)).toContainText(/writes are lost.*You trusted that OK/, played)
      await expect(page.locator('.stage .receipt')).toHaveAttribute('data-torn', 'true')
      await button(page, 'Break something else').click()
      await expect(pauseButton(page)).toBeVisible()
      await expect(button(page, /^Kill/)).toBeVisible()
    })
  })
}

test('nothing moves when the page takes over; who skips has the lab, and has it again when they come back', async ({
  page,
}) => {
  await page.addInitScript(() => {
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) {
        const { value } = entry as PerformanceEntry & { readonly value: number }
        document.documentElement.dataset['moved'] = String(
          Number(document.documentElement.dataset['moved'] ?? 0) + value,
        )
      }
    }).observe({ type: 'layout-shift', buffered: true })
  })
  await open(page)
  expect(Number(await page.locator('html').getAttribute('data-moved'))).toBeLessThan(0.02)
  await button(page, 'Skip').click()
  await expect(heading(page)).toHaveText('The primary is cut off')
  await expect(playButton(page)).toBeVisible()

  const again = await page.context().newPage()
  const go = await openSlowly(again)
  await expect(again.locator('#opening')).toBeVisible()
  await expect(welcome(again)).toHaveCount(0)
  await again.keyboard.press('Space')
  go()
  await expect(pauseButton(again)).toBeVisible()
  await expect(heading(again)).toHaveText('The primary is cut off')
})

test('by keys alone, as far as the fix @whole', async ({ page }) => {
  await open(page)
  expect(await violations(page)).toEqual([])
  for (const name of [/^Draw it for me/, /lost$/, /^How to lose none/]) {
    await expect(button(page, name)).toBeVisible(played)
    await tabTo(page, name)
    await page.keyboard.press('Enter')
  }
  await expect(welcome(page)).toContainText('This time the promise holds.', played)
})

test('who does something else is told what that has changed, and Undo leads back to the invitation @whole', async ({
  page,
}) => {
  await open(page)
  const { x, y } = await middleOf(disc(page, 'S1'))
  await page.mouse.move(x, y)
  await page.mouse.down()
  await expectDown(page, 'S1')
  await page.mouse.up()
  await expect(page.getByText(/^You killed S1/)).toBeVisible()
  await expect(clock(page)).toBeVisible()
  await expect(inspector(page).getByRole('tab')).toHaveCount(0)
  await undoButton(page).click()
  await expect(welcome(page)).toContainText('Draw a line.')
})

for (const path of ['?scenario=F2', '%23ABpjBM-soWmqN']) {
  test(`of ${path} only the frame is there at first: nothing is told that is not so`, async ({ page }) => {
    const go = await openSlowly(page, `/${path}`)
    await expect(page.locator('#opening')).toBeVisible()
    await expect(welcome(page)).toHaveCount(0)
    go()
    await ready(page)
    await expect(heading(page)).toHaveText('Logs that disagree')
  })
}

test('a part that does not load is told, takes nothing with it, and is tried again @whole', async ({ page }) => {
  await open(page, '?scenario=E3')
  await page.route(/Share-.*js/, (route) => route.abort())
  await drawerButtons(page).getByText('Share').click()
  await expect(notice(page)).toContainText('Your run is untouched')
  await page.unroute(/Share-.*js/)
  await respond(page, 'Try again')
  await expect(drawer(page, 'Share')).toBeVisible()
})
