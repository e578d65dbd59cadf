import { expect, test, type Page } from '@playwright/test'
import type { Scenario } from '../src/core/engine/scenario-schema.ts'
import { scenario as outages } from '../src/content/scenarios/a6-availability-mttf-and-mttr.ts'
import { scenario as shards } from '../src/content/scenarios/k3-consistent-hashing.ts'
import { busyScenario, buildScenarioLink, createRaftScenario } from './benchmark-scenarios.ts'
import { comparePane } from './pages/compare.ts'
import { laptop, openApp } from './pages/app-shell.ts'
import { openTab, expandSection } from './pages/inspector.ts'
import { nodeCircle, killNode, node } from './pages/stage.ts'
import { previousEvent, nextEvent, pauseButton } from './pages/playback.ts'
import { measureReferenceFrameMs } from './reference-animation.ts'
import { percentile, measureFrameWorkMs } from './frame-profiler.ts'

/**
 * Frame budgets for the built app with software rendering, as multiples of the reference animation's frame time, so
 * that machine speed cancels out. If the reference takes 6.5 ms, the app may take 4 ms, or 8 ms with all views. To
 * allow for noisy machines, a test fails only at twice the work or half the frame rate.
 */
const STAGE_BUDGET = 0.6
const ALL_VIEWS_BUDGET = 1.2
/** The p95 with the state table and the pseudocode, as a multiple of the p95 of the same run without them. */
const PANELS_BUDGET = 1.2
const MAX_DOM_CHURN = 1
const TARGET_FPS = 60

// Retry, because a shared machine can be slow for a while.
test.describe.configure({ retries: 3, timeout: 60_000 })
test.use(laptop)

let referenceMs = Number.NaN
test.beforeEach(async ({ page }) => {
  referenceMs = await measureReferenceFrameMs(page)
})

const fastScenario: Scenario = { ...busyScenario, pace: 160 }

/** A cluster whose leader sends six heartbeats every 19 ms, each in flight for about 100 ms. */
const crowdedScenario = createRaftScenario({
  nodes: 7,
  knobs: { heartbeatMs: 19, electionTimeoutMs: [900, 1200] },
  network: { delayMs: [90, 110] },
  script: [{ atMs: 10, do: 'timeout', node: 'n1', timer: 'election' }],
})

/** A 50-node cluster with heartbeats every 20 ms and two writing clients. */
const gossipScenario = createRaftScenario({
  nodes: 50,
  clients: 2,
  // Keep the run short, because it is simulated once before it opens.
  endMs: 2500,
  knobs: { heartbeatMs: 20, electionTimeoutMs: [600, 900] },
  network: { delayMs: [12, 18], clientDelayMs: [3, 6] },
  script: [{ atMs: 10, do: 'timeout', node: 'n1', timer: 'election' }],
  workload: [
    { atMs: 200, every: 50, client: 'c1', op: 'write', key: 'x' },
    { atMs: 210, every: 50, client: 'c2', op: 'write', key: 'y' },
  ],
})

async function playAndWarmUp(page: Page): Promise<void> {
  await page.keyboard.press('Space')
  await expect(pauseButton(page)).toBeVisible()
  // Exclude JIT compilation and the first layout from the measurement.
  await page.waitForTimeout(1200)
}

async function playFrom(page: Page, scenario: Scenario, atMs: number): Promise<void> {
  await openApp(page, buildScenarioLink(scenario, atMs))
  await playAndWarmUp(page)
}

/** Returns the frame rate, the DOM nodes added or removed per frame, and the final number of visible packets. */
const sampleFrames = (page: Page, seconds: number) =>
  page.evaluate(async (duration) => {
    let frames = 0
    let changes = 0
    let packets = 0
    const observer = new MutationObserver((records) => {
      for (const { addedNodes, removedNodes } of records) changes += addedNodes.length + removedNodes.length
    })
    observer.observe(document, { childList: true, subtree: true })
    const startedAt = performance.now()
    await new Promise<void>((resolve) => {
      const onFrame = (now: number) => {
        frames++
        if (now - startedAt < duration * 1000) requestAnimationFrame(onFrame)
        else resolve()
      }
      requestAnimationFrame(onFrame)
    })
    const elapsedSeconds = (performance.now() - startedAt) / 1000
    observer.disconnect()
    const dots = document.querySelector('.stage .dot-targets')?.getAttribute('d')?.match(/M/g) ?? []
    packets = document.querySelectorAll('.stage .packet[visibility="inherit"]').length + dots.length
    return { fps: frames / elapsedSeconds, churn: changes / frames, packets }
  }, seconds)

const report = (label: string, value: number, unit: string, budget: string): void => {
  console.log(`  ${label.padEnd(52)} ${value.toFixed(2).padStart(7)} ${unit.padEnd(10)} budget ${budget}`)
}

async function expectWithinBudget(page: Page, label: string, budget: number): Promise<void> {
  const work = await measureFrameWorkMs(page, 3)
  expect(work.length).toBeGreaterThan(45)
  const p95 = percentile(work, 0.95)
  report(`work per frame, ${label}: median`, percentile(work, 0.5), 'ms', '–')
  report(`work per frame, ${label}: p95`, p95, 'ms', '–')
  report(`the same by the reference’s ${referenceMs.toFixed(1)} ms`, p95 / referenceMs, '', `≤ ${budget}`)
  expect(p95 / referenceMs).toBeLessThan(2 * budget)
}

