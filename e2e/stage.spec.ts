import { expect, test, type Locator, type Page } from '@playwright/test'
import { openScenario } from './pages/library.ts'
import { open, phone, projector, tabTo, toast } from './pages/page.ts'
import { nodeAct } from './pages/inspector.ts'
import {
  choose,
  clickLink,
  crack,
  cutAt,
  disc,
  drag,
  entry,
  finger,
  freeze,
  handle,
  heal,
  isolate,
  link,
  mark,
  menu,
  messages,
  middleOf,
  node,
  region,
  spotOfLink,
  spotOfMessage,
  stroke,
  tap,
} from './pages/stage.ts'
import { undoButton } from './pages/story.ts'
import { play, step } from './pages/time.ts'

/** Breaking things on the stage itself: by mouse, by finger and by keyboard. */

const focused = (page: Page): Locator => page.locator(':focus')

/** From event to event until Ana's first write is under way. */
async function openAtWrite(page: Page): Promise<void> {
  await open(page)
  for (let events = 0; events < 40 && (await messages(page).count()) === 0; events++) await step(page)
  await expect(messages(page)).toHaveCount(1)
}

test('a click on a message drops it, Undo brings it back; its menu has the rest of the grammar', async ({ page }) => {
  await openAtWrite(page)
  const at = await spotOfMessage(page)
  await page.mouse.click(at.x, at.y)
  await expect(messages(page)).toHaveCount(0)
  await expect(mark(page, 'dropped')).toBeVisible()
  await undoButton(page).click()
  await expect(messages(page)).toHaveCount(1)
  await expect(mark(page, 'dropped')).toHaveCount(0)

  await page.mouse.click(at.x, at.y, { button: 'right' })
  for (const name of ['Drop', 'Deliver now', 'Hold', 'Duplicate', 'Tamper…']) {
    await expect(entry(page, name)).toBeVisible()
  }
  await entry(page, 'Hold').click()
  await expect(messages(page)).toHaveAttribute('data-held', 'true')
})

test('a click on a link cuts it, another heals it; a stroke cracks the ground, and the menu one way only', async ({
  page,
}) => {
  await open(page)
  await clickLink(page, 'S2', 'S3')
  await expect(link(page, 'S2', 'S3')).toHaveAttribute('data-state', 'cut')
  await clickLink(page, 'S2', 'S3')
  await expect(link(page, 'S2', 'S3')).toHaveAttribute('data-state', 'whole')

  const [a, b] = [await spotOfLink(page, 'S1', 'S2'), await spotOfLink(page, 'S1', 'S3')]
  const beyond = (from: typeof a, to: typeof a) => ({
    x: to.x + (to.x - from.x) * 0.2,
    y: to.y + (to.y - from.y) * 0.2,
  })
  const [from, to] = [beyond(b, a), beyond(a, b)]
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.mouse.move(to.x, to.y, { steps: 12 })
  await expect(stroke(page)).toBeVisible()
  await page.mouse.up()
  await expect(crack(page)).toBeVisible()
  await expect(link(page, 'S1', 'S2')).toHaveAttribute('data-state', 'severed')
  await expect(link(page, 'S1', 'S3')).toHaveAttribute('data-state', 'severed')
  await expect(link(page, 'S2', 'S3')).toHaveAttribute('data-state', 'whole')
  await expect(stroke(page)).toBeHidden()

  const { x, y } = await spotOfLink(page, 'S2', 'S3')
  await page.mouse.click(x, y, { button: 'right' })
  await entry(page, 'Cut S3 → S2 only').click()
  await expect(link(page, 'S2', 'S3')).toHaveAttribute('data-state', 'cutB')
})

test('a server that is held breaks, and the crown lies there; whoever lets go early has spared it', async ({
  page,
}) => {
  await open(page)
  await disc(page, 'S1').hover()
  await page.mouse.down()
  await expect(page.locator('.strain')).toBeVisible()
  await page.mouse.up()
  await expect(page.locator('.strain')).toBeHidden()
  await expect(node(page, 'S1')).toHaveAttribute('data-up', 'up')

  await page.mouse.down()
  await expect(node(page, 'S1')).toHaveAttribute('data-up', 'down')
  await page.mouse.up()
  await expect(page.locator('.fallen')).toBeVisible()
  await page.keyboard.press('u')
  await expect(node(page, 'S1')).toHaveAttribute('data-up', 'up')
  await expect(page.locator('.fallen')).toBeHidden()
})

