import { expect, test, type Page } from '@playwright/test'
import { library } from './pages/library.ts'
import { expectWithinReach, violations } from './pages/measure.ts'
import { drawer, heading, laptop, notice, open, openDrawer, toast } from './pages/page.ts'
import { question } from './pages/story.ts'
import { nextStop } from './pages/time.ts'

/** A lecture is made of pictures, kept as it is made, and given. */

test.use(laptop)

const lecture = (page: Page) => drawer(page, 'Lecture')
const act = (page: Page, name: string) => lecture(page).getByRole('button', { name, exact: true })
const parts = (page: Page) => lecture(page).getByRole('row')
const expectParts = (page: Page, ...titles: readonly string[]) =>
  expect(parts(page)).toHaveText(titles.map((title) => new RegExp(title)))

test('four pictures are put in order, one question is changed, and the lecture starts with it @whole', async ({
  page,
}) => {
  // Three times the page, and all of its pictures.
  test.slow()
  await open(page)
  await openDrawer(page, 'Library')
  await library(page).getByRole('button', { name: 'Make a lecture' }).click()
  await act(page, 'Add The globe').dragTo(lecture(page).getByText('Choose the first picture'))
  await expectParts(page, 'The globe')
  for (const title of ['Split votes', 'Figure 8', 'The shared folder']) await act(page, `Add ${title}`).click()
  await act(page, 'Move The shared folder').dragTo(parts(page).first(), { targetPosition: { x: 40, y: 4 } })
  await expectParts(page, 'The shared folder', 'The globe', 'Split votes', 'Figure 8')
  await act(page, 'Take The globe out').click()
  await expectParts(page, 'The shared folder', 'Split votes', 'Figure 8')
  await toast(page).getByRole('button', { name: 'Undo' }).click()
  await expectParts(page, 'The shared folder', 'The globe', 'Split votes', 'Figure 8')

  await act(page, 'Change the question: When the line is back, what does the folder show?').click()
  const field = lecture(page).getByRole('textbox', { name: 'Question' })
  await expect(field).toBeFocused()
  await field.fill('Whose budget is it now?')
  expect(await violations(page, 'dialog')).toEqual([])
  await expectWithinReach(page, 'a question is changed')
  await act(page, 'Start').click()
  await expect(page).toHaveTitle(/The shared folder/)
  // The first press plays up to the question, the second is there at once.
  await nextStop(page)
  await nextStop(page)
  await expect(question(page)).toContainText('Whose budget is it now?')

  await open(page, '?theme=light')
  await openDrawer(page, 'Library')
  await library(page)
    .getByRole('button', { name: /^A lecture without a title/ })
    .click()
  await expectParts(page, 'Whose budget is it now?', 'The globe', 'Split votes', 'Figure 8')
})

test('a part is changed on the stage and comes back; a broken file says where @soak', async ({ page }) => {
  await open(page)
  await openDrawer(page, 'Library')
  await library(page)
    .getByRole('button', { name: /^Incident lunch/ })
    .click()
  await act(page, 'Stops, note, exercise of Busy is not dead').click()
  await act(page, 'Change it on the stage').click()
  await expect(heading(page)).toHaveText('Busy is not dead')
  await page.getByRole('button', { name: 'Delete stop 2' }).click()
  await notice(page).getByRole('button', { name: 'Keep it and go back to the lecture' }).click()
  await act(page, 'Stops, note, exercise of Busy is not dead').click()
  await expect(parts(page).first().getByRole('listitem')).toHaveCount(1)
  await act(page, 'Back to the run').click()

  const json = { lecture: 1, title: 'Mine', parts: [{ scenario: 'E3' }, { scenario: 'Z9' }] }
  await openDrawer(page, 'Library')
  await page.getByLabel('History file').setInputFiles({
    name: 'mine.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(json)),
  })
  await expect(notice(page)).toContainText('At parts[1].scenario it has "Z9"')
})
