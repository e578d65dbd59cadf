import type { Locator, Page } from '@playwright/test'

/** Page object for the narration, questions and goals. */

export const narration = (page: Page): Locator => page.getByRole('region', { name: 'Caption' })
export const question = (page: Page): Locator => page.getByRole('region', { name: 'Question' })
/** The answer options, which replace the timeline during a question. */
export const answers = (page: Page): Locator => page.getByRole('region', { name: 'Answers' })
export const goal = (page: Page): Locator => page.getByRole('region', { name: 'Goal' })
/** The next-step buttons, which replace the timeline at the end of a story. */
export const nextStepsPanel = (page: Page): Locator => page.getByRole('region', { name: 'Next steps' })

/** Answers the current question. The run then stays paused on the explanation. */
export const answerQuestion = (page: Page, option: string): Promise<void> =>
  answers(page).getByRole('button', { name: option }).click()

/** Skips the current question and pauses the run. */
export async function skipQuestion(page: Page): Promise<void> {
  await answerQuestion(page, 'Just show me')
  await page.keyboard.press('Space')
}

/** The Continue button, shown whenever the run waits for the user to read something. */
export const continueButton = (page: Page): Locator => narration(page).getByRole('button', { name: 'Continue' })

export async function continueRun(page: Page): Promise<void> {
  await continueButton(page).click()
  await page.keyboard.press('Space')
}

/** The Undo button in the toolbar below the caption. */
export const undoButton = (page: Page): Locator => page.locator('.page-tools').getByRole('button', { name: 'Undo' })

export const why = (page: Page): Locator => page.getByRole('region', { name: 'Why?' })
export async function openWhy(page: Page): Promise<void> {
  await narration(page).getByRole('button', { name: 'Why?' }).click()
  await why(page).waitFor()
}