test('a message that is thrown off its line is dropped @whole', async ({ page }) => {
  await openAtWrite(page)
  const at = await spotOfMessage(page)
  await drag(page, at, { x: at.x + 120, y: at.y - 60 })
  await expect(messages(page)).toHaveCount(0)
  await expect(link(page, 'S1', 'S2')).toHaveAttribute('data-state', 'whole')
  await page.keyboard.press('u')
  await expect(messages(page)).toHaveCount(1)
})

test('with Cut in the hand a click on a region’s name cuts it off from all others; by key its menu heals it @whole', async ({
  page,
}) => {
  await open(page)
  await openScenario(page, 'Forty-three seconds')
  await page.keyboard.press('c')
  await region(page, 'West').click()
  await expect(link(page, 'S1', 'S2')).toHaveAttribute('data-state', 'severed')
  await expect(link(page, 'S2', 'S3')).toHaveAttribute('data-state', 'whole')
  await region(page, 'East').press('Enter')
  await entry(page, 'Reconnect this region').press('Enter')
  await expect(link(page, 'S1', 'S2')).toHaveAttribute('data-state', 'whole')
})

test('a click selects a node; its ⋯ and the right button open one menu, which isolates, heals and crashes it @whole', async ({
  page,
}) => {
  await open(page)
  await disc(page, 'S2').click()
  await expect(node(page, 'S2')).toHaveAttribute('data-selected', 'true')
  await expect(handle(page)).toHaveAttribute('aria-label', 'Menu of S2')
  const { x, y } = await middleOf(handle(page).locator('.disc'))
  await page.mouse.click(x, y)
  await expect(menu(page)).toContainText('Isolate from everyone')
  const entries = await entry(page, /./).allTextContents()
  await page.keyboard.press('Escape')
  await disc(page, 'S2').click({ button: 'right' })
  await expect(entry(page, /./)).toHaveText(entries)
  await page.keyboard.press('Escape')

  await expect(crack(page)).toBeHidden()
  const placesOf = () => Promise.all(['S1', 'S2', 'S3', 'Ana'].map((name) => middleOf(disc(page, name))))
  const before = await placesOf()
  await isolate(page, 'S2')
  await expect(crack(page)).toBeVisible()
  await expect(cutAt(page)).toContainText('cut at')
  expect(await placesOf()).toEqual(before)
  // Ana is on neither side, and still to be seen: nothing is drawn over her.
  const hidesHer = await node(page, 'Ana').evaluate((element) =>
    [...(element.closest('.stage')?.querySelectorAll('.tint') ?? [])].some(
      (tint) => element.compareDocumentPosition(tint) & Node.DOCUMENT_POSITION_FOLLOWING,
    ),
  )
  expect(hidesHer).toBe(false)
  await heal(page, 'S2')
  await expect(crack(page)).toBeHidden()
  // People know servers by their names, whatever a run knows them by.
  await choose(page, 'S1', /^Name the standbys/)
  await page.getByRole('group', { name: 'Sync waits for' }).getByRole('checkbox', { name: 'S3' }).uncheck()
  await page.getByRole('button', { name: 'Name the standbys for sync' }).click()
  await expect(toast(page)).toContainText('S1: let sync wait for S2')
  await freeze(page, 'Ana')
  await expect(node(page, 'Ana')).toHaveAttribute('data-up', 'paused')
  await choose(page, 'S2', /^Crash/)
  await expect(node(page, 'S2')).toHaveAttribute('data-up', 'down')
  await expect(node(page, 'S2')).toContainText('down')
})

