import { expect, test, type Page } from '@playwright/test'
import type { Scenario } from '../src/core/engine/scenario.ts'
import { scenario as outages } from '../src/content/scenarios/a6-availability-mttf-and-mttr.ts'
import { scenario as shards } from '../src/content/scenarios/k3-consistent-hashing.ts'
import { busy, linkOf, raft } from './clusters.ts'
import { side } from './pages/compare.ts'
import { laptop, open } from './pages/page.ts'
import { openTab, unfold } from './pages/inspector.ts'
import { disc, kill, node } from './pages/stage.ts'
import { lastEvent, nextEvent, pauseButton } from './pages/time.ts'
import { referenceWork } from './reference.ts'
import { percentile, workPerFrame } from './trace.ts'

/**
 * The budgets of a frame, on the built page, with software rendering. Work is told by the reference drawing, which takes 6.5 ms where the
 * page may take 4, or 8 with all views: a slow machine is slow for both. The numbers are printed; a test fails where one is missed by
 * more than a shared machine explains: twice the work, half the frame rate.
 */
const MAIN_THREAD = 0.6
const ALL_VIEWS = 1.2
const CHURN = 1
const FRAMES_A_SECOND = 60

// A shared machine is slow for a while: the limits are the same for each try.
test.describe.configure({ retries: 3, timeout: 60_000 })
test.use(laptop)

let referenceMs = Number.NaN
test.beforeEach(async ({ page }) => {
  referenceMs = await referenceWork(page)
})

const fast: Scenario = { ...busy, pace: 160 }

/** Six heartbeats every 19 ms and their answers, under way for 100 ms. */
const crowded = raft({
  nodes: 7,
  knobs: { heartbeatMs: 19, electionTimeoutMs: [900, 1200] },
  network: { delayMs: [90, 110] },
  script: [{ atMs: 10, do: 'timeout', node: 'n1', timer: 'election' }],
})

/** Heartbeats to 49 nodes every 20 ms and their answers, and two clients that write: everybody hears of everything. */
const gossiping = raft({
  nodes: 50,
  clients: 2,
  // It is played once before it opens.
  endMs: 2500,
  knobs: { heartbeatMs: 20, electionTimeoutMs: [600, 900] },
  network: { delayMs: [12, 18], clientDelayMs: [3, 6] },
  script: [{ atMs: 10, do: 'timeout', node: 'n1', timer: 'election' }],
  workload: [
    { atMs: 200, every: 50, client: 'c1', op: 'write', key: 'x' },
    { atMs: 210, every: 50, client: 'c2', op: 'write', key: 'y' },
  ],
})

async function begin(page: Page): Promise<void> {
  await page.keyboard.press('Space')
  await expect(pauseButton(page)).toBeVisible()
  // What is compiled and laid out for the first time is no part of a frame.
  await page.waitForTimeout(1200)
}

async function playFrom(page: Page, scenario: Scenario, atMs: number): Promise<void> {
  await open(page, linkOf(scenario, atMs))
  await begin(page)
}

/** Counts, over so many seconds: frames, nodes added to or removed from the document, and packets on the stage. */
const watch = (page: Page, seconds: number) =>
  page.evaluate(async (duration) => {
    let frames = 0
    let changes = 0
    let packets = 0
    const observer = new MutationObserver((records) => {
      for (const { addedNodes, removedNodes } of records) changes += addedNodes.length + removedNodes.length
    })
    observer.observe(document, { childList: true, subtree: true })
    const begun = performance.now()
    await new Promise<void>((resolve) => {
      const onFrame = (now: number) => {
        frames++
        if (now - begun < duration * 1000) requestAnimationFrame(onFrame)
        else resolve()
      }
      requestAnimationFrame(onFrame)
    })
    const lasted = (performance.now() - begun) / 1000
    observer.disconnect()
    packets = document.querySelectorAll('.stage .packet[visibility="inherit"]').length
    return { perSecond: frames / lasted, churn: changes / frames, packets }
  }, seconds)

const report = (what: string, value: number, unit: string, budget: string): void => {
  console.log(`  ${what.padEnd(52)} ${value.toFixed(2).padStart(7)} ${unit.padEnd(10)} budget ${budget}`)
}

