import { expect, test } from '@playwright/test'
import { laptop, open, phone, press, toast } from './pages/page.ts'
import { clickLink, disc, expectDown, expectUp, link, middleOf } from './pages/stage.ts'
import { saying } from './pages/story.ts'
import { clock, now, pauseButton, play } from './pages/time.ts'
import { targets, tool } from './pages/tools.ts'

/** The four acts that the page exists for are there without looking for them. */

test.describe('on a laptop', () => {
  test.use(laptop)

  test('by mouse: the sentence asks, time stands, what is clicked is broken, and the run goes on', async ({ page }) => {
    await open(page)
    await play(page)
    await expect.poll(() => now(page)).toBeGreaterThan(200)
    await tool(page, 'Kill').click()
    await expect(saying(page)).toContainText('Kill which server?')
    const at = await now(page)
    await expect(targets(page)).toHaveCount(3)
    expect(await now(page)).toBe(at)
    await disc(page, 'S3').click()
    await expectDown(page, 'S3')
    await expect(pauseButton(page)).toBeVisible()
    await expect.poll(() => now(page)).toBeGreaterThan(at)

    await tool(page, 'Kill').click()
    await disc(page, 'S3').click()
    await expectUp(page, 'S3')

    await tool(page, 'Drop').click()
    await expect(saying(page)).toContainText('Drop which message?')
    const { x, y } = await middleOf(targets(page).first().locator('.body'))
    await page.mouse.click(x, y)
    await expect(toast(page)).toContainText('Drop')
  })

  test('by keys: a letter takes a tool, a digit its target, Escape puts it back', async ({ page }) => {
    await open(page)
    await press(page, 'k', '2')
    await expectDown(page, 'S2')
    // At the beginning there is one thing to do, whatever was changed.
    await expect(saying(page).getByRole('button', { name: 'Play' })).toBeVisible()
    await press(page, 's')
    await expect(saying(page)).toContainText('Whose clock is wrong?')
    await press(page, 'Escape')
    await expect(saying(page)).not.toContainText('Whose clock is wrong?')
    await press(page, 'c')
    await clickLink(page, 'S1', 'S3')
    await expect(link(page, 'S1', 'S3')).toHaveAttribute('data-state', 'cut')
    await press(page, 'c')
    await clickLink(page, 'S1', 'S3')
    await expect(link(page, 'S1', 'S3')).toHaveAttribute('data-state', 'whole')
    await expect(clock(page)).toBeVisible()
    // A menu gives the focus back to its button, where letters are keys, too.
    await page.getByRole('button', { name: 'More', exact: true }).click()
    await expect(page.getByRole('menuitem', { name: 'Saved work' })).toBeVisible()
    await press(page, 'Escape', 's')
    await expect(saying(page)).toContainText('Whose clock is wrong?')
  })

  test('they are one stop for Tab, and arrows go from one to the next @whole', async ({ page }) => {
    await open(page)
    const more = page.getByRole('button', { name: 'More ways to break it' })
    await tool(page, 'Drop').focus()
    await press(page, 'ArrowDown')
    await expect(tool(page, 'Cut')).toBeFocused()
    await press(page, 'ArrowUp', 'ArrowUp')
    await expect(more).toBeFocused()
    await press(page, 'Tab', 'Shift+Tab')
    await expect(more).toBeFocused()
    expect(await now(page)).toBe(0)
  })
})

test.describe('on a phone', () => {
  test.use({ ...phone, isMobile: true })

  test('tap, tap @whole', async ({ page }) => {
    await open(page)
    await tool(page, 'Kill').tap()
    await disc(page, 'S2').tap()
    await expectDown(page, 'S2')
  })
})
