import { expect, test, type Locator } from '@playwright/test'
import { encodeLecture } from '../src/runtime/share-link/lecture-link.ts'
import { sides } from './pages/compare.ts'
import { inspector, openTab } from './pages/inspector.ts'
import { drawer, laptop, open, phone, press, projector, ready } from './pages/page.ts'
import { killByKey } from './pages/stage.ts'
import { answers, continueButton, goal, question, saying } from './pages/story.ts'
import {
  fixButton,
  lastStop,
  nextEvent,
  nextStop,
  now,
  playToTheEnd,
  timeButton,
  timeTools,
  toEnd,
  toStart,
} from './pages/time.ts'
import { tool } from './pages/tools.ts'

/** Controls stay usable after a click, in an exercise, and in small windows. */

const exercise = encodeLecture({
  lecture: 1,
  title: 'Lost writes',
  parts: [
    {
      scenario: 'E3',
      goal: { say: 'Lose one write.', reached: { expect: [{ measure: 'lostWrites', min: 1, max: 1 }] } },
    },
  ],
})

test.use({ ...laptop, reducedMotion: 'reduce' })

test('arrow keys move the run after a click on a control, and operate a control reached by keyboard', async ({
  page,
}) => {
  await open(page, '?scenario=F2')
  const expectKeysWork = async (control: Locator) => {
    await control.click()
    const before = await now(page)
    await nextEvent(page, 3)
    await expect.poll(() => now(page)).toBeGreaterThan(before)
  }
  await expectKeysWork(inspector(page).getByRole('tab', { name: 'Script' }))
  await inspector(page)
    .locator('details')
    .evaluateAll((all) => all.forEach((one) => one.toggleAttribute('open', true)))
  const rule = inspector(page).locator('[type=checkbox][aria-describedby$="-why"]').last()
  await expectKeysWork(rule)
  await timeButton(page).click()
  const speed = timeTools(page).getByRole('slider', { name: 'Speed' })
  await expectKeysWork(speed)

  const before = { at: await now(page), speed: await speed.inputValue() }
  await timeButton(page).focus()
  await press(page, 'Tab', 'ArrowRight')
  await expect(speed).not.toHaveValue(before.speed)
  expect(await now(page)).toBe(before.at)
  const wasChecked = await rule.isChecked()
  await rule.press('Space')
  await expect(rule).toBeChecked({ checked: !wasChecked })
})

test('PageDown goes to the next stop after a click on a number field or a list @whole', async ({ page }) => {
  await open(page, '?scenario=F2')
  await openTab(page, 'Script')
  await inspector(page)
    .locator('details')
    .evaluateAll((all) => all.forEach((one) => one.toggleAttribute('open', true)))
  await inspector(page).getByRole('spinbutton').first().click()
  await nextStop(page)
  await expect(question(page)).toBeVisible()
  await inspector(page).getByRole('combobox').first().click()
  await press(page, 'Escape')
  await toStart(page)
  await nextStop(page)
  await expect(question(page)).toBeVisible()
})

test('Hand in stays after PageUp and after a reload @whole', async ({ page }) => {
  await open(page, exercise)
  const handIn = goal(page).getByRole('button', { name: 'Hand in' })
  await killByKey(page, 'S3')
  await expect(handIn).toBeVisible()
  await lastStop(page)
  await expect(page.getByRole('button', { name: 'Story', pressed: true })).toBeVisible()
  await expect(handIn).toBeVisible()
  await handIn.click()
  await expect(page.getByRole('button', { name: 'Yours', pressed: true })).toBeVisible()
  await drawer(page, 'Hand in')
    .getByRole('button', { name: /^Close/ })
    .click()
  await lastStop(page)
  await killByKey(page, 'S2')
  await expect(goal(page)).toContainText('1 fault added')
  await page.reload()
  await ready(page)
  await expect(handIn).toBeVisible()
})

for (const viewport of [
  { width: 640, height: 360 },
  { width: 844, height: 390 },
]) {
  test(`at ${viewport.width}×${viewport.height} the tools, all answers and both compared graphs are visible @whole`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    await open(page, '?scenario=F2')
    for (const part of [page.locator('svg.stage'), saying(page), tool(page, 'Skew')])
      await expect(part).toBeInViewport({ ratio: 1 })
    await toEnd(page)
    await expect(question(page)).toBeInViewport({ ratio: 1 })
    await expect(answers(page).locator('.answer')).toHaveCount(4)
    for (const answer of await answers(page).locator('.answer').all()) await expect(answer).toBeInViewport({ ratio: 1 })

    await open(page, '?scenario=E3')
    await playToTheEnd(page)
    await fixButton(page).click()
    await expect(sides(page)).toHaveCount(2)
    for (const graph of await sides(page).locator('svg.stage').all()) {
      await expect(graph).toBeInViewport({ ratio: 0.99 })
      expect((await graph.boundingBox())?.height).toBeGreaterThanOrEqual(160)
    }
    await expect(continueButton(page)).toBeInViewport({ ratio: 1 })
  })
}

test('in a presentation, the position in the lecture does not cover the title of a compared run @whole', async ({
  page,
}) => {
  await page.setViewportSize(projector.viewport)
  await open(page, `?theme=projector${exercise}`)
  await killByKey(page, 'S3')
  await press(page, 'PageUp', 'x')
  await expect(sides(page)).toHaveCount(2)
  const [place, title] = [
    await page.locator('.hall-place').boundingBox(),
    await page.locator('.compare-title').first().boundingBox(),
  ]
  expect(title!.x).toBeGreaterThanOrEqual(place!.x + place!.width - 1)
})

test('log entries are never hidden behind their node while a figure plays @whole', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await page.setViewportSize(phone.viewport)
  await page.goto('book/6-consensus.html')
  const figure = page.locator('figure[data-name="hall"]')
  await figure.evaluate((box) => box.scrollIntoView({ block: 'center' }))
  await expect(figure.locator('[data-tool="play"]')).toHaveAttribute('data-playing')
  await expect(figure.locator('.essay-live .cell:visible').first()).toBeVisible()
  const hidden = await figure.locator('svg.essay-live').evaluate(async (stage) => {
    const boxes = (selector: string) =>
      [...stage.querySelectorAll(selector)]
        .filter((part) => part.checkVisibility({ visibilityProperty: true }))
        .map((part) => part.getBoundingClientRect())
    let count = 0
    for (let frame = 0; frame < 120; frame++) {
      await new Promise(requestAnimationFrame)
      for (const { left, right, top, bottom } of boxes('.node .outer'))
        count += boxes('.cell .value').filter(
          (cell) => cell.left < right && left < cell.right && cell.top < bottom && top < cell.bottom,
        ).length
    }
    return count
  })
  expect(hidden).toBe(0)
})
