import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, type Locator, type Page } from '@playwright/test'
import { root } from '../scripts/process.mjs'
import { clashes } from './pages/overlaps.ts'
import { laptop, phone } from './pages/page.ts'
import { expectDown, expectUp, node } from './pages/stage.ts'

/** The stages of the book: each is touched by itself, and all can be read. */

const names = readdirSync(join(root, 'src/content/essays')).flatMap((file) => /^(\d.*)\.md$/.exec(file)?.[1] ?? [])

test.use({ ...laptop, reducedMotion: 'reduce' })

async function inSight(page: Page, name: string): Promise<Locator> {
  const figure = page.locator(`figure[data-name="${name}"]`)
  await figure.evaluate((box) => box.scrollIntoView({ block: 'center' }))
  await expect(figure).toHaveAttribute('data-awake')
  return figure
}

test('a server that is held breaks in one figure alone, a key brings it back, and a line that is drawn becomes a crack', async ({
  page,
}) => {
  await page.goto('book/5-leaders-and-replicas.html')
  const well = await inSight(page, 'well')
  await node(well, 'S2').click()
  await node(well, 'S3').hover()
  await page.mouse.down()
  await expectDown(well, 'S3')
  await page.mouse.up()
  await expectUp(well, 'S2')
  const line = await inSight(page, 'line')
  await expectUp(line, 'S3')
  const box = await line.locator('svg.essay-live').boundingBox()
  if (!box) throw new Error('The figure has no stage')
  await page.mouse.move(box.x + box.width * 0.6, box.y + 8)
  await page.mouse.down()
  await page.mouse.move(box.x + box.width * 0.6, box.y + box.height - 8, { steps: 4 })
  await page.mouse.up()
  await expect(line.locator('.essay-live .crack').first()).toBeVisible()
  await inSight(page, 'well')
  await node(well, 'S3').press('Enter')
  await expectUp(well, 'S3')
})

async function expectReadable(page: Page, where: string): Promise<void> {
  const all = await page
    .locator('figure[data-name]')
    .evaluateAll((boxes) => boxes.map((box) => box.getAttribute('data-name') ?? ''))
  for (const name of all) {
    await inSight(page, name)
    const stage = `figure[data-name="${name}"] svg.essay-live`
    await expect.soft.poll(() => clashes(page, stage), { message: `${name}, ${where}`, timeout: 3000 }).toEqual([])
  }
}

/** The two that have most on their stages. */
const busiest = /^(4|6)-/

for (const name of names) {
  test(`the figures of ${name} can be read, untouched and at every edge ${busiest.test(name) ? '@whole' : '@soak'}`, async ({
    page,
  }) => {
    test.slow()
    for (const { viewport } of [laptop, phone]) {
      await page.setViewportSize(viewport)
      await page.goto(`book/${name}.html`)
      await expectReadable(page, `${viewport.width} px`)
      for (const number of await page.getByRole('slider').all()) await number.press('End')
      await expectReadable(page, `${viewport.width} px, numbers at their ends`)
      for (const word of await page.locator('[data-act], [data-choice]').all()) await word.press('Enter')
      await expectReadable(page, `${viewport.width} px, every word pressed`)
    }
  })
}
