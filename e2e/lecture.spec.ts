import { expect, test, type Page } from '@playwright/test'
import { sides } from './pages/compare.ts'
import {
  blackPage,
  choose,
  coming,
  ink,
  light,
  notes,
  openAudience,
  openSpeaker,
  paper,
  present,
  speakerButton,
  stopButton,
} from './pages/presentation.ts'
import { violations } from './pages/measure.ts'
import { drawer, notice, open, press, projector, ready } from './pages/page.ts'
import { disc, drag, expectDown, kill, middleOf, node } from './pages/stage.ts'
import { question, saying } from './pages/story.ts'
import { lastStop, nextStop, now, pauseButton, playButton, step, toStart } from './pages/time.ts'

/** A lecture on the page's first scenario: one window for the audience, one for the speaker, in one browser. */

test.use(projector)

const secondStop = 'S1 is back and follows S2'
const note = 'Three writes, slow enough to follow each packet.'

async function begin(audience: Page): Promise<Page> {
  await open(audience, '?theme=projector')
  return openSpeaker(audience)
}

test('the speaker has notes, both stops with their answers, and a clock; the audience has none of it', async ({
  page,
}) => {
  const speaker = await begin(page)
  await expect(notes(speaker)).toContainText(note)
  await expect(coming(speaker)).toContainText('Does that commit, does it wait, or is it accepted and then lost?')
  await expect(coming(speaker).getByRole('listitem').filter({ hasText: 'right' })).toHaveText(
    /^It is accepted, then lost/,
  )
  await expect(coming(speaker)).toContainText('Because:')
  await expect(speaker.getByRole('timer')).toHaveText(/^0:\d\d$/)
  await expect(speaker.getByText('1 window for the audience')).toBeVisible()

  await nextStop(page)
  await expect(question(page)).toBeVisible()
  await expect(page.locator('body')).not.toContainText(note)
  await expect(page.locator('body')).not.toContainText('Because')
  await expect(page.getByRole('timer')).toHaveCount(0)

  expect(await violations(speaker, 'body')).toEqual([])
  await choose(page, 'Stops, and a demo of your own')
  expect(await violations(page, 'body')).toEqual([])
})

test('after Present the keys are the run’s and the hall’s at once; the same by mouse, and the way back', async ({
  page,
}) => {
  await open(page)
  const begins = page.getByRole('button', { name: 'Present', exact: true })
  await begins.click()
  await expect(begins).toBeHidden()
  await press(page, 'Space')
  await expect(pauseButton(page)).toBeVisible()
  await press(page, 'e')
  // Here it has none to show.
  const code = drawer(page, 'QR code')
  await expect(notice(code)).toContainText('No phone can open this page')
  await press(page, 'Escape')
  await expect(code).toBeHidden()
  await press(page, 'b')
  await expect(blackPage(page)).toBeVisible()
  await press(page, 'b', 'Shift+D')
  await expect(paper(page)).toBeVisible()
  await press(page, 'Escape')
  await node(page, 'S1').focus()
  await press(page, 'o')
  await expect(light(page)).toHaveCount(1)
  await press(page, 'Escape')
  await choose(page, 'Black page')
  await expect(blackPage(page)).toBeVisible()
  await press(page, 'b')
  await choose(page, 'End the presentation')
  await expect(begins).toBeFocused()
})

