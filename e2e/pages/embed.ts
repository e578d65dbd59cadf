import type { FrameLocator, Locator, Page } from '@playwright/test'

export const embedFrame = (page: Page): FrameLocator => page.frameLocator('iframe')
export const embedButton = (page: Page, name: string): Locator =>
  embedFrame(page).getByRole('region', { name: 'Playback controls' }).getByRole('button', { name, exact: true })
export const embedScrubber = (page: Page): Locator => embedFrame(page).getByRole('slider', { name: /^Real time/ })
export const embedAnswers = (page: Page): Locator => embedFrame(page).getByRole('region', { name: 'Answers' })
export const embedNextSteps = (page: Page): Locator => embedFrame(page).getByRole('region', { name: 'Next steps' })
