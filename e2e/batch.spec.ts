import { expect, test, type Page } from '@playwright/test'
import { openScenario } from './pages/library.ts'
import { breaking, manyRuns, playMany, progress, startButton } from './pages/batch.ts'
import { expectWithinReach, violations } from './pages/measure.ts'
import { machine, notice, open, openDrawer, phone, press, toast } from './pages/page.ts'
import { shared } from './pages/share.ts'
import { now, runs, toStart } from './pages/time.ts'

/** The same scenario under many seeds: F3, Figure 8, with delays that vary, so that some runs break and some do not. */

const promise = 'No two servers apply different entries'

async function openFigure8(page: Page): Promise<void> {
  await open(page)
  await openScenario(page, 'Figure 8')
  await openDrawer(page, 'Many runs')
  await manyRuns(page).getByLabel('Let delays vary').check()
}

/** Loaded only here: it is half of the program. */
async function judged() {
  const { withJitter: withVariedDelays } = await import('../src/runtime/batch/jitter.ts')
  const { protocol } = await import('../src/content/protocols/raft/protocol.ts')
  const { scenario } = await import('../src/content/scenarios/f3-raft-commit-rule.ts')
  const { runToEnd: finish } = await import('../src/runtime/verdicts.ts')
  const varied = withVariedDelays(scenario)
  return Array.from({ length: 100 }, (_, i) => finish(varied, protocol, scenario.seed + i)).map((run) => ({
    seed: run.plan.seed,
    checksum: run.checksum,
    terms: run.measures['termsSeen'] ?? 0,
    brokeAt: run.verdicts.find(({ check, holds }) => check === 'state-machine-safety' && holds === false)?.at,
  }))
}

test('100 runs come out as without a screen, and a bar opens the very run that it is about @whole', async ({
  page,
}) => {
  test.slow()
  await openFigure8(page)
  await playMany(page, '100')
  await expect(manyRuns(page)).toContainText('100 runs')

  const results = await judged()
  const broken = results.filter(({ brokeAt }) => brokeAt !== undefined)
  expect(broken.length).toBeGreaterThan(0)
  await expect(breaking(page, promise)).toHaveAccessibleName(
    new RegExp(`broke in ${broken.length} of 100. Open seed ${broken[0]?.seed}$`),
  )
  await manyRuns(page).getByLabel('Measure').selectOption('termsSeen')
  for (const [name, value] of [
    ['lowest', Math.min(...results.map(({ terms }) => terms))],
    ['highest', Math.max(...results.map(({ terms }) => terms))],
  ] as const) {
    const seed = results.find(({ terms }) => terms === value)?.seed
    await expect(manyRuns(page).getByRole('button', { name: `${name} ${value}: open seed ${seed}` })).toBeVisible()
  }

  // What is asked of the run that is told is not asked there: the way leads to the event that broke it, and again to the same run.
  for (const from of ['the told run', 'its beginning']) {
    await breaking(page, promise).click()
    await expect(await runs(page), from).toContainText(`seed ${broken[0]?.seed}`)
    await expect((await runs(page)).getByRole('radio')).toHaveCount(2)
    await expect.poll(() => now(page), from).toBe(Math.floor((broken[0]?.brokeAt ?? 0) / 1000))
    await toStart(page)
  }
  await manyRuns(page).getByRole('button', { name: 'Close Many runs' }).click()
  expect((await shared(page)).checksum).toBe(broken[0]?.checksum)
})

test('a worker that cannot go on is told in a sentence, and the others do its share; what is cancelled stays counted @soak', async ({
  page,
}) => {
  test.slow()
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 2 }))
  let asked = 0
  await page.route(/\/worker-[^/]*\.js$/, (route) => {
    asked += 1
    return asked === 1 ? route.abort() : route.continue()
  })
  await openFigure8(page)
  await playMany(page, '100')
  await expect(notice(manyRuns(page))).toContainText('the other one plays its share')
  await expect(progress(page)).toHaveAttribute('value', '100')

  await manyRuns(page).getByText('10,000', { exact: true }).click()
  await startButton(page).click()
  await expect(breaking(page, promise)).toBeVisible({ timeout: 20_000 })
  await manyRuns(page).getByRole('button', { name: 'Cancel' }).click()
  await expect(manyRuns(page)).toContainText(/[\d,]+ of 10,000 runs, then cancelled/)
  const done = Number(await progress(page).getAttribute('value'))
  expect(done).toBeGreaterThan(0)
  await page.waitForTimeout(400)
  expect(Number(await progress(page).getAttribute('value'))).toBe(done)
  await expect(breaking(page, promise)).toHaveAccessibleName(new RegExp(`of ${done.toLocaleString('en')}\\.`))
})

