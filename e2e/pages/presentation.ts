import { expect, type Locator, type Page } from '@playwright/test'
import { waitUntilReady } from './app-shell.ts'

/** Page object for the audience window and the speaker window of a lecture. */

export async function openSpeaker(audience: Page): Promise<Page> {
  const [speaker] = await Promise.all([audience.context().waitForEvent('page'), audience.keyboard.press('Shift+S')])
  await expect(currentSlide(speaker)).toBeVisible()
  await waitUntilReady(speaker)
  return speaker
}

/** Reopens a closed audience window from the speaker window. */
export async function openAudience(speaker: Page): Promise<Page> {
  await expect(speaker.getByText('No audience window is open.')).toBeVisible()
  const [audience] = await Promise.all([
    speaker.context().waitForEvent('page'),
    speaker.getByRole('button', { name: 'Open audience window' }).click(),
  ])
  await waitUntilReady(audience)
  return audience
}

export const currentSlide = (speaker: Page): Locator => speaker.getByRole('region', { name: /^Now/ })
export const nextSlide = (speaker: Page): Locator => speaker.getByRole('region', { name: /^Next/ })
export const speakerNotes = (speaker: Page): Locator => speaker.getByRole('region', { name: 'Notes' })
export const stopButton = (speaker: Page, number: number): Locator =>
  speaker.getByRole('button', { name: `Pause point ${number}`, exact: true })
export const speakerButton = (speaker: Page, name: string | RegExp): Locator => speaker.getByRole('button', { name })

export const blackScreen = (page: Page): Locator => page.getByRole('dialog', { name: /^The screen is blacked out/ })
export const spotlight = (page: Page): Locator => page.locator('mask circle')
export const penLayer = (page: Page): Locator => page.locator('.pen-canvas')
export const penStrokes = (page: Page): Locator => penLayer(page).locator('path')

export async function choosePresentationAction(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Presentation menu' }).click()
  await page.getByRole('menuitem', { name }).click()
}

export async function startPresenting(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  await expect(page.locator('html')).toHaveAttribute('data-presenting')
}

/** Waits until the presentation has downloaded everything that it can show. */
export const waitForPrefetch = (page: Page): Promise<void> => page.locator('[data-download=ready]').waitFor()

/** Presses Page Down and, if that starts playback, presses it again to jump to the slide. */
export const goToNextSlide = (page: Page): Promise<void> =>
  // No frame may pass between the presses. Playback could otherwise reach the slide, and the second press would skip it.
  page.evaluate(async () => {
    for (let presses = 0; presses < 2; presses++) {
      const event = new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true, cancelable: true })
      document.activeElement?.dispatchEvent(event)
      // React renders in a microtask.
      await Promise.resolve()
      if (!document.querySelector('[aria-label="Playback controls"] [aria-label="Pause"]')) return
    }
  })

const endMark = (page: Page): Locator => page.getByRole('status').filter({ hasText: /^End$/ })

/** Presses Page Down to the end of the lecture, and calls `onSlide` at each slide. A sandbox alone has no end. */
export async function walkSlides(page: Page, onSlide: (index: number) => unknown): Promise<void> {
  // The stored position names the part and the slide. The fix of a scenario with logs only sorts them.
  const readPosition = () =>
    page.evaluate(() => [
      sessionStorage.getItem('faultline.presentation'),
      document.querySelector('[aria-label="Server logs"]')?.textContent,
    ])

  for (let index = 0; ; index++) {
    await waitUntilReady(page)
    await onSlide(index)
    if (await endMark(page).isVisible()) return

    const before = await readPosition()
    await goToNextSlide(page)
    await expect.poll(readPosition, { intervals: [20] }).not.toEqual(before)
  }
}
