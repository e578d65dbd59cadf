import { expect, test } from '@playwright/test'
import type { Intervention } from '../src/core/engine/interventions.ts'
import { decodeLecture, encodeLecture } from '../src/runtime/share-link/lecture-link.ts'
import { encodeLinkFormatA } from '../src/runtime/share-link/run-link.ts'
import { code, onTheWeb, publish, read } from './pages/qr-reader.ts'
import { violations } from './pages/measure.ts'
import { drawer, machine, notice, open, openDrawer, phone, press, projector } from './pages/page.ts'
import { linkField, runChecksum } from './pages/share.ts'
import { expectDown, kill, node } from './pages/stage.ts'
import { nextEvent, now, pauseButton, playButton } from './pages/time.ts'

/** The present moment on the wall, and on the phones of those who look at it. */

test.use({ ...projector, ...onTheWeb })
test.beforeEach(({ page }) => publish(page))

test('what is read from the wall opens on a phone, paused at that very moment of the same run @whole', async ({
  page,
  browser,
}) => {
  await open(page)
  await nextEvent(page)
  await kill(page, 'S2')
  await node(page, 'S1').focus()
  await press(page, 'Space')
  await expect(pauseButton(page)).toBeVisible()
  await press(page, 'e')
  await expect(drawer(page, 'QR code')).toBeVisible()
  const { text, modulePx } = await read(page)
  expect(modulePx).toBeGreaterThanOrEqual(8)
  await expect(page.getByText(text)).toBeVisible()
  const characters = await runChecksum(page).textContent()
  const before = await now(page)
  // A clicker closes it, and does nothing else; the focus comes back.
  await press(page, 'PageDown')
  await expect(code(page)).toHaveCount(0)
  expect(await now(page)).toBe(before)
  await expect(node(page, 'S1')).toBeFocused()

  const other = await machine(browser, phone)
  await publish(other)
  await open(other, text.slice(text.indexOf('#')))
  await expect(other.getByText(`This is the run that was shared: ${characters}.`)).toBeVisible()
  expect(await now(other)).toBe(before)
  await expect(playButton(other)).toBeVisible()
  await expectDown(other, 'S2')
  await other.context().close()

  await openDrawer(page, 'Share')
  await page.getByRole('button', { name: 'Show it as a QR code' }).click()
  await code(page).click()
  await expect(code(page)).toHaveCount(0)
})

for (const theme of ['light', 'dark', 'projector']) {
  test(`black on white, and nothing for axe to find: ${theme} @soak`, async ({ page }) => {
    await open(page, `?theme=${theme}`)
    await press(page, 'e')
    const { text, modulePx } = await read(page)
    expect(text).toContain('#A')
    expect(modulePx).toBeGreaterThanOrEqual(8)
    expect(await violations(page, '.qr-page')).toEqual([])
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(720)
  })
}

/** Writes of Ana's, one after the other, which no edit makes shorter. */
const linkOf = (writes: number): string =>
  encodeLinkFormatA({
    base: { preset: 'E3' },
    variant: 'opening',
    edits: {
      script: {
        removed: [],
        added: Array.from({ length: writes }, (_, i): Intervention => {
          const at = 500 + i * 37.123
          return { atMs: at, do: 'op', client: 'c1', op: 'write', key: `k${i}`, value: i * 7919 }
        }),
      },
    },
    moment: { at: 2_000_000 },
    protocolVersion: 1,
    checksum: 'AAAA',
  })

test('a run that is too long for it says so, and the scenario as it came has a code @soak', async ({ page }) => {
  await open(page, linkOf(80))
  await press(page, 'e')
  await expect(notice(drawer(page, 'QR code'))).toContainText('367 fit')
  expect(await violations(page, '.qr-page')).toEqual([])
  await page.getByRole('button', { name: 'Show the scenario as it came' }).click()
  const { text } = await read(page)
  expect(text.length).toBeLessThan(100)
  await press(page, 'Escape', 'e')
  await page.getByRole('button', { name: 'A link or a file instead' }).click()
  expect((await linkField(page).inputValue()).length).toBeGreaterThan(367)
})

test('of a lecture that is too long each part has a code, and its poster says which it opens @soak', async ({
  page,
}) => {
  const say = 'Lose exactly one acknowledged write, with one more fault than the story has.'
  const goal = { say, reached: { expect: [{ measure: 'ackedLost', min: 1, max: 1 }] } }
  const parts = Array.from('123456789', (run) => ({ run: linkOf(Number(run)), goal }))
  await open(page, encodeLecture({ lecture: 1, title: 'Nine writes', parts }))
  await press(page, 'e')
  const poster = drawer(page, 'QR code')
  await poster.getByRole('button', { name: 'Show the whole lecture' }).click()
  expect(await violations(page, '.qr-page')).toEqual([])
  await notice(poster).getByRole('listitem').nth(2).getByRole('button').click()
  await expect(poster).toContainText('Part 3 of “Nine writes”')
  await expect(poster).toContainText(say)
  const { text } = await read(page)
  expect(decodeLecture(text).parts).toEqual([{ run: linkOf(3), goal }])
  await poster.getByRole('button', { name: 'Choose another part' }).click()
  await expect(notice(poster)).toBeVisible()
})
