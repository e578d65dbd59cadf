import { expect, type Page } from '@playwright/test'
import { encodePracticeLink } from '#practice/grading/link.ts'
import {
  drawer,
  dropFile,
  laptop,
  newIsolatedPage,
  notice,
  openApp,
  phone,
  waitUntilReady,
} from '../pages/app-shell.ts'
import { openRoom, roomButton, roomStatus, test } from '../pages/classroom.ts'
import { answers } from '../pages/narration.ts'
import { nextStop } from '../pages/playback.ts'
import { goToNextSlide } from '../pages/presentation.ts'

test.use(laptop)

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

const assignmentLink = encodePracticeLink({
  kind: 'assignment',
  assignment: {
    kind: 'practice',
    title: 'Homework',
    studentIdLabel: 'Name',
    types: [{ id: 'ntp-offset', version: 1 }],
    questionsPerType: 2,
  },
})

function breakStorage(state: string): void {
  const fail = () => {
    throw new DOMException('', state === 'full' ? 'QuotaExceededError' : 'SecurityError')
  }
  if (state === 'full') Storage.prototype.setItem = IDBObjectStore.prototype.put = fail
  else for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(globalThis, name, { get: fail })
  if (state === 'blocked') IDBFactory.prototype.open = fail
}

for (const state of ['full', 'blocked'] as const)
  test.describe(`with ${state} storage`, () => {
    test.beforeEach(({ page }) => page.addInitScript(breakStorage, state))
    const expectWarning = (page: Page, text: string) =>
      expect(notice(page).last()).toContainText(`Browser storage is ${state}, so ${text}`)

    test('an assignment warns, keeps the answers in the tab, and can be handed in', async ({ page }) => {
      await openApp(page, `practice/assignment/${assignmentLink}`)
      await expect(page.getByRole('main')).toContainText('your answers are not saved')
      await page.getByLabel('Name').fill('Ana')
      await button(page, 'Start').click()
      const delay = page.locator('input[name=delay]')
      await delay.fill('42')
      await expectWarning(page, 'your answers are not saved. Hand in before you leave')
      await expect(notice(page)).toBeInViewport({ ratio: 1 })
      await button(page, 'Hand in').click()
      await button(page, 'Hand in anyway').click()
      await button(page, 'Back to the questions').click()
      await expect(delay).toHaveValue('42')
    })

    test('practice warns, and its page does not claim to store the progress', async ({ page }) => {
      await openApp(page, 'practice/raft-safe/#v1/2')
      await page.getByRole('button', { name: 'Index 1:' }).click()
      await button(page, 'Check').click()
      await expectWarning(page, 'your progress is not saved')
      await page.getByRole('main').getByRole('link', { name: 'Practice', exact: true }).click()
      await expect(button(page, 'Reset progress')).toBeVisible()
      await expect(page.getByRole('main')).not.toContainText('is stored')
    })

    test('a lesson warns', async ({ page }) => {
      await openApp(page, 'scenarios/write-concern/?variant=opening')
      await nextStop(page)
      await answers(page).getByRole('button').first().click()
      await expectWarning(page, 'your progress is not saved')
    })

    test('the program editor warns', async ({ page }) => {
      await openApp(page, 'challenges/echo/')
      await page.locator('.cm-content').pressSequentially(' ')
      await expect(notice(page).filter({ hasText: 'your program is not saved' })).toBeVisible()
    })

    test('the lecture editor warns, and the browser asks before the tab closes', async ({ page }) => {
      await openApp(page, 'teach/present/')
      await button(page, 'New lecture').click()
      await button(page, 'Add Raft: leader election').click()
      await expect(notice(drawer(page, 'Lecture'))).toContainText('lectures are not saved')
      await expect(drawer(page, 'Lecture')).not.toContainText('saved automatically')

      const [dialog] = await Promise.all([page.waitForEvent('dialog'), page.close({ runBeforeUnload: true })])
      expect(dialog.type()).toBe('beforeunload')
      await dialog.accept()
    })

    test('the JSON editor warns', async ({ page }) => {
      await openApp(page, 'course/')
      await dropFile(page, 'run.json', '{"v": 1, "protocol": "raft"}')
      await button(page, 'Edit as JSON').click()
      await page.getByRole('textbox', { name: 'Scenario JSON' }).fill('{')
      await expect(notice(page).filter({ hasText: 'the text that you entered is not saved' })).toBeVisible()
    })

    test('a room warns the lecturer, and a phone can still join and vote', async ({ page, browser, server }) => {
      await page.goto(`${server.localUrl}scenarios/write-concern/?theme=projector`)
      await waitUntilReady(page)
      const code = await openRoom(page)
      await expectWarning(page, 'a reload would lose this room')
      const student = await newIsolatedPage(browser, phone)
      await student.addInitScript(breakStorage, state)
      await student.goto(`${server.localUrl}?room=${code}`)
      await goToNextSlide(page)
      await roomButton(student, 'In a separate file').tap()
      await expect(roomStatus(page)).toContainText('1 of 1 have voted')
    })

    test('the grading page warns, and still lists the class', async ({ page }) => {
      await openApp(page, 'course/')
      await dropFile(page, 'class.csv', 'Student,ID,Section,Homework (1)\n"Lee, Ana",7001,A,')
      await page.getByLabel('Assignment', { exact: true }).selectOption({ label: 'Echo' })
      await expectWarning(page, 'these submissions and grades are not saved')
      await expect(page.getByRole('list', { name: 'Students' })).toContainText('Ana')
    })
  })
