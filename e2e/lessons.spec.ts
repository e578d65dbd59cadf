import { expect, test, type Locator, type Page } from '@playwright/test'
import { library, openScenario, scenarioEntry } from './pages/library.ts'
import { violations } from './pages/measure.ts'
import { heading, laptop, open, openDrawer, phone, press, projector, ready } from './pages/page.ts'
import { inspector, ledger, nodeAct, openTab, timeOf, unfold } from './pages/inspector.ts'
import { disc, entry, killByKey, tap } from './pages/stage.ts'
import { answer, answers, continueButton, goal, question, saying, whatNext } from './pages/story.ts'
import { clock, lastStop, nextStop, now, pauseButton, playButton, toEnd } from './pages/time.ts'

/** Predict, observe, explain; then a goal of one's own. The first that one comes to of a chapter tells everything, the third nothing. */

const goalButton = (page: Page, name: string): Locator => goal(page).getByRole('button', { name })

/** Past its question, to its end. */
async function seeItThrough(page: Page): Promise<void> {
  await answer(page, 'Just show me')
  await toEnd(page)
  await expect(whatNext(page)).toBeVisible()
}

test('the first ten seconds: a living cluster, Play, a question, an answer, and what came of it @whole', async ({
  page,
}) => {
  await open(page)
  await expect(heading(page)).toHaveText('The primary is cut off')
  await page.getByRole('button', { name: 'Play' }).first().click()

  await expect(question(page)).toContainText('We cut the primary off', { timeout: 20_000 })
  await expect(answers(page).getByRole('button')).toHaveCount(4)
  await expect(clock(page)).toHaveCount(0)
  // Before it is answered nothing beyond it is shown.
  await press(page, 'End', 'ArrowRight')
  await expect(answers(page)).toContainText('4.00 s')
  // By its number
  await press(page, '2')

  await expect(saying(page)).toContainText('No. The right answer is “It is accepted, then lost”.')
  await expect(saying(page)).toContainText('S1 answers as soon as it has the write itself.')
  await expect(clock(page)).toBeVisible()
  // The run waits until that was read.
  await continueButton(page).click()
  // Red is for the promise that breaks there and then.
  await expect(saying(page)).toContainText('One writer at a time · broken at 4.96 s', { timeout: 20_000 })
  await expect(saying(page).getByRole('button', { name: 'See the fix' })).toBeVisible()
  await toEnd(page)
  await expect(ledger(page, 'x = 2')).toContainText('OK, then lost')
  await expect(saying(page)).toContainText('An OK from one server is a promise of that server alone.')
  await whatNext(page).getByRole('button', { name: 'Back to the timeline' }).click()
  await expect(clock(page)).toBeVisible()
})

test.describe('on a phone, by touch', () => {
  test.use({ ...phone, isMobile: true })

  test('a student finishes E3: question, answer, what happened, principle, fix, goal; and it is kept', async ({
    page,
  }) => {
    test.slow()
    await open(page)
    await playButton(page).tap()
    // How long it takes by itself, the first ten seconds above say.
    await nextStop(page)
    await answers(page).getByRole('button', { name: 'It waits for the others' }).tap()
    await expect(saying(page)).toContainText('No. The right answer is “It is accepted, then lost”.')
    await toEnd(page)
    await expect(saying(page)).toContainText('The rule · textbooks call it Write concern')
    await expect(saying(page)).toContainText('An OK from one server is a promise of that server alone.')
    await expect(whatNext(page).getByRole('button')).toHaveText([
      /^See the fix.*OK only once a majority has it/,
      /^Your turn/,
      /^Next.*Busy is not dead/,
      'Play again',
      'Back to the timeline',
      'Where this happened for real',
    ])
    await whatNext(page).getByRole('button', { name: 'Your turn' }).tap()

    await expect(saying(page)).toContainText('lose exactly one acknowledged write')
    await expect(goal(page)).toContainText('Faults added: 0 of 1')
    await goalButton(page, 'A hint').tap()
    await expect(saying(page)).toContainText('You can make it step down earlier.')
    await saying(page).getByRole('button', { name: 'Back' }).tap()

    // The first write that S1 acknowledges alone, then nothing more.
    const width = (await clock(page).boundingBox())?.width ?? 0
    await clock(page).tap({ position: { x: (width * 5060) / 11_000, y: 20 } })
    const onwards = page.getByRole('button', { name: 'Next significant event' }).filter({ visible: true })
    for (let taps = 0; taps < 40 && (await now(page)) < 5106; taps++) await onwards.tap()
    await tap(page, disc(page, 'S1'))
    await nodeAct(page, 'Menu of S1').tap()
    await entry(page, /^Fire the step.?down timer now/i).tap()
    await expect(goal(page)).toContainText('Faults added: 1 of 1')
    // A hint that is still open gives way to the news. By key, since the node's sheet lies over the button.
    await goalButton(page, 'A hint').press('Enter')
    await expect(saying(page)).toContainText('You can make it step down earlier.')
    await toEnd(page)
    await expect(goal(page)).toContainText('Reached!')
    expect(await violations(page, '.page-caption')).toEqual([])

    await page.reload()
    await ready(page)
    await openDrawer(page, 'Library')
    await expect(scenarioEntry(page, 'Safe mode isn’t')).toContainText('Seen')
    await expect(scenarioEntry(page, 'Safe mode isn’t')).toContainText('Answered')
    await expect(scenarioEntry(page, 'Safe mode isn’t')).toContainText('Goal reached')
    await expect(scenarioEntry(page, 'The spare master')).not.toContainText('Seen')
  })
})