test.describe('with a finger', () => {
  test.use(phone)

  test('a long press opens the menu of a message, a tap drops it; a tap on a node opens its menu', async ({ page }) => {
    await openAtWrite(page)
    const { down, lift } = await finger(page)
    await down(await spotOfMessage(page))
    await expect(entry(page, 'Deliver now')).toBeVisible()
    await lift()
    await expect(messages(page)).toHaveCount(1)
    await page.keyboard.press('Escape')
    await expect(menu(page)).toBeHidden()

    for (const target of [messages(page).locator('.hit'), handle(page).locator('.hit')]) {
      const least = await target.evaluate((element: SVGGraphicsElement) => {
        const { width, height } = element.getBBox()
        return Math.min(width, height)
      })
      expect(least).toBeGreaterThanOrEqual(44)
    }
    await expect(link(page, 'S2', 'S3').locator('.hit')).toHaveCSS('stroke-width', '44px')

    await tap(page, messages(page).locator('.body'))
    await expect(messages(page)).toHaveCount(0)
    await tap(page, disc(page, 'S3'))
    await expect(nodeAct(page, /^Crash/)).toBeVisible()
  })
})

test('Tab goes from nodes to messages to links and out; arrows go through each, Enter has a menu, Delete breaks', async ({
  page,
}) => {
  await openAtWrite(page)
  await tabTo(page, /^S1,/)
  await expect(focused(page).locator('.focus')).toBeVisible()
  await page.keyboard.press('ArrowDown')
  await expect(focused(page)).toHaveAttribute('aria-label', /^S2,/)
  await page.keyboard.press('Enter')
  await expect(menu(page)).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(menu(page)).toBeHidden()
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('ArrowUp')
  await expect(focused(page)).toHaveAttribute('aria-label', /^Ben,/)
  await page.keyboard.press('Tab')
  await expect(focused(page)).toHaveClass(/packet/)
  await expect(focused(page).locator('.body')).toHaveCSS('stroke-width', '3.5px')
  await page.keyboard.press('Tab')
  await expect(focused(page)).toHaveAttribute('aria-label', /^Link S1 – S2/)
  await expect(focused(page).locator('.wire')).toHaveCSS('stroke-width', '4px')
  await page.keyboard.press('Delete')
  await expect(link(page, 'S1', 'S2')).toHaveAttribute('data-state', 'cut')
  await page.keyboard.press('Shift+Tab')
  await expect(focused(page)).toHaveClass(/packet/)

  const anas = /from Ana to S1, in flight/
  for (let i = 0; i < 9 && !anas.test((await focused(page).getAttribute('aria-label')) ?? ''); i++) {
    await page.keyboard.press('ArrowDown')
  }
  await expect(focused(page)).toHaveAttribute('aria-label', anas)
  await page.keyboard.press('Delete')
  await expect(mark(page, 'dropped')).toBeVisible()
  await page.keyboard.press('Control+z')

  // Where a message has arrived, the focus is with its receiver.
  await messages(page).and(page.getByLabel(anas)).focus()
  for (let i = 0; i < 20 && (await page.locator('.stage .packet:focus').count()) > 0; i++) await step(page)
  await expect(focused(page)).toHaveAttribute('aria-label', /^S1,/)
  await tabTo(page, /^Link/)
  await page.keyboard.press('Tab')
  await expect(page.locator('.stage :focus')).toHaveCount(0)
})

test('with less motion, numbered messages stand half way instead of flying @whole', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openAtWrite(page)
  const message = messages(page)
  await expect(message.locator('.number')).toBeVisible()
  // It stands half way until most of its time is over, and then before its receiver: two places, nothing between.
  const places = new Set<string | null>()
  await play(page)
  for (let look = 0; look < 20 && (await message.count()) === 1; look++) {
    places.add(await message.getAttribute('transform', { timeout: 500 }).catch(() => null))
  }
  places.delete(null)
  expect(places.size).toBeGreaterThan(0)
  expect(places.size).toBeLessThanOrEqual(2)
})

test.describe('on a projector', () => {
  test.use(projector)

  test('no text of the stage is under 20 px, and no name under 28 @soak', async ({ page }) => {
    await page.goto('about:blank')
    await open(page, '?theme=projector')
    const sizes = await page.locator('.stage text:visible').evaluateAll((texts) =>
      texts.map((text) => ({
        text: text.textContent,
        isName: text.matches('.node:not([data-client="true"]) .name'),
        px: Number.parseFloat(getComputedStyle(text).fontSize),
      })),
    )
    expect(sizes.filter(({ px, isName }) => px < (isName ? 28 : 20))).toEqual([])
  })
})
