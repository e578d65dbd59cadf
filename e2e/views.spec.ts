import { expect, test, type Locator, type Page } from '@playwright/test'
import { scenario as outages } from '../src/content/scenarios/a6-availability-mttf-and-mttr.ts'
import { scenario as shards } from '../src/content/scenarios/k3-consistent-hashing.ts'
import { linkOf, raft } from './clusters.ts'
import { violations } from './pages/measure.ts'
import { laptop, machine, open, phone, press, voice } from './pages/page.ts'
import { bytesOf, save } from './pages/share.ts'
import {
  call,
  charts,
  diagram,
  dot,
  happening,
  history,
  inspector,
  lane,
  logs,
  promiseOf,
  rollback,
  store,
  unfold,
  writeButton,
} from './pages/inspector.ts'
import { beside, disc, drag, handle, kill, middleOf, node } from './pages/stage.ts'
import { question, whatNext } from './pages/story.ts'
import { clock, lastStop, nextStop, now, playToTheEnd, stepUntil, toEnd, toStart, tryTheFix } from './pages/time.ts'

/** The same run, seen in several ways: what is chosen in one of them is chosen in all, and a click goes to that moment. */

test.use(laptop)

/** E3 at its end: Ana's x = 2 was acknowledged, and is lost. */
async function openBroken(page: Page): Promise<void> {
  await open(page)
  await playToTheEnd(page)
}

/** A drag on the ground of a strip takes the playhead along. */
async function dragAlong(page: Page, strip: Locator, from: number, to: number): Promise<void> {
  const box = await lane(strip).boundingBox()
  if (!box) throw new Error('the strip is not open')
  const at = (share: number) => ({ x: box.x + box.width * share, y: box.y + box.height - 10 })
  await drag(page, at(from), at(to))
}

async function expectZoom(page: Page, strip: Locator): Promise<void> {
  const width = () => lane(strip).evaluate((element) => element.clientWidth)
  const before = await width()
  await lane(strip).hover()
  await page.mouse.wheel(0, -300)
  await expect.poll(width).toBeGreaterThan(before * 2)
}

const lostWrite = /^3\.90 s: Ana sends write x = 2 to S1/

test('promises: at stake, then kept so far or broken; each says why and leads to what shows it', async ({ page }) => {
  await open(page)
  await expect(inspector(page)).toContainText('at stake')
  await nextStop(page)
  await expect(question(page)).toBeVisible()
  // Nothing that answers the question is told.
  await expect(inspector(page)).toContainText('at stake')
  await expect(inspector(page)).not.toContainText('at risk')
  await lastStop(page)

  await playToTheEnd(page)
  const lost = promiseOf(page, 'Acknowledged writes survive')
  await expect(lost).toContainText('broken at 9.30 s')
  await expect(voice(page)).toContainText('Broken: Acknowledged writes survive. Ana')
  await toStart(page)
  await expect(voice(page)).toContainText('Not broken yet: Acknowledged writes survive')
  await toEnd(page)
  await lost.getByRole('button').first().click()
  expect(await now(page)).toBe(9300)
  await expect(writeButton(page, 'x = 2')).toHaveAttribute('aria-pressed', 'true')
  await toEnd(page)
  await expect(lost).toContainText('its last live copy went when S1 let go of it')
  await lost.getByRole('button', { name: 'Ana: x = 2' }).click()
  expect(await now(page)).toBe(4300)
})