test('stops, freezing, numbers and a black page in either window are seen in the other @whole', async ({ page }) => {
  const speaker = await begin(page)
  await nextStop(speaker)
  await expect(question(page)).toBeVisible()
  await expect(stopButton(speaker, 1)).toHaveAttribute('aria-current', 'step')
  // A clicker's one button: the answer, and then what comes next.
  await nextStop(page)
  await expect(saying(page)).toContainText('Right: “It is accepted, then lost”.')
  await nextStop(page)
  await expect(present(speaker)).toContainText(secondStop)
  await expect(coming(speaker)).toContainText('There are no more stops')
  await lastStop(speaker)
  await expect(stopButton(speaker, 1)).toHaveAttribute('aria-current', 'step')
  await expect.poll(() => now(page)).toBe(4000)

  await press(page, '2')
  await expect(page.getByText('Stop 2: press Enter')).toBeVisible()
  await press(page, 'Enter')
  await expect(saying(page)).toContainText(secondStop)
  await expect(present(speaker)).toContainText(secondStop)
  await stopButton(speaker, 1).click()
  await expect.poll(() => now(page)).toBe(4000)
  await press(page, '9', 'Enter')
  await expect(page.getByText('There is no stop 9: this run has 2.')).toBeVisible()

  await press(speaker, '.')
  await expect(pauseButton(page)).toBeVisible()
  await press(page, '.')
  await expect(speakerButton(speaker, 'Play')).toBeVisible()
  await expect(playButton(page)).toBeVisible()

  const at = await now(page)
  await node(page, 'S2').focus()
  await press(page, 'b')
  await expect(blackPage(page)).toBeFocused()
  await expect(speaker.getByText('The audience sees a black page.')).toBeVisible()
  expect(await violations(page, 'body')).toEqual([])
  // Any key ends it, and does nothing else.
  await nextStop(page)
  await expect(blackPage(page)).toHaveCount(0)
  expect(await now(page)).toBe(at)
  await expect(node(page, 'S2')).toBeFocused()
  await press(speaker, 'b')
  await expect(blackPage(page)).toBeVisible()
  await blackPage(page).click()
  await expect(blackPage(page)).toHaveCount(0)
  await expect(speakerButton(speaker, 'Black page')).toHaveAttribute('aria-pressed', 'false')
})

test('either window can be closed and opened again, and goes on in step, with two runs side by side and a loop @soak', async ({
  page,
}) => {
  test.slow()
  const first = await begin(page)
  await step(page, 2)
  await toStart(page)
  await kill(page, 'S3')
  await press(page, 'x')
  await expect(sides(page)).toHaveCount(2)
  await expect(present(first).locator('.compare-side')).toHaveCount(2)
  await step(page)
  await press(page, ']')
  await expect(speakerButton(first, /^Loop: 0\.00 s to /)).toBeVisible()
  expect(await violations(first, 'body')).toEqual([])
  await first.close()
  // No person is faster than a browser forgets the name of a closed window.
  await page.waitForTimeout(500)
  const speaker = await openSpeaker(page)
  await expect(present(speaker).locator('.compare-side')).toHaveCount(2)

  await page.close()
  const audience = await openAudience(speaker)
  await expect(sides(audience)).toHaveCount(2)
  await expect(speaker.getByText('1 window for the audience')).toBeVisible()
  // Its own work comes back with it, and nothing is asked.
  await audience.reload()
  await ready(audience)
  await expect(sides(audience)).toHaveCount(2)
  await expect(notice(audience)).toHaveCount(0)

  await speakerButton(speaker, /^Loop: /).click()
  await speakerButton(speaker, 'Compare').click()
  await expect(sides(audience)).toHaveCount(0)
  await expectDown(audience, 'S3')
  // Its stops were written for a run in which S3 lives.
  await nextStop(audience)
  await expect(coming(speaker)).toContainText('its stops do not fit it any more')
  await lastStop(audience)
  await expect.poll(() => now(audience)).toBe(0)
  await expect(speaker.getByText('0.00 s')).toBeVisible()
})

test('a spotlight on the chosen node, and a pen that touches nothing @soak', async ({ page }) => {
  await open(page, '?theme=projector')
  await press(page, 'o')
  await expect(page.getByText('Click a server or a client: the spotlight falls on it.')).toBeVisible()
  await node(page, 'S2').focus()
  await expect(page.getByText('The spotlight is on S2.')).toBeAttached()
  const isOn = async (name: string) => {
    const [x, y] = [await light(page).getAttribute('cx'), await light(page).getAttribute('cy')].map(Number)
    const place = await middleOf(node(page, name))
    return Math.hypot((x ?? 0) - place.x, (y ?? 0) - place.y) < 4
  }
  await expect.poll(() => isOn('S2')).toBe(true)
  await disc(page, 'S3').click()
  await expect.poll(() => isOn('S3')).toBe(true)
  await press(page, 'Escape')
  await expect(light(page)).toHaveCount(0)

  await press(page, 'Shift+D')
  const at = await middleOf(disc(page, 'S1'))
  await drag(page, at, { x: at.x + 80, y: at.y + 50 })
  await expect(ink(page)).toHaveCount(1)
  await expect(ink(page)).toHaveCount(0, { timeout: 10_000 })
  await press(page, 'Escape')
  await expect(paper(page)).toHaveCount(0)
})