async function expectLittleWork(page: Page, what: string, budget: number): Promise<void> {
  const work = await workPerFrame(page, 3)
  expect(work.length).toBeGreaterThan(45)
  const p95 = percentile(work, 0.95)
  report(`work per frame, ${what}: median`, percentile(work, 0.5), 'ms', '–')
  report(`work per frame, ${what}: p95`, p95, 'ms', '–')
  report(`the same by the reference’s ${referenceMs.toFixed(1)} ms`, p95 / referenceMs, '', `≤ ${budget}`)
  expect(p95 / referenceMs).toBeLessThan(2 * budget)
}

test('5 nodes and busy: little work in a frame, and nothing comes to the document or goes', async ({ page }) => {
  await playFrom(page, busy, 400)
  await expectLittleWork(page, 'at its own pace', MAIN_THREAD)
  const { churn } = await watch(page, 1)
  report('DOM nodes added or removed per frame', churn, 'nodes', `< ${CHURN}`)
  expect(churn).toBeLessThan(CHURN)
})

test('5 nodes and busy, ten times as fast @soak', async ({ page }) => {
  await playFrom(page, fast, 400)
  await expectLittleWork(page, 'ten times as fast', ALL_VIEWS)
})

const views: readonly (readonly [string, Scenario, (page: Page) => Promise<unknown>])[] = [
  ['the charts, ten times as fast', fast, (page) => page.keyboard.press('g')],
  ['the space-time diagram', busy, (page) => page.keyboard.press('t')],
  ['the space-time diagram, ten times as fast', fast, (page) => page.keyboard.press('t')],
  ['the statechart', busy, (page) => openTab(page, 'Inside a node')],
  [
    'all views',
    busy,
    async (page) => {
      await disc(page, 'S1').click()
      await page.keyboard.press('t')
      await unfold(page, 'Inside a node', 'Every node, in words')
      await node(page, 'S1').focus()
    },
  ],
  [
    'two runs side by side and the space-time diagram',
    busy,
    async (page) => {
      // Another run: S5 dies where the first one has been already.
      await nextEvent(page, 3)
      await lastEvent(page)
      await kill(page, 'S5')
      await page.keyboard.press('x')
      await page.keyboard.press('t')
      await expect(side(page, 'Run B')).toBeVisible()
    },
  ],
]
for (const [what, scenario, show] of views) {
  test(`little work in a frame with ${what} @soak`, async ({ page }) => {
    await open(page, linkOf(scenario, 400))
    await show(page)
    await begin(page)
    await expectLittleWork(page, what, ALL_VIEWS)
  })
}

for (const [scenario, atMs] of [
  [shards, 100],
  [outages, 55_000],
] as const) {
  test(`little work in a frame while the picture of ${scenario.id} is redrawn @soak`, async ({ page }) => {
    const { stops: _, ...silent } = scenario
    await playFrom(page, { ...silent, pace: (scenario.pace ?? 1000) / 4 }, atMs)
    await expectLittleWork(page, scenario.id, MAIN_THREAD)
  })
}

test('frame rate with 7 nodes and 60 messages in flight @soak', async ({ page }) => {
  await playFrom(page, crowded, 700)
  const { perSecond, packets } = await watch(page, 5)
  expect(packets).toBeGreaterThanOrEqual(60)
  report(`frame rate, 7 nodes and ${packets} messages`, perSecond, 'frames/s', `${FRAMES_A_SECOND}`)
  const cdp = await page.context().newCDPSession(page)
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  const throttled = await watch(page, 4)
  report('frame rate, the same at 4× CPU throttle', throttled.perSecond, 'frames/s', `≥ ${FRAMES_A_SECOND / 2}`)
  expect(perSecond).toBeGreaterThan(FRAMES_A_SECOND / 2)
  expect(throttled.perSecond).toBeGreaterThan(FRAMES_A_SECOND / 4)
})

test('frame rate with 50 nodes gossiping @soak', async ({ page }) => {
  await playFrom(page, gossiping, 400)
  const { perSecond, packets } = await watch(page, 4)
  expect(packets).toBeGreaterThanOrEqual(40)
  report(`frame rate, 50 nodes gossiping, ${packets} messages`, perSecond, 'frames/s', `≥ ${FRAMES_A_SECOND / 2}`)
  expect(perSecond).toBeGreaterThan(FRAMES_A_SECOND / 4)
})
