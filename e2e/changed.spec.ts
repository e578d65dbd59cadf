import { expect, test, type Page } from '@playwright/test'
import { openScenario } from './pages/library.ts'
import { laptop, open } from './pages/page.ts'
import { settled } from './pages/share.ts'
import { eachAct } from './pages/inspector.ts'
import { entry, expectDown, kill, messages } from './pages/stage.ts'
import { answer, goal, saying } from './pages/story.ts'
import { clock, nextEvent, nextStop, seek, step, toEnd, toStart } from './pages/time.ts'

/** What an act has changed, compared with the same run without it. */

test.use(laptop)

const which = (page: Page, run: 'Story' | 'Yours') =>
  page.getByRole('group', { name: 'Which run is shown' }).getByRole('button', { name: run })

test('the page says what an act has changed, once the story’s question is answered; both runs stay', async ({
  page,
}) => {
  await open(page)
  await openScenario(page, 'Safe mode isn’t')
  // The page had opened with a longer one of that name.
  await expect(clock(page)).toHaveAttribute('aria-valuemax', '11000')
  await seek(page, 0.46)
  await kill(page, 'S2')
  await expectDown(page, 'S2')
  await expect(saying(page)).toContainText('noticed yet')
  await toEnd(page)
  await expect(saying(page)).toContainText('of Ana’s writes is lost')
  await expect(saying(page)).toContainText('And without that?')
  await saying(page).getByRole('button', { name: 'Just show me' }).click()
  await expect(saying(page)).toContainText('Without that')

  await which(page, 'Story').click()
  await expect(saying(page)).not.toContainText('Without that')
  await which(page, 'Yours').click()
  await expect(saying(page)).toContainText('of Ana’s writes is lost')

  // Back, for an act before the first: at the end the page says of both what they changed.
  await seek(page, 0.2)
  await kill(page, 'S3')
  await toEnd(page)
  await expect(eachAct(page)).toHaveText([/You killed S3\..+Without that/, /You killed S2\..+Without that/])
})

test('whoever tries the goal is not asked on the side: all that stands beside it can be pressed @whole', async ({
  page,
}) => {
  await page.addInitScript(() =>
    localStorage.setItem('faultline.progress', JSON.stringify({ scenarios: {}, telling: 'none' })),
  )
  await open(page)
  await openScenario(page, 'The spare master')
  await seek(page, 1)
  await kill(page, 'S2')
  await toEnd(page)
  await expect(goal(page)).toContainText('The goal does not allow this')
  for (const button of await saying(page).getByRole('button').all()) await button.click({ trial: true })
})

const justShowMe = (page: Page) => saying(page).getByRole('button', { name: 'Just show me' }).click()

test('Charged twice: Ana’s first request is dropped, and the bank takes the money only once @whole', async ({
  page,
}) => {
  await open(page)
  await openScenario(page, 'Charged twice')
  await toStart(page)
  await expect(async () => {
    await step(page)
    await expect(messages(page).first()).toBeVisible({ timeout: 500 })
  }).toPass()
  await messages(page).first().locator('.body').click({ button: 'right' })
  await entry(page, /^Drop/).click()
  await expect(saying(page)).toContainText('You dropped a message from Ana to the bank.')
  await expect(page).toHaveURL(/#/)
  const acted = page.url()
  await toEnd(page)
  await justShowMe(page)
  await expect(saying(page)).toContainText('once instead of twice')

  // Whoever opens it again reads the same.
  await expect(page).not.toHaveURL(acted)
  await settled(page)
  await page.reload()
  await expect(saying(page)).toContainText(/You dropped a message from Ana to the bank/)
  await expect(saying(page)).toContainText(/once instead of twice|And without that\?/)
})

test('what somebody expects of their act is compared with what came of it @soak', async ({ page }) => {
  await open(page)
  await openScenario(page, 'Charged twice')
  await seek(page, 0.042)
  await kill(page, 'Bank')
  await saying(page).getByRole('button', { name: 'What will happen?' }).click()
  await answer(page, 'This breaks: No effect is applied twice')
  await toEnd(page)
  await justShowMe(page)
  await expect(saying(page)).toContainText('It turned out otherwise.')
})

test('Safe mode isn’t: S1 is killed at the question, and nobody is told that it answers @soak', async ({ page }) => {
  await open(page)
  await openScenario(page, 'Safe mode isn’t')
  await page.locator('.stage').click({ position: { x: 300, y: 20 } })
  await nextStop(page)
  await kill(page, 'S1')
  await expect(saying(page)).toContainText('Ana’s x = 52 is out of reach because S1 is down')
  await toEnd(page)
  await justShowMe(page)
  await expect(saying(page)).toContainText('one of Ana’s writes is lost')
})

test('The spare master: S2 is killed early, and nobody is told that it takes over @soak', async ({ page }) => {
  await open(page)
  await openScenario(page, 'The spare master')
  await toStart(page)
  await nextEvent(page, 3)
  await kill(page, 'S2')
  await expect(saying(page)).toContainText('You killed S2.')
  await toEnd(page)
  await expect(saying(page)).toContainText('235 acknowledged writes are out of reach because S1 is down')
  await justShowMe(page)
  await expect(saying(page)).toContainText('Without that: five are lost.')
})
