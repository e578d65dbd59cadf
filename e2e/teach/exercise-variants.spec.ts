import { expect } from '@playwright/test'
import { test } from '../pages/test.ts'
import { drawer, laptop, newIsolatedPage, openApp, waitUntilReady, handInButton } from '../pages/app-shell.ts'
import { findAxeViolations } from '../pages/layout-checks.ts'
import { goal, narration } from '../pages/narration.ts'
import { waitForAutosave } from '../pages/share.ts'
import { killByKey } from '../pages/stage.ts'

test.use({ ...laptop, permissions: ['clipboard-read', 'clipboard-write'] })

test('a student gets the previewed variant and keeps it after a reload', async ({ page, browser }) => {
  const lecture = drawer(page, 'Lecture')
  const button = (name: string) => lecture.getByRole('button', { name, exact: true })
  await openApp(page, 'teach/present/')
  await page.getByRole('button', { name: 'New lecture' }).click()
  await button('Add Write concern').click()
  await button('Edit details of Write concern: pause points, note and exercise').click()
  await button('Use this goal').click()
  await expect(lecture).toContainText('The solution of this goal is public.')
  await lecture.getByLabel('Goal description').fill('Make S1 lose exactly one write.')
  await lecture.getByLabel('Give each student their own variant').check()
  await expect(lecture).toContainText('Make S3 lose exactly one write.')
  await button('Share').click()
  await button('Copy link').click()

  const student = await newIsolatedPage(browser, laptop)
  const link = await page.evaluate(() => navigator.clipboard.readText())
  await student.goto(link)
  const idForm = drawer(student, 'Your variant')
  await idForm.getByLabel('Email address').fill('Ana@example.edu')
  expect(await findAxeViolations(student, 'dialog')).toEqual([])
  await idForm.getByRole('button', { name: 'Open my variant' }).click()
  await expect(narration(student)).toContainText('Make S3 lose exactly one write.')
  await killByKey(student, 'S2')
  await expect(goal(student)).toContainText('Not reached yet.')
  await waitForAutosave(student)
  await student.reload()
  await waitUntilReady(student)
  await expect(goal(student)).toContainText('Not reached yet.')
  await student.getByRole('button', { name: 'Reset', exact: true }).click()
  await expect(goal(student)).toContainText('You may only add 1 fault.')
  await handInButton(student).click()
  await expect(drawer(student, 'Hand in')).toContainText('Variant for Ana@example.edu')

  // Following the lecturer's link again in the same tab restores the exercise with the autosaved run.
  await student.goto('about:blank')
  await student.goto(link)
  await expect(handInButton(student)).toBeVisible()
  await student.context().close()
})
