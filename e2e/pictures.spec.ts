import { expect, test, type Page } from '@playwright/test'
import { linkOf, raft } from './clusters.ts'
import { violations } from './pages/measure.ts'
import { open, openDrawer, press } from './pages/page.ts'
import { bytesOf, save } from './pages/share.ts'
import { skipQuestion } from './pages/story.ts'
import { nextStop, now, play, step } from './pages/time.ts'

/** What is shown, as files that need nothing of the page. */

/** E3 where its leader is cut off. */
async function openAtTheCut(page: Page): Promise<void> {
  await open(page)
  await nextStop(page)
  await skipQuestion(page)
}

test('the stage and the diagram are saved as SVG that stands for itself, and as a fine PNG', async ({ page }) => {
  await openAtTheCut(page)
  const panel = await openDrawer(page, 'Share')
  const svg = await save(page, 'Save the stage as SVG')
  expect(svg.suggestedFilename()).toMatch(/^faultline-E3-\d\.\d\ds\.svg$/)
  const text = (await bytesOf(svg)).toString('utf8')
  const facts = await page.evaluate((source) => {
    const parsed = new DOMParser().parseFromString(source, 'image/svg+xml')
    const all = [...parsed.querySelectorAll('*')]
    return {
      error: parsed.querySelector('parsererror')?.textContent,
      words: [...parsed.querySelectorAll('text')].map(({ textContent }) => textContent),
      classes: all.filter((element) => element.hasAttribute('class')).length,
      scripts: parsed.querySelectorAll('script, foreignObject, image, use, a').length,
    }
  }, text)
  expect(facts.error).toBeUndefined()
  expect(facts.words).toEqual(expect.arrayContaining(['S1', 'The primary is cut off']))
  expect(facts).toMatchObject({ classes: 0, scripts: 0 })
  // Nothing of it is elsewhere: not on the net, and not in the page's style sheets.
  expect(text.replace(/xmlns="[^"]*"/, '')).not.toMatch(/https?:|var\(|href=/)
  for (const [, place] of text.matchAll(/url\(([^)]{0,6})/g)) expect(place).toMatch(/^(data:f|#hatch)/)

  await panel.getByRole('radio', { name: 'Dark' }).check()
  const dark = (await bytesOf(await save(page, 'Save the stage as SVG'))).toString('utf8')
  expect(text).toContain('<rect width="1280" height="720" fill="rgb(255, 255, 255)"/>')
  expect(dark).toContain('<rect width="1280" height="720" fill="rgb(16, 21, 28)"/>')
  expect(dark).not.toContain('rgb(255, 255, 255)')

  await panel.getByRole('radio', { name: 'Square' }).check()
  const png = await bytesOf(await save(page, 'Save the stage as PNG'))
  expect(png.subarray(0, 8)).toEqual(Buffer.from('89504e470d0a1a0a', 'hex'))
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1440, 1440])

  const diagram = await save(page, 'Save the space-time diagram as SVG')
  expect(diagram.suggestedFilename()).toMatch(/^faultline-E3-space-time-\d\.\d\ds\.svg$/)
  expect((await bytesOf(diagram)).toString('utf8')).toContain('>Ana</text>')
  // The stage that nobody sees has gone.
  await expect(page.locator('.off-stage')).toHaveCount(0)
})

test('of very many nodes, too, all are in the picture @soak', async ({ page }) => {
  await open(page, linkOf(raft({ nodes: 20, clients: 2, endMs: 2000 }), 340))
  await openDrawer(page, 'Share')
  const svg = await save(page, 'Save the stage as SVG')
  expect((await bytesOf(svg)).toString('utf8')).toContain('>S20</text>')
})

test('a loop is saved as a film that the browser plays, and as a GIF; what is cancelled leaves nothing @soak', async ({
  page,
}) => {
  test.slow()
  await openAtTheCut(page)
  await press(page, '[')
  const begin = await now(page)
  for (let events = 0; events < 40 && (await now(page)) < begin + 500; events++) await step(page)
  await press(page, ']')
  const panel = await openDrawer(page, 'Share')
  const webm = await save(page, 'Save the animation as WebM')
  expect(webm.suggestedFilename()).toMatch(/^faultline-E3-\d\.\d\ds-\d\.\d\ds\.webm$/)
  const bytes = await bytesOf(webm)
  expect(bytes.subarray(0, 4).toString('hex')).toBe('1a45dfa3')
  // Elsewhere: it needs nothing of the page, which plays no films itself.
  const elsewhere = await page.context().newPage()
  const film = await elsewhere.evaluate(async (base64) => {
    const video = document.createElement('video')
    const source = Uint8Array.from(atob(base64), (sign) => sign.codePointAt(0) ?? 0)
    video.src = URL.createObjectURL(new Blob([source], { type: 'video/webm' }))
    video.muted = true
    await video.play()
    await new Promise((resolve) => video.addEventListener('ended', resolve, { once: true }))
    const { totalVideoFrames } = video.getVideoPlaybackQuality()
    return { width: video.videoWidth, height: video.videoHeight, lasts: video.duration, totalVideoFrames }
  }, bytes.toString('base64'))
  await elsewhere.close()
  expect(film).toMatchObject({ width: 1280, height: 720 })
  const [from, to] = [...webm.suggestedFilename().matchAll(/(\d\.\d\d)s/g)].map(([, s]) => Number(s))
  // The opening runs at 1000 virtual ms a second.
  expect(Math.abs(film.lasts - ((to ?? 0) - (from ?? 0)))).toBeLessThan(0.1)
  expect(film.totalVideoFrames).toBeGreaterThan(10)

  const gif = await bytesOf(await save(page, 'Save the animation as GIF'))
  expect(gif.subarray(0, 6).toString('latin1')).toBe('GIF89a')
  expect([gif.readUInt16LE(6), gif.readUInt16LE(8)]).toEqual([960, 540])

  // Long enough for somebody to think better of it.
  for (let events = 0; events < 200 && (await now(page)) < 9000; events++) await step(page)
  await press(page, ']')
  let downloads = 0
  page.on('download', () => downloads++)
  const count = page.getByText(/^Picture \d+ of \d+$/)
  await panel.getByRole('button', { name: 'Save the animation as WebM' }).click()
  await expect(count).toBeVisible()
  expect(await violations(page, '.panel')).toEqual([])
  // The page stays usable meanwhile.
  const before = await now(page)
  await play(page)
  await expect.poll(() => now(page)).not.toBe(before)
  await panel.getByRole('button', { name: 'Cancel' }).click()
  await expect(count).toHaveCount(0)
  await expect(page.locator('.off-stage')).toHaveCount(0)
  expect(downloads).toBe(0)
})