test('the first of a chapter is told in full, the others half, and each before its goal; or as the learner wants it @soak', async ({
  page,
}) => {
  test.slow()
  await open(page)
  await openScenario(page, 'Split votes')
  await toEnd(page)
  await expect(question(page)).toContainText('S5 is dead.')
  await expect(goal(page)).toHaveCount(0)
  await seeItThrough(page)

  await openScenario(page, 'Logs that disagree')
  await toEnd(page)
  await expect(question(page)).toContainText('What becomes of x and y?')
  await expect(question(page)).not.toContainText('The cut is healed')
  await seeItThrough(page)

  await openScenario(page, 'Figure 8')
  await expect(goal(page)).toHaveCount(0)
  await toEnd(page)
  await expect(question(page)).toContainText('Can x still be erased?')
  await expect(question(page)).not.toContainText('Two of three disks')

  await unfold(page, 'Script', 'The lesson')
  await inspector(page).getByLabel('Nothing by itself').check()
  await openScenario(page, 'Figure 8')
  await expect(saying(page)).toContainText('move nothing but the crash of S1')
  await toEnd(page)
  await expect(saying(page)).toContainText('Copies on a majority do not make an old entry safe.')
  await goalButton(page, 'Tell me the story').click()
  await toEnd(page)
  await expect(question(page)).toContainText('Can x still be erased?')
  await page.reload()
  await ready(page)
  await unfold(page, 'Script', 'The lesson')
  await expect(inspector(page).getByLabel('Nothing by itself')).toBeChecked()
  await inspector(page).getByLabel('Everything', { exact: true }).check()
  await openScenario(page, 'Logs that disagree')
  await expect(goal(page)).toHaveCount(0)
  await toEnd(page)
  await expect(question(page)).toContainText('The cut is healed')
})

test('a solution plays, and does not count as one’s own; too many faults do not either @whole', async ({ page }) => {
  await page.addInitScript(() => {
    const scenarios = { F1: { seen: true }, F2: { seen: true } }
    localStorage.setItem('faultline.progress', JSON.stringify({ scenarios, telling: 'none' }))
  })
  await open(page)
  await openScenario(page, 'Figure 8')
  await goalButton(page, 'Give up').click()
  await expect(pauseButton(page)).toBeVisible()
  await toEnd(page)
  await expect(goal(page)).toContainText('This is a solution.')
  await expect(saying(page)).not.toContainText('broken')
  await openDrawer(page, 'Library')
  await expect(scenarioEntry(page, 'Figure 8')).not.toContainText('Goal reached')
  await page.keyboard.press('Escape')

  await goalButton(page, 'Begin').click()
  await expect(goal(page)).toContainText('No fault may be added, only moved.')
  await killByKey(page, 'S2')
  await expect(goal(page)).toContainText('The goal does not allow this')
  await page.keyboard.press('u')
  await expect(goal(page)).not.toContainText('The goal does not allow this')

  await openTab(page, 'Script')
  await timeOf(page, 'Crash S1').first().fill('655')
  await timeOf(page, 'Crash S1').first().press('Enter')
  await toEnd(page)
  await expect(goal(page)).toContainText('Reached!')
  await goalButton(page, 'Put it away').click()
  await expect(goal(page)).toHaveCount(0)
})