test('the history: by mouse a click goes there, by keyboard one stop of Tab and arrows from call to call @whole', async ({
  page,
}) => {
  await openBroken(page)
  await press(page, 'h')
  await expect(history(page).getByRole('listitem')).toHaveText(['S1 cut off, 3.05 s to 8.55 s'])
  await call(page, /^Ana: write x = 1/).focus()
  await press(page, 'ArrowRight')
  await expect(call(page, /^Ana: write x = 2/)).toBeFocused()
  await press(page, 'ArrowDown')
  await expect(call(page, /^Ben: write x = 7/)).toBeFocused()
  expect(await now(page)).toBe(12_000)
  await press(page, 'Enter')
  expect(await now(page)).toBe(6900)
  await press(page, 'Tab')
  await expect(page.getByRole('button', { name: 'Zoom in' })).toBeFocused()

  await call(page, /^Ana: write x = 2, 3.90 s to 4.30 s, acknowledged, .*a promise about it is broken/).click()
  expect(await now(page)).toBe(4300)
  await expect(writeButton(page, 'x = 2')).toHaveAttribute('aria-pressed', 'true')
  // What was seen once stays on it, though the playhead is before it.
  await expect(call(page, /^Ben: write x = 7/)).toBeVisible()
})

test('the space-time diagram: what led to the lost write and what it led to, by keyboard and by mouse; saved, too', async ({
  page,
}) => {
  await openBroken(page)
  await press(page, 't')
  await happening(page, lostWrite).focus()
  await press(page, 'Enter')
  expect(await now(page)).toBe(3900)
  await expect(happening(page, lostWrite)).toHaveAttribute('aria-pressed', 'true')
  await expect(happening(page, /Ana is told that x = 1 is done.*led to the selected event/)).toBeAttached()
  await expect(happening(page, /S1 receives write x = 2 from Ana.*follows from the selected event/)).toBeAttached()
  await expect(happening(page, /S2 did not hear .*concurrent with the selected event/)).toBeAttached()
  await expect(page.getByText(/Concurrent with S2’s election, Ben’s x = 7/)).toBeVisible()
  // The stage follows: the same message is selected there.
  await expect(handle(page)).toHaveAttribute('aria-label', /^Menu of write x = 2/)

  await press(page, 'ArrowRight')
  await expect(happening(page, /^4\.30 s: S1|^4\.30 s: Ana receives ok from S1/)).toBeFocused()
  await press(page, 'ArrowUp')
  await expect(diagram(page).getByRole('list', { name: /^S3\b/ }).locator(':focus')).toHaveCount(1)
  await press(page, 'Escape')
  await expect(diagram(page).locator('[data-stop][aria-pressed="true"]')).toHaveCount(0)

  const [from, to] = [
    await middleOf(happening(page, lostWrite)),
    await middleOf(happening(page, /S1 receives write x = 2 from Ana/)),
  ]
  await page.mouse.click((from.x + to.x) / 2, (from.y + to.y) / 2)
  await expect(happening(page, lostWrite)).toHaveAttribute('aria-pressed', 'true')
  await dragAlong(page, diagram(page), 0.2, 0.5)
  expect(Math.abs((await now(page)) - 6000)).toBeLessThan(100)
  await expectZoom(page, diagram(page))

  const svg = await save(page, 'Save as SVG')
  expect(svg.suggestedFilename()).toBe('E3-space-time.svg')
  expect((await bytesOf(svg)).toString('utf8')).toContain('x = 2 acknowledged')
})

test('with less motion the space-time diagram keeps its colours @soak', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openBroken(page)
  await press(page, 't')
  const inked = () =>
    page
      .locator('.spacetime-lane canvas')
      .first()
      .evaluate((canvas: HTMLCanvasElement) => {
        const pixels = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? []
        let dark = 0
        for (let i = 0; i < pixels.length; i += 4) {
          const lightness = (pixels[i] ?? 0) + (pixels[i + 1] ?? 0) + (pixels[i + 2] ?? 0)
          if ((pixels[i + 3] ?? 0) > 250 && lightness < 120) dark++
        }
        return dark / (pixels.length / 4)
      })
  await expect.poll(inked).toBeGreaterThan(0)
  expect(await inked()).toBeLessThan(0.2)
})

