import { expect, test, type Page } from '@playwright/test'
import { library } from './pages/library.ts'
import { expectUsableLayout, findAxeViolations } from './pages/layout-checks.ts'
import { drawer, heading, laptop, notice, openApp, openDrawer, toast } from './pages/app-shell.ts'
import { question } from './pages/narration.ts'
import { nextStop } from './pages/playback.ts'

test.use(laptop)

const editor = (page: Page) => drawer(page, 'Lecture')
const editorButton = (page: Page, name: string) => editor(page).getByRole('button', { name, exact: true })
const parts = (page: Page) => editor(page).getByRole('row')
const expectParts = (page: Page, ...titles: readonly string[]) =>
  expect(parts(page)).toHaveText(titles.map((title) => new RegExp(title)))

test('reorders four parts, edits a question and starts the lecture with it @whole', async ({ page }) => {
  // Loads the page three times, with all thumbnails.
  test.slow()
  await openApp(page)
  await openDrawer(page, 'Library')
  await library(page).getByRole('button', { name: 'Make a lecture' }).click()
  await editorButton(page, 'Add The globe').dragTo(editor(page).getByText('Choose the first picture'))
  await expectParts(page, 'The globe')
  for (const title of ['Split votes', 'Figure 8', 'The shared folder']) await editorButton(page, `Add ${title}`).click()
  await editorButton(page, 'Move The shared folder').dragTo(parts(page).first(), { targetPosition: { x: 40, y: 4 } })
  await expectParts(page, 'The shared folder', 'The globe', 'Split votes', 'Figure 8')
  await editorButton(page, 'Take The globe out').click()
  await expectParts(page, 'The shared folder', 'Split votes', 'Figure 8')
  await toast(page).getByRole('button', { name: 'Undo' }).click()
  await expectParts(page, 'The shared folder', 'The globe', 'Split votes', 'Figure 8')

  await editorButton(page, 'Change the question: When the line is back, what does the folder show?').click()
  const field = editor(page).getByRole('textbox', { name: 'Question' })
  await expect(field).toBeFocused()
  await field.fill('Whose budget is it now?')
  expect(await findAxeViolations(page, 'dialog')).toEqual([])
  await expectUsableLayout(page, 'a question is changed')
  await editorButton(page, 'Start').click()
  await expect(page).toHaveTitle(/The shared folder/)
  // The first key press starts playback, and the second skips to the question.
  await nextStop(page)
  await nextStop(page)
  await expect(question(page)).toContainText('Whose budget is it now?')

  await openApp(page, '?theme=light')
  await openDrawer(page, 'Library')
  await library(page)
    .getByRole('button', { name: /^A lecture without a title/ })
    .click()
  await expectParts(page, 'Whose budget is it now?', 'The globe', 'Split votes', 'Figure 8')
})

test('edits a part on the stage, and locates the error in an invalid file @soak', async ({ page }) => {
  await openApp(page)
  await openDrawer(page, 'Library')
  await library(page)
    .getByRole('button', { name: /^Incident lunch/ })
    .click()
  await editorButton(page, 'Stops, note, exercise of Busy is not dead').click()
  await editorButton(page, 'Change it on the stage').click()
  await expect(heading(page)).toHaveText('Busy is not dead')
  await page.getByRole('button', { name: 'Delete stop 2' }).click()
  await notice(page).getByRole('button', { name: 'Keep it and go back to the lecture' }).click()
  await editorButton(page, 'Stops, note, exercise of Busy is not dead').click()
  await expect(parts(page).first().getByRole('listitem')).toHaveCount(1)
  await editorButton(page, 'Back to the run').click()

  const json = { lecture: 1, title: 'Mine', parts: [{ scenario: 'E3' }, { scenario: 'Z9' }] }
  await openDrawer(page, 'Library')
  await page.getByLabel('History file').setInputFiles({
    name: 'mine.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(json)),
  })
  await expect(notice(page)).toContainText('At parts[1].scenario it has "Z9"')
})