test('where nothing may be kept, lessons work all the same @whole', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(globalThis, 'localStorage', {
      get: () => {
        throw new DOMException('denied', 'SecurityError')
      },
    })
  })
  await open(page, '?scenario=E3&variant=opening')
  await nextStop(page)
  // Play alone passes a question by.
  await press(page, 'Space')
  await expect(question(page)).toBeHidden()
  await lastStop(page)
  await nextStop(page)
  await openDrawer(page, 'Library')
  await expect(scenarioEntry(page, 'Safe mode isn’t')).toContainText('Seen')
  await expect(library(page)).toBeVisible()
})

test.describe('what was predicted and what came of it, on the stage', () => {
  const callout = (page: Page): Locator => page.locator('.callout').filter({ visible: true })

  /** At the stop that settles the question of E3. */
  async function predict(page: Page, option: string): Promise<void> {
    await nextStop(page)
    await answer(page, option)
    await expect(callout(page)).toHaveCount(0)
    await nextStop(page)
    await expect(callout(page)).toHaveCount(1)
  }

  test('is for the eyes alone, is in nobody’s way, and goes with its stop, forth and back @whole', async ({ page }) => {
    await open(page)
    await predict(page, 'It is accepted, then lost')
    await expect(callout(page)).toContainText(/You said: It is accepted, ?then lost/)
    await expect(callout(page)).toHaveAttribute('aria-hidden', 'true')
    const box = await callout(page).locator('.box').boundingBox()
    const isHit = await page.evaluate(([x, y]) => document.elementFromPoint(x, y)?.closest('.callout') !== null, [
      (box?.x ?? 0) + 8,
      (box?.y ?? 0) + 8,
    ] as const)
    expect(isHit).toBe(false)
    await lastStop(page)
    await expect(callout(page)).toHaveCount(0)
    await nextStop(page)
    await expect(callout(page)).toHaveCount(1)
    await continueButton(page).click()
    await expect(callout(page)).toHaveCount(0)
  })

  for (const [where, { viewport }, query, leastPx] of [
    ['in a lecture hall', projector, '?theme=projector', 20],
    ['on a laptop', laptop, '', 14],
    ['on a phone', phone, '', 14],
  ] as const) {
    test(`${where} is read beside S1, inside the stage, and covers no node and no word @soak`, async ({ page }) => {
      await page.setViewportSize(viewport)
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await open(page, query)
      await predict(page, 'It commits')
      const { beyond, covered, px } = await page.evaluate(() => {
        const boxOf = (selector: string) => document.querySelector(selector)!.getBoundingClientRect()
        const [said, stage] = [boxOf('.callout .box'), boxOf('.stage')]
        const drawn = [
          ...document.querySelectorAll(
            '.node :is(.outer, .name, .label, .crown, .badge-box), .node-words text, .cell .box',
          ),
        ]
        return {
          beyond: Math.max(
            stage.left - said.left,
            said.right - stage.right,
            stage.top - said.top,
            said.bottom - stage.bottom,
          ),
          covered: drawn
            .filter((element) => getComputedStyle(element).visibility === 'visible')
            .filter((element) => {
              const { left, right, top, bottom } = element.getBoundingClientRect()
              return left < said.right && said.left < right && top < said.bottom && said.top < bottom
            })
            .map((element) => element.outerHTML.slice(0, 80)),
          px: parseFloat(getComputedStyle(document.querySelector('.callout text')!).fontSize),
        }
      })
      expect(beyond).toBeLessThanOrEqual(0)
      expect(covered).toEqual([])
      expect(px).toBeGreaterThanOrEqual(leastPx)
      expect(await violations(page, '.page-stage')).toEqual([])
    })
  }
})