test('a busy 5-node cluster stays within the frame and DOM churn budgets', async ({ page }) => {
  await playFrom(page, busyScenario, 400)
  await expectWithinBudget(page, 'at its own pace', STAGE_BUDGET)
  const { churn } = await sampleFrames(page, 1)
  report('DOM nodes added or removed per frame', churn, 'nodes', `< ${MAX_DOM_CHURN}`)
  expect(churn).toBeLessThan(MAX_DOM_CHURN)
})

test('a busy 5-node cluster stays within the frame budget at 10× speed @soak', async ({ page }) => {
  await playFrom(page, fastScenario, 400)
  await expectWithinBudget(page, 'ten times as fast', ALL_VIEWS_BUDGET)
})

const views: readonly (readonly [string, Scenario, (page: Page) => Promise<unknown>])[] = [
  ['the charts, ten times as fast', fastScenario, (page) => page.keyboard.press('g')],
  ['the space-time diagram', busyScenario, (page) => page.keyboard.press('t')],
  ['the space-time diagram, ten times as fast', fastScenario, (page) => page.keyboard.press('t')],
  ['the statechart', busyScenario, (page) => openTab(page, 'Node')],
  [
    'all views',
    busyScenario,
    async (page) => {
      await nodeCircle(page, 'S1').click()
      await page.keyboard.press('t')
      await expandSection(page, 'Node', 'Summary of all nodes')
      await node(page, 'S1').focus()
    },
  ],
  [
    'two runs side by side and the space-time diagram',
    busyScenario,
    async (page) => {
      // Fork a second run by crashing S5 in the past.
      await nextEvent(page, 3)
      await previousEvent(page)
      await killNode(page, 'S5')
      await page.keyboard.press('x')
      await page.keyboard.press('t')
      await expect(comparePane(page, 'Run B')).toBeVisible()
    },
  ],
]
for (const [label, scenario, show] of views) {
  test(`stays within the frame budget with ${label} @soak`, async ({ page }) => {
    await openApp(page, buildScenarioLink(scenario, 400))
    await show(page)
    await playAndWarmUp(page)
    await expectWithinBudget(page, label, ALL_VIEWS_BUDGET)
  })
}

for (const nodes of [5, 25]) {
  test(`the state table and the pseudocode add little work with ${nodes} nodes @soak`, async ({ page }) => {
    await playFrom(page, { ...busyScenario, nodes, endMs: 2500 }, 400)
    const toggle = page.getByRole('button', { name: 'State', exact: true })
    const work = { shown: [] as number[], hidden: [] as number[] }
    // Alternate, so that a change in the machine's load affects both sides.
    for (const panels of ['shown', 'hidden', 'shown', 'hidden'] as const) {
      await openTab(page, panels === 'shown' ? 'Algorithm' : 'Checks')
      if ((await toggle.getAttribute('aria-expanded')) !== String(panels === 'shown')) await toggle.click()
      await page.waitForTimeout(1200)
      work[panels].push(...(await measureFrameWorkMs(page, 3)))
    }
    const getRatio = (fraction: number) => percentile(work.shown, fraction) / percentile(work.hidden, fraction)
    report(`table and pseudocode, ${nodes} nodes: median`, getRatio(0.5), '×', '–')
    report(`table and pseudocode, ${nodes} nodes: p95`, getRatio(0.95), '×', `≤ ${PANELS_BUDGET}`)
    expect(getRatio(0.95)).toBeLessThan(2 * PANELS_BUDGET)
  })
}

for (const [scenario, atMs] of [
  [shards, 100],
  [outages, 55_000],
] as const) {
  test(`stays within the frame budget while the ${scenario.id} overlay is redrawn @soak`, async ({ page }) => {
    const { stops: _, ...withoutStops } = scenario
    await playFrom(page, { ...withoutStops, pace: (scenario.pace ?? 1000) / 4 }, atMs)
    await expectWithinBudget(page, scenario.id, STAGE_BUDGET)
  })
}

test('frame rate with 7 nodes and 60 messages in flight @soak', async ({ page }) => {
  await playFrom(page, crowdedScenario, 700)
  const { fps, packets } = await sampleFrames(page, 5)
  expect(packets).toBeGreaterThanOrEqual(60)
  report(`frame rate, 7 nodes and ${packets} messages`, fps, 'frames/s', `${TARGET_FPS}`)
  const cdp = await page.context().newCDPSession(page)
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  const throttled = await sampleFrames(page, 4)
  report('frame rate, the same at 4× CPU throttle', throttled.fps, 'frames/s', `≥ ${TARGET_FPS / 2}`)
  expect(fps).toBeGreaterThan(TARGET_FPS / 2)
  expect(throttled.fps).toBeGreaterThan(TARGET_FPS / 4)
})

test('frame rate with 50 nodes gossiping @soak', async ({ page }) => {
  await playFrom(page, gossipScenario, 400)
  const { fps, packets } = await sampleFrames(page, 4)
  expect(packets).toBeGreaterThanOrEqual(40)
  report(`frame rate, 50 nodes gossiping, ${packets} messages`, fps, 'frames/s', `≥ ${TARGET_FPS / 2}`)
  expect(fps).toBeGreaterThan(TARGET_FPS / 4)
})