test('charts: a drag goes along, a dot selects its operation here and elsewhere, and a table has the sums @whole', async ({
  page,
}) => {
  await openBroken(page)
  await press(page, 'g')
  await expect(charts(page).getByRole('list', { name: 'Faults' })).toContainText('S1 cut off')
  await expect(charts(page).getByRole('list', { name: 'At the playhead' })).toContainText('/s')
  await dragAlong(page, charts(page), 0.5, 0.25)
  expect(Math.abs((await now(page)) - 3000)).toBeLessThan(100)
  const { x, y } = await middleOf(dot(page, /^Ana: x = 2,/))
  await page.mouse.click(x, y)
  expect(await now(page)).toBe(4300)
  await expect(dot(page, /^Ana: x = 2,/)).toHaveAttribute('aria-pressed', 'true')
  await expect(writeButton(page, 'x = 2')).toHaveAttribute('aria-pressed', 'true')
  await writeButton(page, 'x = 1').click()
  await expect(dot(page, /./).first()).toHaveAttribute('aria-pressed', 'true')

  const row = (name: string) =>
    page.getByRole('table', { name: 'Charts as a table' }).getByRole('row', { name: new RegExp(`^${name}`) })
  await expect(row('Calls answered ok')).toContainText('ok 3, failed 0, no answer in time 0, still open 0')
  await expect(row('Availability')).toContainText('100 %')
  await expect(row('Time without a leader')).toContainText('there was a leader all the time')
  await expectZoom(page, charts(page))
})

test('the statechart: S1 leads, until it hears of the new primary; one that is down is told so', async ({ page }) => {
  const picture = inspector(page).getByRole('img', { name: /^Statechart of/ })
  const present = picture.locator('[data-innermost="true"]')
  const told = (words: string | RegExp) => inspector(page).getByText(words)
  await open(page)
  await disc(page, 'S1').click()
  await expect(told(/^S1 has been in primary since 0\.00 s, by start\.$/)).toBeVisible()
  await expect(present).toContainText('primary')
  await expect(inspector(page).getByRole('list', { name: 'Running timers' })).toContainText(/heartbeat\s*\d+ ms/)
  await stepUntil(page, () => present.filter({ hasText: 'backup' }).isVisible())
  await expect(told(/^S1 has been in backup since 8\.90 s, by heartbeat from S2\.$/)).toBeVisible()
  await expect(picture.locator('.statechart-along[data-taken="true"]')).toHaveText(['heartbeat'])
  await told('All states and transitions').click()
  await expect(told('heartbeat [is later]: to backup (just taken)')).toBeVisible()

  await inspector(page).getByRole('button', { name: 'Ana' }).click()
  await expect(picture.locator('.statechart-name')).toHaveText(['idle', 'waiting'])
  await inspector(page).getByRole('button', { name: 'S2', exact: true }).click()
  await kill(page, 'S2')
  await expect(told('S2 is down. Started again, it begins in booting.')).toBeVisible()
  await expect(present).toContainText('when started')
})

test('logs and stores side by side: the lost write is marked, selected everywhere, and walked to by arrows @whole', async ({
  page,
}) => {
  await openBroken(page)
  await unfold(page, 'Evidence', 'Entry by entry')
  const cell = (grid: Locator, name: RegExp) => grid.getByRole('gridcell', { name })
  const lost = cell(rollback(page), /^x = 2, .*rolled back.* It was acknowledged, and is lost\.$/)
  await expect(lost).toHaveText('x = 2')
  await lost.click()
  await expect(lost).toHaveAttribute('aria-selected', 'true')
  await expect(writeButton(page, 'x = 2')).toHaveAttribute('aria-pressed', 'true')
  await expect(page.locator('.stage .cell[data-selected="true"]:visible')).toHaveText(['x = 2'])
  await writeButton(page, 'x = 7').click()
  await expect(lost).toHaveAttribute('aria-selected', 'false')
  await expect(logs(page).locator('td[aria-selected=true]')).toHaveText(['x = 7', 'x = 7', 'x = 7'])
  await expect(store(page).locator('td[aria-selected=true]')).toHaveText(['7', '7', '7'])

  await whatNext(page).getByRole('button', { name: 'Back to the timeline' }).click()
  const at = await now(page)
  await expect(rollback(page).locator('[tabindex="0"]')).toHaveCount(1)
  await lost.focus()
  await press(page, 'ArrowDown', 'Home', 'Enter')
  expect(await now(page)).toBe(at)
  await press(page, 'Tab')
  await expect(store(page).locator(':focus')).toHaveRole('rowheader')

  await unfold(page, 'Inside a node', 'Every node, in words')
  await expect(
    inspector(page).getByRole('list', { name: 'Every node, in words' }).getByRole('listitem').nth(1),
  ).toHaveText(/^S2, primary.*Log: x = 1, confirmed; x = 7, confirmed/)
})

