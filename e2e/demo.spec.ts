import { expect, test, type Page } from '@playwright/test'
import { code, onTheWeb, publish, read } from './pages/qr-reader.ts'
import { demoNote, demoTitle, expectTheDemo, prepare, stopAct, stopForm, stops, undoStop } from './pages/demo.ts'
import { coming, openSpeaker, present } from './pages/presentation.ts'
import { violations } from './pages/measure.ts'
import { heading, laptop, machine, open, phone, press, projector, ready, tabTo } from './pages/page.ts'
import { openFile, runChecksum, save, settled } from './pages/share.ts'
import { unfold } from './pages/inspector.ts'
import { node } from './pages/stage.ts'
import { question, saying } from './pages/story.ts'
import { nextStop, now, pauseButton, step } from './pages/time.ts'

/** From the desk to the last row: what a lecturer prepares on one machine is given on another, and goes home on a third. */

const copied = (page: Page) => page.evaluate(() => navigator.clipboard.readText())

test('a lecturer prepares a demo, gives it with a clicker, and the audience takes the moment home @soak', async ({
  browser,
}) => {
  test.slow()
  const desk = await machine(browser, {
    ...laptop,
    permissions: ['clipboard-read', 'clipboard-write'],
  })
  await prepare(desk)
  await expectTheDemo(desk)
  await stopAct(desk, 'Delete stop 3').click()
  await expect(stops(desk)).toHaveCount(2)
  await undoStop(desk)
  await expectTheDemo(desk)
  await stopAct(desk, 'Copy link').click()
  const link = await copied(desk)
  const file = await save(desk, 'Save as a scenario file')
  expect(file.suggestedFilename()).toBe('faultline-two-deaths-on-a-tuesday.json')
  await settled(desk)
  await desk.reload()
  await ready(desk)
  await expectTheDemo(desk)

  const hall = await machine(browser, projector)
  await publish(hall)
  await hall.goto(`${onTheWeb.baseURL}?theme=projector${link.slice(link.indexOf('#'))}`)
  await ready(hall)
  await expect(heading(hall)).toHaveText(demoTitle)
  expect(await now(hall)).toBe(0)
  const speaker = await openSpeaker(hall)
  await expect(coming(speaker)).toContainText(demoNote)

  // A clicker sends these, to whichever window has the focus.
  await nextStop(speaker)
  await expect(question(hall)).toContainText('Who notices?')
  await expect(hall.locator('body')).not.toContainText(demoNote)
  await nextStop(speaker)
  await expect(saying(hall)).toContainText('Right: “Nobody”.')
  await nextStop(speaker)
  await expect(saying(hall)).toContainText('Nobody has noticed.')
  await expect(coming(speaker)).toContainText('This is what is left.')
  await speaker.close()
  await nextStop(hall)
  await expect(saying(hall)).toContainText('This is what is left.')
  const again = await openSpeaker(hall)
  await expect(present(again)).toContainText('This is what is left.')
  await press(again, 'PageUp')
  await expect(saying(hall)).toContainText('Nobody has noticed.')

  await hall.bringToFront()
  await press(hall, 'e')
  const short = hall.getByRole('button', { name: 'Show the run without its stops' })
  await expect(code(hall).or(short)).toBeVisible()
  if (await short.isVisible()) await short.click()
  const { text, modulePx } = await read(hall)
  expect(modulePx).toBeGreaterThanOrEqual(8)
  const characters = (await runChecksum(hall).textContent()) ?? ''
  expect(characters).toMatch(/^\w{4}$/)

  const student = await machine(browser, phone)
  await publish(student)
  await student.goto(text)
  await ready(student)
  expect(await now(student)).toBe(await now(hall))
  await expect(pauseButton(student)).toHaveCount(0)
  await expect(student.getByText(characters)).toBeVisible()

  await openFile(student, await file.path())
  await expectTheDemo(student)
  for (const page of [desk, hall, student]) await page.context().close()
})

test('a stop is added by keyboard alone, and what is written stays until it is', async ({ page }) => {
  await open(page)
  await node(page, 'S2').focus()
  await step(page, 4)
  const at = await now(page)
  await press(page, 'a')
  const words = stopForm(page).getByLabel('What is said')
  await expect(words).toBeFocused()
  await page.keyboard.type('Look at S2.')
  expect(await now(page)).toBe(at)

  await page.getByRole('tab', { name: 'Script' }).focus()
  await press(page, 'ArrowLeft', 'ArrowRight')
  await expect(words).toHaveValue('Look at S2.')
  await tabTo(page, /^Add the stop$/)
  await press(page, 'Enter')
  await expect(stops(page).first()).toContainText('Look at S2.')

  await page.getByRole('tab', { name: 'Script' }).focus()
  await tabTo(page, /^Say stop 1 later/)
  await press(page, 'Enter')
  await expect(stops(page).nth(1)).toContainText('Look at S2.')
  await expect(stopAct(page, 'Say stop 2 later, in the place of the one after')).toBeFocused()
  await press(page, 'Control+z')
  await expect(stops(page).first()).toContainText('Look at S2.')
})

test('what is missing of a stop is told at its field, in either colours @soak', async ({ page }) => {
  await open(page)
  await unfold(page, 'Script', 'Where it stops')
  await stopAct(page, 'Add a stop here').click()
  const addButton = stopForm(page).getByRole('button', { name: 'Add the stop' })
  const field = (name: string) => stopForm(page).getByLabel(name, { exact: true })
  await addButton.click()
  await expect(field('What is said')).toBeFocused()
  await expect(field('What is said')).toHaveAccessibleDescription('Write what is said here.')
  await field('Question').fill('And now?')
  await field('What is said').fill('x'.repeat(4001))
  await field('Answer A').fill('This')
  await expect(stopForm(page).getByText('A question needs two answers at least.')).toBeVisible()
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await violations(page, 'aside')).toEqual([])
  }
  await field('Answer B').fill('That')
  await stopForm(page).getByLabel('Answer B is right').check()
  await addButton.click()
  await expect(field('What is said')).toHaveAccessibleDescription('It takes at most 4000 characters.')
  await stopForm(page).getByRole('button', { name: 'Discard' }).click()
  await expect(stopForm(page)).toHaveCount(0)
  await undoStop(page)
  await expect(field('Question')).toHaveValue('And now?')
})
