import { readFile } from 'node:fs/promises'
import { expect, type Download, type Locator, type Page } from '@playwright/test'
import { drawer, notice, openDrawer, toast } from './page.ts'
import { runs, timeButton } from './time.ts'

/** What leaves the page, and what is kept of it in this browser. */

export const linkField = (page: Page): Locator =>
  drawer(page, 'Share').getByRole('textbox', { name: 'Link', exact: true })
export const runChecksum = (page: Page): Locator => page.getByLabel('Run checksum')
export const embedCode = (page: Page): Locator => page.getByRole('textbox', { name: 'Code to embed' })

/** The link that the page offers for what it shows, from # on, and the run's four characters. */
export async function shared(page: Page): Promise<{ link: string; checksum: string }> {
  await openDrawer(page, 'Share')
  const address = await linkField(page).inputValue()
  const characters = await runChecksum(page).textContent()
  await page.getByRole('button', { name: 'Close Share' }).click()
  return { link: address.slice(address.indexOf('#')), checksum: characters ?? '' }
}

/** The whole address, by way of the clipboard, which the machine has to allow. */
export async function copyLink(page: Page): Promise<string> {
  await openDrawer(page, 'Share')
  await drawer(page, 'Share').getByRole('button', { name: 'Copy link' }).click()
  await expect(toast(page)).toContainText(/copied/i)
  return page.evaluate(() => navigator.clipboard.readText())
}

/** By a button of the page that says what is saved. */
export async function save(page: Page, what: string): Promise<Download> {
  const saving = page.waitForEvent('download')
  await page.getByRole('button', { name: what, exact: true }).first().click()
  return saving
}
export const bytesOf = async (file: Download): Promise<Buffer> => readFile(await file.path())

/** A moment after a run stands still, it is kept: the address then names what is shown. */
export const settled = (page: Page): Promise<void> => page.waitForTimeout(900)

export async function openSavedWork(page: Page): Promise<Locator> {
  await openDrawer(page, 'Share')
  await page.getByRole('button', { name: 'Saved work …' }).click()
  const saved = drawer(page, 'Saved work')
  await expect(saved).toBeVisible()
  return saved
}

export async function saveAs(page: Page, name: string): Promise<void> {
  const saved = await openSavedWork(page)
  await saved.getByRole('textbox', { name: 'Name', exact: true }).fill(name)
  await saved.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(saved.getByText(`Saved as “${name}”, just now.`)).toBeVisible()
}

/** The name, or how it begins. */
export async function openSaved(page: Page, name: string): Promise<void> {
  const saved = await openSavedWork(page)
  await saved.getByRole('button', { name: `Open “${name}` }).click()
}

export async function openFile(page: Page, path: string): Promise<void> {
  await openSavedWork(page)
  await page.getByLabel('Saved work or scenario file').setInputFiles(path)
}

/** What the page asks or says is answered, or put away. */
export const respond = (page: Page, name: string): Promise<void> => notice(page).getByRole('button', { name }).click()
export const dismiss = (page: Page): Promise<void> => respond(page, 'Dismiss this notice')

/** All runs in sight, and which of them is shown. */
export async function letters(page: Page): Promise<readonly string[]> {
  const choices = (await runs(page)).getByRole('radio')
  const read = await choices.evaluateAll((inputs: HTMLInputElement[]) =>
    inputs.map(({ ariaLabel, checked }) => `${ariaLabel}${checked ? ', shown' : ''}`),
  )
  // They lie over the stage.
  await timeButton(page).click()
  return read
}
