import { expect, test } from '@playwright/test'
import { encodeLecture } from '../src/runtime/share-link/lecture-link.ts'
import { onTheWeb, publish, read } from './pages/qr-reader.ts'
import { openScenario } from './pages/library.ts'
import { heading, machine, notice, open, phone, press, projector, ready } from './pages/page.ts'
import { settled } from './pages/share.ts'
import { expectDown, node } from './pages/stage.ts'
import { goal, question } from './pages/story.ts'
import { nextStop, pauseButton } from './pages/time.ts'

test.use({ ...projector, ...onTheWeb })
test.beforeEach(({ page }) => publish(page))

const lecture = encodeLecture({
  lecture: 1,
  title: 'Who was told what',
  parts: [
    { scenario: 'F1', note: 'Slowly.' },
    {
      scenario: 'E3',
      goal: { say: 'Lose one write.', reached: { expect: [{ measure: 'lostWrites', min: 1, max: 1 }] } },
    },
  ],
})

test('a lecture’s link opens it at its part, a reload and Back stay in it, and its code opens it on a phone @whole', async ({
  page,
  browser,
}) => {
  test.slow()
  await open(page, `#part=2%23${lecture.slice(1)}`)
  await expect(heading(page)).toHaveText('Safe mode isn’t')
  await page.reload()
  await ready(page)
  await expect(heading(page)).toHaveText('Safe mode isn’t')
  await openScenario(page, 'The spare master')
  await settled(page)
  await page.goBack()
  await expect(heading(page)).toHaveText('Safe mode isn’t')
  await expect(page).toHaveURL(/#part=2%23C/)

  await node(page, 'S1').focus()
  await press(page, 'e')
  await page.getByRole('button', { name: 'Show the whole lecture' }).click()
  const { text } = await read(page)
  const student = await machine(browser, phone)
  await publish(student)
  await student.goto(text.replace('#', '%23'))
  await ready(student)
  await expect(student).toHaveURL(/\/#C/)
  await expect(heading(student)).not.toHaveText('Safe mode isn’t')
  await expect(notice(student)).toContainText('“Lose one write.”')
  await notice(student).getByRole('button', { name: 'Go to it' }).click()
  await expect(heading(student)).toHaveText('Safe mode isn’t')
  await student.context().close()
})

test('a lecture goes on where it stood after a reload, an act and another scenario @soak', async ({ page }) => {
  test.slow()
  // Its second part is an exercise, which is none of the audience's in the hall.
  await open(page, `?theme=projector#part=2%23${lecture.slice(1)}`)
  await nextStop(page)
  await expect(pauseButton(page)).toBeVisible()
  await nextStop(page)
  const asked = await question(page).innerText()
  const expectAsked = async () => {
    await expect(question(page)).toHaveText(asked, { useInnerText: true })
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'projector')
    await expect(goal(page)).toHaveCount(0)
  }
  await page.reload()
  await ready(page)
  await expectAsked()
  await press(page, 'k', '2')
  await expectDown(page, 'S2')
  await nextStop(page)
  await expectAsked()
  await openScenario(page, 'The spare master')
  await settled(page)
  await page.reload()
  await ready(page)
  await expect(heading(page)).toHaveText('The spare master')
  await page.getByRole('button', { name: 'Back to the lecture' }).click()
  await expectAsked()
})
