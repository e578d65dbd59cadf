import { expect, type Locator, type Page } from '@playwright/test'
import { openScenario } from './library.ts'
import { heading, open, toast } from './page.ts'
import { inspector, unfold } from './inspector.ts'
import { kill, restart } from './stage.ts'
import { seek } from './time.ts'

/** A demo of three stops, prepared on the page: two faults, a question, a note, and a title. */

export const demoTitle = 'Two deaths on a Tuesday'
export const demoNote = 'Ask for a show of hands.'

export const stops = (page: Page): Locator =>
  inspector(page)
    .getByRole('listitem')
    .filter({ has: page.getByText(/^Stop \d$/) })
export const stopAct = (page: Page, name: string): Locator => inspector(page).getByRole('button', { name, exact: true })
export const stopForm = (page: Page): Locator => inspector(page).getByRole('form', { name: /^A new stop at/ })
/** Beside what was just told of it. */
export const undoStop = (page: Page): Promise<void> => toast(page).getByRole('button', { name: 'Undo' }).click()

interface Written {
  readonly say: string
  readonly ask?: string
  readonly answers?: readonly string[]
  readonly right?: string
  readonly note?: string
}

async function add(page: Page, { say, ask, answers = [], right, note: own }: Written): Promise<void> {
  await stopAct(page, 'Add a stop here').click()
  await stopForm(page).getByLabel('What is said').fill(say)
  if (ask !== undefined) await stopForm(page).getByLabel('Question').fill(ask)
  for (const [place, answer] of answers.entries()) {
    await stopForm(page)
      .getByLabel(`Answer ${'ABCD'.charAt(place)}`, { exact: true })
      .fill(answer)
  }
  if (right !== undefined) await stopForm(page).getByLabel(`Answer ${right} is right`).check()
  if (own !== undefined) await stopForm(page).getByLabel('Note for yourself').fill(own)
  await stopForm(page).getByRole('button', { name: 'Add the stop' }).click()
}

/** The faults live, three stops, two of them the other way round, and a title. */
export async function prepare(page: Page): Promise<void> {
  await open(page)
  await openScenario(page, 'The spare master')
  await unfold(page, 'Script', 'Where it stops')
  await expect(stops(page)).toHaveCount(2)
  await stopAct(page, 'Delete stop 2').click()
  await stopAct(page, 'Delete stop 1').click()
  await seek(page, 0.1)
  await kill(page, 'S2')
  await add(page, { say: 'Nobody has noticed.' })
  await seek(page, 0.2)
  await restart(page, 'S2')
  await add(page, {
    say: 'The spare has died.',
    ask: 'Who notices?',
    answers: ['Nobody', 'Ana'],
    right: 'A',
    note: demoNote,
  })
  await seek(page, 0.6)
  await add(page, { say: 'This is what is left.' })
  await stopAct(page, 'Say stop 2 earlier, in the place of the one before').click()
  await inspector(page).getByLabel('Title').fill(demoTitle)
  await page.keyboard.press('Enter')
}

export async function expectTheDemo(page: Page): Promise<void> {
  await expect(heading(page)).toHaveText(demoTitle)
  await unfold(page, 'Script', 'Where it stops')
  await expect(stops(page)).toHaveText([
    /^Stop 1.*asks.*with a note.*The spare has died/,
    /^Stop 2.*Nobody has noticed/,
    /^Stop 3.*This is what is left/,
  ])
}
