import { expect, type Locator, type Page } from '@playwright/test'
import { ready } from './page.ts'

/** A lecture: what is over the audience's page, and the speaker's window. */

export async function openSpeaker(audience: Page): Promise<Page> {
  const [speaker] = await Promise.all([audience.context().waitForEvent('page'), audience.keyboard.press('Shift+S')])
  await expect(present(speaker)).toBeVisible()
  await ready(speaker)
  return speaker
}

/** From the speaker's window, where the audience's was closed. */
export async function openAudience(speaker: Page): Promise<Page> {
  await expect(speaker.getByText('No window of the audience is open.')).toBeVisible()
  const [audience] = await Promise.all([
    speaker.context().waitForEvent('page'),
    speaker.getByRole('button', { name: 'Open one for the audience' }).click(),
  ])
  await ready(audience)
  return audience
}

export const present = (speaker: Page): Locator => speaker.getByRole('region', { name: /^Now/ })
export const coming = (speaker: Page): Locator => speaker.getByRole('region', { name: /^Next/ })
export const notes = (speaker: Page): Locator => speaker.getByRole('region', { name: 'Notes' })
export const stopButton = (speaker: Page, number: number): Locator =>
  speaker.getByRole('button', { name: `Stop ${number}`, exact: true })
export const speakerButton = (speaker: Page, name: string | RegExp): Locator => speaker.getByRole('button', { name })

export const blackPage = (page: Page): Locator => page.getByRole('dialog', { name: /^The page is black/ })
export const light = (page: Page): Locator => page.locator('mask circle')
export const paper = (page: Page): Locator => page.locator('.pen-paper')
/** What the pen has drawn; it fades. */
export const ink = (page: Page): Locator => paper(page).locator('path')

/** What its keys do, by mouse. */
export async function choose(page: Page, what: string): Promise<void> {
  await page.getByRole('button', { name: 'For the hall' }).click()
  await page.getByRole('menuitem', { name: what }).click()
}
