import { expect, test, type Page } from '@playwright/test'
import { library } from './pages/library.ts'
import { violations } from './pages/measure.ts'
import { drawer, heading, open, openDrawer } from './pages/page.ts'
import { inspector, openTab } from './pages/inspector.ts'
import { saying } from './pages/story.ts'
import { toEnd } from './pages/time.ts'

/** A rule is switched off, and the page finds out what it was there for. */

async function openRules(page: Page, scenario: string): Promise<void> {
  await open(page, `?scenario=${scenario}`)
  await openTab(page, 'Script')
}

test('a rule is switched off, the shortest story is found, and it plays to the broken promise', async ({ page }) => {
  test.slow()
  await openRules(page, 'F1')
  await inspector(page)
    .getByRole('checkbox', { name: /^Vote at most once/ })
    .uncheck()
  await inspector(page)
    .getByRole('button', { name: /^Find a way to break it/ })
    .click()
  const story = inspector(page).getByRole('region', { name: 'What was found' })
  await expect(story).toContainText('With the rule on, the same story does not break it.', {
    timeout: 60_000,
  })
  await expect(story).toBeFocused()
  await story.getByRole('button', { name: 'Watch it break' }).click()
  await expect(heading(page)).toContainText('Without the rule')
  await toEnd(page)
  await expect(saying(page).getByRole('button', { name: 'See the fix' })).toBeVisible()
})

test('with all rules on it tells how much was tried, can be stopped, and never says that there is no way @soak', async ({
  page,
}) => {
  await openRules(page, 'F1')
  await inspector(page).getByRole('button', { name: 'Find a way to break it' }).click()
  await expect(inspector(page)).toContainText(/\d\d runs, nothing yet/, { timeout: 20_000 })
  expect(await violations(page)).toEqual([])
  await inspector(page).getByRole('button', { name: 'Stop', exact: true }).click()
  await expect(inspector(page)).toContainText('That does not prove that there is no way.')
  await expect.poll(() => page.workers().length).toBe(0)
})

test('a lecturer is shown the plainest way to a goal @soak', async ({ page }) => {
  test.slow()
  const lecture = drawer(page, 'Lecture')
  const act = (name: string) => lecture.getByRole('button', { name, exact: true })
  await open(page)
  await openDrawer(page, 'Library')
  await library(page).getByRole('button', { name: 'Make a lecture' }).click()
  await act('Add Safe mode isn’t').click()
  await act('Stops, note, exercise of Safe mode isn’t').click()
  await act('Set this').click()
  await act('Find the plainest way to this goal').click()
  await expect(lecture.getByText('It can be done with 1 fault. The plainest way')).toBeVisible({
    timeout: 60_000,
  })
})