test('the fix beside it, by keyboard alone @soak', async ({ page }) => {
  test.slow()
  await openFigure8(page)
  await manyRuns(page)
    .getByLabel(/with the fix/)
    .press('Space')
  await manyRuns(page).getByLabel('1,000').focus()
  await press(page, 'ArrowLeft')
  await expect(startButton(page)).toHaveText('Run it 100 times')
  await startButton(page).press('Enter')
  await expect(progress(page)).toHaveAttribute('value', '200', { timeout: 60_000 })
  const row = manyRuns(page).getByRole('listitem').filter({ hasText: promise }).first()
  await expect(row).toContainText(/With the fix.*held in all 100/)

  const bars = manyRuns(page)
    .getByRole('region', { name: 'With the fix' })
    .getByRole('button', { name: /runs?\. Open seed/ })
  await bars.first().focus()
  await press(page, 'End')
  await expect(bars.last()).toBeFocused()
  const seed = /Open seed (\d+)/.exec((await bars.last().getAttribute('aria-label')) ?? '')?.[1]
  await press(page, 'Enter')
  await expect(await runs(page)).toContainText(`the fix, seed ${seed}`)
})

test('on a phone, by touch: everything is large enough, and the run that is opened can be seen @soak', async ({
  browser,
}) => {
  const page = await machine(browser, { ...phone, colorScheme: 'dark' })
  await openFigure8(page)
  expect(await violations(page, '.panel')).toEqual([])
  await playMany(page, '100')
  expect(await violations(page, '.panel')).toEqual([])
  await expectWithinReach(page, 'played')
  await breaking(page, promise).tap()
  await expect(manyRuns(page)).toBeHidden()
  await expect(toast(page)).toContainText(/Run B is seed \d+/)
  expect(await now(page)).toBeGreaterThan(0)
  await openDrawer(page, 'Many runs')
  await expect(breaking(page, promise)).toBeVisible()
  await page.context().close()
})

/** F1, with the width of its election timeout from none to 100 ms. */
async function sweepSplitVotes(page: Page): Promise<void> {
  await open(page)
  await openScenario(page, 'Split votes')
  await openDrawer(page, 'Many runs')
  await manyRuns(page).getByLabel('Turn a dial').selectOption('electionTimeoutMs.width')
  await manyRuns(page).getByLabel('its width: To').fill('100')
  await manyRuns(page).getByLabel('its width: Steps').fill('3')
  await manyRuns(page).getByText('50', { exact: true }).click()
  await startButton(page).click()
  await expect(manyRuns(page).locator('output')).toHaveText('150 runs', { timeout: 30_000 })
}

const point = (page: Page, timeout: string) =>
  manyRuns(page).getByRole('button', { name: `Election timeout = ${timeout} ms:` })

test('a dial makes a curve on which what is not over is no number, and a point opens its typical and its worst run', async ({
  page,
}) => {
  test.slow()
  await sweepSplitVotes(page)
  await expect(point(page, '100')).toHaveAccessibleName(/median not yet \(at least 2,019\), 50 runs not yet/)
  await point(page, '100').focus()
  await press(page, 'End')
  await expect(point(page, '100–200')).toBeFocused()
  await press(page, 'Enter')
  await expect(toast(page)).toContainText('Run B is the typical run, run C the worst run.')

  const worst = manyRuns(page).getByRole('button', { name: 'See the worst run' })
  const [, seed, value] = /seed (\d+): ([\d.]+)/.exec(await worst.innerText()) ?? []
  await worst.click()
  await manyRuns(page).getByRole('button', { name: 'Close Many runs' }).click()
  const { protocol } = await import('../src/content/protocols/raft/protocol.ts')
  const { scenario } = await import('../src/content/scenarios/f1-raft-leader-election.ts')
  const { runToEnd: finish } = await import('../src/runtime/verdicts.ts')
  const alone = finish({ ...scenario, knobs: { electionTimeoutMs: [100, 200] } }, protocol, Number(seed))
  expect(alone.measures['leaderlessMs']).toBeCloseTo(Number(value), 1)
  expect((await shared(page)).checksum).toBe(alone.checksum)
})

test('a curve on a phone: a tap chooses a point, and a button opens its run @soak', async ({ browser }) => {
  const page = await machine(browser, { ...phone, colorScheme: 'dark' })
  await sweepSplitVotes(page)
  await point(page, '100–150').tap()
  await manyRuns(page).getByText('As a table').tap()
  expect(await violations(page, '.panel')).toEqual([])
  await expectWithinReach(page, 'swept')
  await manyRuns(page).getByRole('button', { name: 'See the typical run' }).tap()
  await expect(manyRuns(page)).toBeHidden()
  await expect(toast(page)).toContainText(/Run B is seed \d+/)
  await page.context().close()
})
