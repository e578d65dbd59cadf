import type { Locator, Page } from '@playwright/test'
import { continueButton, goOn, question, skipQuestion } from './story.ts'

/** Going about in a run, and from run to run. */

export const clock = (page: Page): Locator => page.getByRole('slider', { name: /Observer time/ })
/** Where the playhead stands, in ms. */
export const now = async (page: Page): Promise<number> => Number(await clock(page).getAttribute('aria-valuenow'))

const transport = (page: Page): Locator => page.getByRole('region', { name: 'Transport' })
export const playButton = (page: Page): Locator => transport(page).getByRole('button', { name: 'Play', exact: true })
export const pauseButton = (page: Page): Locator => transport(page).getByRole('button', { name: 'Pause', exact: true })
export const play = (page: Page): Promise<void> => playButton(page).click()
export const pause = (page: Page): Promise<void> => pauseButton(page).click()

export const toStart = (page: Page): Promise<void> => page.keyboard.press('Home')
/** Or to the next question. */
export const toEnd = (page: Page): Promise<void> => page.keyboard.press('End')
/** From a question to its answer, and from there to the next stop. */
export const nextStop = (page: Page): Promise<void> => page.keyboard.press('PageDown')
export const lastStop = (page: Page): Promise<void> => page.keyboard.press('PageUp')
/** One after the other, whatever they are. */
export async function step(page: Page, events = 1): Promise<void> {
  for (let event = 0; event < events; event++) await page.keyboard.press('ArrowRight')
}
/** From one event that is worth telling to the next. */
export async function nextEvent(page: Page, events = 1): Promise<void> {
  for (let event = 0; event < events; event++) await page.keyboard.press('Shift+ArrowRight')
}
export const lastEvent = (page: Page): Promise<void> => page.keyboard.press('Shift+ArrowLeft')

/** By the scrubber; `share` of the whole run. */
export async function seek(page: Page, share: number): Promise<void> {
  const box = await clock(page).boundingBox()
  if (!box) throw new Error('there is no scrubber')
  await page.mouse.click(box.x + box.width * share, box.y + box.height / 2)
}

/** What was just done can be seen. */
export const drawn = (page: Page): Promise<void> =>
  page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(() => resolve(), { timeout: 500 }))),
  )

/** From one event that is worth telling to the next until something is the case; questions are passed by. */
export async function stepUntil(page: Page, isSo: () => Promise<boolean>): Promise<void> {
  for (let events = 0; events < 80; events++) {
    if (await isSo()) return
    if (await question(page).isVisible()) await skipQuestion(page)
    else if (await continueButton(page).isVisible()) await goOn(page)
    await nextEvent(page)
    await drawn(page)
  }
  throw new Error('It never came to that')
}

/** To the end of E3, past its question. */
export async function playToTheEnd(page: Page): Promise<void> {
  await nextStop(page)
  await skipQuestion(page)
  await toEnd(page)
}

/** The runs that there are, to choose from: with the tools of time, beside Play. */
export async function runs(page: Page): Promise<Locator> {
  if (!(await timeTools(page).isVisible())) await timeButton(page).click()
  return page.getByRole('group', { name: 'Runs' })
}
export const fixButton = (page: Page): Locator =>
  page.getByRole('button', { name: 'See the fix' }).filter({ visible: true }).first()
export const tryTheFix = (page: Page): Promise<void> => fixButton(page).click()

export const tree = (page: Page): Locator => page.getByRole('dialog', { name: 'Tree of runs' })
export const timeButton = (page: Page): Locator => page.getByRole('button', { name: /^Time tools/ })
export const timeTools = (page: Page): Locator => page.getByRole('group', { name: 'Time tools' })