test('what lies on no node stands beside them and follows the playhead; an outage lasts days @whole', async ({
  page,
}) => {
  await open(page, linkOf(shards, 320))
  await expect(beside(page, '742 of 1,000 keys have moved')).toBeVisible()
  await expect(beside(page, /^Keys: 258 stay, .*; 242 go to S4, .*; 500 hop between/)).toBeVisible()
  await expect(node(page, 'Keeper')).toBeVisible()
  await toStart(page)
  await expect(beside(page, '1,000 keys on 3 shards')).toBeVisible()

  await page.goto('about:blank')
  await open(page, linkOf(outages, outages.endMs))
  await whatNext(page).getByRole('button', { name: 'Back to the timeline' }).click()
  await expect(clock(page)).toHaveAttribute('aria-valuetext', /^day /)
  await expect(beside(page, '16.8 h down, for each service: 5 outages of 336 h, in 100 services')).toBeVisible()
  await expect(beside(page, /^99\.99 %: broken.*of 52.6 min/)).toBeVisible()
})

test('of two runs each side has its own @soak', async ({ page }) => {
  await open(page, linkOf(shards, 320))
  await tryTheFix(page)
  await expect(beside(page, '1,000 keys on 3 shards')).toHaveCount(2)
  await expect(node(page, 'Keeper')).toHaveCount(2)
})

test.describe('fifty nodes', () => {
  const gossiping = raft({
    nodes: 50,
    clients: 2,
    endMs: 4000,
    knobs: { electionTimeoutMs: [600, 900] },
    workload: [{ atMs: 150, client: 'c1', op: 'write', key: 'x' }],
    script: [
      { atMs: 10, do: 'timeout', node: 'n1', timer: 'election' },
      { atMs: 300, do: 'crash', node: 'n9' },
    ],
  })
  const told = (page: Page, words: string): Locator =>
    page.locator('.stage .node-words[data-detailed="true"] text:visible', { hasText: words })

  test('the leader and the one that is down say what they are, the others when they are asked @whole', async ({
    page,
  }) => {
    await open(page, linkOf(gossiping, 340))
    await expect(told(page, 'leader')).toBeVisible()
    await expect(told(page, 'down')).toBeVisible()
    await expect(told(page, 'follower')).toHaveCount(0)
    const { x, y } = await middleOf(disc(page, 'S20'))
    await page.mouse.move(x, y)
    await expect(told(page, 'S20 · follower')).toBeVisible()
    await node(page, 'S1').focus()
    for (let i = 0; i < 11; i++) await press(page, 'ArrowDown')
    await expect(node(page, 'S12')).toBeFocused()
    await expect(told(page, 'S12 · follower')).toBeVisible()
    // Of the table, only the rows that are seen are drawn.
    await unfold(page, 'Evidence', 'Entry by entry')
    await expect(logs(page)).toHaveAttribute('aria-rowcount', '51')
    expect(await logs(page).getByRole('rowheader').count()).toBeLessThan(20)
    expect(await violations(page, '.stage')).toEqual([])
  })

  test('a finger that misses by less than its width hits the nearest one @whole', async ({ browser }) => {
    const page = await machine(browser, phone)
    await open(page, linkOf(gossiping, 340))
    const { x, y } = await middleOf(disc(page, 'S14'))
    await page.touchscreen.tap(x - 18, y)
    await expect(inspector(page).getByRole('heading', { name: /^S14/ })).toBeVisible()
    await page.context().close()
  })
})
