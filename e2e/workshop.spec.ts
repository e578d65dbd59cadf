import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test, type Page } from '@playwright/test'
import { root } from '../scripts/process.mjs'
import { violations } from './pages/measure.ts'
import { drawer, heading, machine, open, phone, ready, toast } from './pages/page.ts'

/** A program is written, judged, kept, sent and handed in. */

const editor = (page: Page) => page.getByRole('textbox', { name: 'The program' })
const verdict = (page: Page) => page.getByRole('region', { name: 'Verdict' })
const step = (page: Page) => page.getByRole('region', { name: 'What the program did' })
const mistakes = (page: Page) => page.getByRole('status', { name: 'Mistakes' })
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const solution = (rung: string) => readFileSync(join(root, 'src/content/challenges', rung, 'solution.js'), 'utf8')
const judged = { timeout: 40_000 }

async function write(page: Page, text: string): Promise<void> {
  await editor(page).focus()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText(text)
}

async function linkOf(page: Page): Promise<string> {
  await button(page, 'Share').click()
  const box = drawer(page, 'Share').getByRole('textbox').first()
  await expect(box).toHaveValue(/#/)
  const link = await box.inputValue()
  await page.keyboard.press('Escape')
  return link.slice(link.indexOf('#'))
}

test('the first rung breaks, is mended by typing, holds, and is still there after a reload', async ({ page }) => {
  test.slow()
  const errors: string[] = []
  page.on('console', (message) => void (message.type() === 'error' && errors.push(message.text())))
  await open(page, '?workshop')
  await expect(verdict(page)).toContainText('Shortest story', judged)
  await write(page, "serve('echo', (request) => reply(request, request.value)")
  await expect(mistakes(page)).toContainText('line 1')
  // Space, K and the full stop are keys of the lab.
  await page.keyboard.type(') // ok.')
  await expect(verdict(page)).toContainText('It holds', judged)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(step(page)).toContainText('S1 hears “echo”')
  await expect(page).toHaveURL(/#/)
  await page.keyboard.type('!')
  await page.reload()
  await expect(editor(page)).toContainText('request.value)) // ok.!')
  await expect(button(page, 'Rung 1: Say it back, climbed')).toBeVisible()
  await expect(page.getByRole('banner').filter({ hasText: 'stranger' })).toHaveCount(0)
  expect(errors).toEqual([])
})

test('a story leads to its moments and lines, a dot to its run, and Tab out of the editor @soak', async ({ page }) => {
  test.slow()
  await open(page)
  await button(page, 'More').click()
  await page.getByRole('menuitem', { name: /^Workshop/ }).click()
  await button(page, /^Rung 2:/).click()
  await expect(heading(page)).toHaveText('The notebook')
  await expect(verdict(page)).toContainText('Shortest story', judged)
  const last = verdict(page).locator('.story-step').last()
  await last.click()
  await expect(last).toHaveAttribute('aria-current', 'step')
  await verdict(page).getByRole('button', { name: /^line/ }).first().click()
  await expect(editor(page)).toBeFocused()
  await page.keyboard.press('Tab')
  await expect(editor(page)).not.toBeFocused()
  await expect(button(page, /^Run 2: a promise/)).toBeEnabled(judged)
  await button(page, /^Run 1:/).focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Enter')
  await expect(verdict(page)).toContainText('Run 2:')
  await button(page, 'Reference').click()
  expect(await violations(page)).toEqual([])
})

test('nothing typed is lost: by changing rungs, starting over, or a stranger’s link @soak', async ({
  page,
  browser,
}) => {
  test.slow()
  const stranger = await machine(browser)
  await open(stranger, '?workshop=1')
  await write(stranger, `${solution('01-echo')}// theirs`)
  await expect(verdict(stranger)).toContainText('It holds', judged)
  const link = await linkOf(stranger)

  await open(page, '?workshop=1')
  await write(page, 'mine (')
  await button(page, /^Rung 3:/).click()
  await expect(heading(page)).toHaveText('The cloakroom')
  await page.evaluate((hash) => (location.hash = hash), link)
  await expect(editor(page)).toContainText('// theirs')
  await expect(verdict(page)).toContainText('It holds', judged)
  await button(page, /^Run 2:/).click()
  await expect(verdict(page)).toContainText('Run 2:')
  await expect(page.getByRole('banner')).toContainText('stranger')
  await write(page, '// theirs, changed')
  await button(page, 'Go to my own').click()
  await expect(editor(page)).toHaveText('mine (')
  await expect(button(page, 'Rung 1: Say it back')).toBeVisible()

  await button(page, 'Start over').click()
  await expect(toast(page)).toContainText('replaced')
  await expect(editor(page)).toContainText('hello')
  await page.reload()
  await button(page, 'Programs and files').click()
  await button(page, /^Say it back \(earlier\)/).click()
  await expect(editor(page)).toHaveText('mine (')
})

test('two tabs write on one program, and each shows what the other has typed @soak', async ({ page, context }) => {
  test.slow()
  const other = await context.newPage()
  await Promise.all([page, other].map((tab) => open(tab, '?workshop=1')))
  await write(page, solution('01-echo'))
  await expect(verdict(other)).toContainText('It holds', judged)
  await write(other, "serve('echo', (request) => reply(request, request.text))")
  await expect(mistakes(page)).toContainText('a request has no “text”')
})

test('one’s own solution is carried on, and a misspelt message stands on its line @soak', async ({ page }) => {
  test.slow()
  await open(page, '?workshop=4')
  await write(page, `// mine\n${solution('04-broadcast')}`)
  await button(page, /^Next:/).click(judged)
  await expect(heading(page)).toContainText('in a storm')
  await expect(editor(page)).toContainText('// mine')
  await write(page, solution('04-broadcast').replace(/(send\(\w+, ')/, '$1x'))
  await expect(mistakes(page)).toContainText(/line \d+ nobody hears 'x/)
})

test('a message leads to the line that sent it, and a run that is broken by hand is judged @soak', async ({ page }) => {
  test.slow()
  await open(page, '?workshop=4')
  await write(page, solution('04-broadcast'))
  await expect(verdict(page)).toContainText('It holds', judged)
  await page.locator('.cm-line', { hasText: 'send(' }).click()
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.locator('.cm-lit')).toHaveCount(3)
  await page.locator('.page-stage').getByRole('button', { name: /news/ }).first().focus()
  await expect(page.locator('.cm-lit')).toHaveText([/send\(/])
  await expect(step(page)).toContainText(/sends “news” to S\d line/)
  await page.keyboard.press('k')
  await page.keyboard.press('1')
  await expect(verdict(page)).toContainText('The run that you have made', judged)
})

test('a program plays in Figure 8, and a blank one in a network that is built by hand @soak', async ({ page }) => {
  test.slow()
  await open(page, '?workshop=12')
  await button(page, 'Programs and files').click()
  await button(page, 'Play this program in the library').click()
  await button(page, /^F3 /).click()
  await expect(heading(page)).toContainText('Your program in')
  await button(page, 'Programs and files').click()
  await button(page, 'Begin a blank program').click()
  await expect(heading(page)).toHaveText('A protocol of your own')
  await write(page, "// blank\nserve('write', (r) => reply(r))\nserve('read', (r) => reply(r, 1))")
  await expect(step(page)).not.toContainText('as it was before')
  await button(page, 'Change network and requests').click()
  await page.getByRole('button', { name: /^Run it/ }).click()
  await expect(editor(page)).toContainText('// blank')
  await expect(page).toHaveURL(/workshop=own-/)
})

test('a lecture holds a rung, and what is handed in for it is judged @soak', async ({ page }) => {
  test.slow()
  await open(page)
  await button(page, 'Library').click()
  await page.getByRole('button', { name: /^Make a lecture/ }).click()
  await page.getByRole('button', { name: /^Add.*Say it back/ }).click()
  await page
    .getByRole('button', { name: /^Start/ })
    .first()
    .click()
  await expect(verdict(page)).toContainText('Shortest story', judged)
  await write(page, solution('01-echo'))
  await expect(verdict(page)).toContainText('It holds', judged)
  await button(page, 'Hand in').click()
  const form = drawer(page, 'Hand in')
  await form.getByRole('textbox').nth(0).fill('Ana')
  await form.getByRole('textbox').nth(1).fill('It says it back.')
  const link = await form.getByRole('textbox').nth(2).inputValue()
  await page.keyboard.press('Escape')

  await button(page, 'Programs and files').click()
  await button(page, 'Judge programs that were handed in').click()
  const list = drawer(page, 'Programs that were handed in')
  await list.getByRole('textbox').fill(link)
  await button(page, 'Judge these links').click()
  await list.locator('[type=file]').setInputFiles(join(root, 'src/content/challenges/01-echo/starter.js'))
  await expect(list).toContainText('Judged: 2. Held in every run: 1.', judged)
  await expect(list.getByRole('listitem').first()).toContainText(/Ana20 of 20/)
})

test('on a phone program and run are two tabs, and a story leads from one to the other @soak', async ({ browser }) => {
  test.slow()
  const page = await machine(browser, phone)
  await open(page, '?workshop=2')
  await expect(page.locator('.page-stage')).toBeHidden()
  await verdict(page).locator('.story-step').last().click(judged)
  await expect(page.locator('.page-stage')).toBeVisible()
  expect(await violations(page)).toEqual([])
  await step(page).getByRole('button').first().click()
  await expect(editor(page)).toBeFocused()
  expect(await violations(page)).toEqual([])
})

test('the page in one file has the workshop, too @soak', async ({ page }) => {
  test.slow()
  await page.goto(`${pathToFileURL(join(root, 'dist/faultline.html')).href}?workshop`)
  await ready(page)
  await write(page, solution('01-echo'))
  await expect(verdict(page)).toContainText('It holds', judged)
  await expect(page.locator('.cm-scroller')).toHaveCSS('display', 'flex')
})

test('a field called type that only a run shows is told on the line that sends it @soak', async ({ page }) => {
  await open(page, '?workshop')
  await write(page, "const more = { type: 'mine' }\non('a', () => {})\nserve('echo', () => send(me, 'a', more))")
  await expect(mistakes(page)).toContainText(/line 3 “type” is overwritten/, judged)
})

test('a challenge is not passed while a check is undecided @soak', async ({ page }) => {
  test.slow()
  await open(page, '?workshop=8')
  await write(page, solution('08-leader-election').replaceAll("'leader'", "'Leader'"))
  await expect(verdict(page)).toContainText('Not passed: a check is undecided.', judged)
  await expect(verdict(page)).toContainText("state.role is 'Leader'")
  await expect(button(page, 'Run 1: undecided')).toBeVisible()
  await expect(button(page, /, climbed$/)).toHaveCount(0)
})
