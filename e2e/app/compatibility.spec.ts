import { expect, test } from '@playwright/test'
import storage from '#app/ui/compatibility/1.0/browser-storage.json' with { type: 'json' }
import { laptop, newIsolatedPage, openApp } from '../pages/app-shell.ts'
import { clickNoticeButton } from '../pages/share.ts'
import { expectDown } from '../pages/stage.ts'

test('finds the work that version 1.0 stored in a browser', async ({ browser, baseURL }) => {
  const origins = [{ origin: new URL(baseURL ?? '').origin, ...storage }]
  const page = await newIsolatedPage(browser, { ...laptop, storageState: { cookies: [], origins } })

  await openApp(page)
  await clickNoticeButton(page, 'Reopen')
  await expectDown(page, 'S2')

  await openApp(page, 'course/consensus/')
  await expect(page.getByRole('main')).toContainText(/3 of the course’s \d+ steps done/)

  await openApp(page, 'practice/')
  await expect(page.getByRole('button', { name: 'Reset progress' })).toBeVisible()

  await openApp(page, 'challenges/echo/')
  await expect(page.getByRole('textbox', { name: 'Program code' })).toContainText('reply(request, request.value)')

  await openApp(page, 'teach/present/')
  await page.getByRole('button', { name: 'Edit: Consensus', exact: true }).click()
  await expect(page.getByRole('row')).toHaveText([/Raft: leader election/])
  await page.context().close()
})
