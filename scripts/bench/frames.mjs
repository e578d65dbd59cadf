/**
 * Compares the cost of a frame at 128 nodes with the cost at 5 nodes. The cost is the CPU time of the page's main thread
 * per frame. Needs a built site in `dist`.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { runnerImport } from 'vite'
import { findBrowser } from '../find-browser.mjs'
import { root } from '../process.mjs'
import { createSiteServer, listen } from '../server.mjs'
import { BASELINE_COMMIT, prepareBaseline } from './baseline.mjs'

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {'playing' | 'zooming' | 'panning'} Activity */

const MAX_RATIO = 2
/** The frames of one gesture. A measurement has three times as many. */
const FRAMES = 60
/** A wheel gesture ends 150 ms after its last event. */
const GESTURE_END_MS = 250
const LOAD_TIMEOUT_MS = 120_000

/** @type {{ module: typeof import('../../e2e/benchmark-scenarios.ts') }} */
const { module: scenarios } = await runnerImport(join(root, 'e2e/benchmark-scenarios.ts'), { root, logLevel: 'warn' })

/** Makes each frame advance the page's clock by 1/60 s, so that a frame has the same work on a busy machine. */
function fixFrameRate() {
  const [request, now] = [requestAnimationFrame.bind(window), performance.now.bind(performance)]
  let [pageTime, frameTime, startedAt] = [now(), 0, now()]
  window.requestAnimationFrame = (callback) =>
    request((time) => {
      if (time !== frameTime) [pageTime, frameTime, startedAt] = [pageTime + 1000 / 60, time, now()]
      callback(pageTime)
    })
  performance.now = () => pageTime + Math.min(1000 / 60, now() - startedAt)
}

/**
 * Runs in the page for some frames, with one input event per frame. A zoom gesture goes in or out, in turn.
 * @param {{ activity: Activity, frames: number, turn: number }} options
 */
async function runFrames({ activity, frames, turn }) {
  const stage = /** @type {Element} */ (document.querySelector('.stage'))
  const { x, y, width, height } = stage.getBoundingClientRect()
  const at = { bubbles: true, cancelable: true, view: window, clientX: x + width / 4, clientY: y + height / 4 }
  if (activity === 'panning') stage.dispatchEvent(new MouseEvent('mousedown', { ...at, button: 1 }))
  for (let i = 0; i < frames; i++) {
    await new Promise(requestAnimationFrame)
    if (activity === 'zooming') {
      // On a busy machine, the timer that ends a wheel gesture could fire between two frames.
      const setTimeout = window.setTimeout.bind(window)
      if (i < frames - 1) Object.assign(window, { setTimeout: () => setTimeout(() => {}) })
      stage.dispatchEvent(new WheelEvent('wheel', { ...at, ctrlKey: true, deltaY: turn % 2 === 0 ? 1.5 : -1.5 }))
      Object.assign(window, { setTimeout })
    }
    if (activity === 'panning')
      stage.dispatchEvent(new MouseEvent('mousemove', { ...at, clientX: at.clientX + 80 * Math.sin(i / 9) }))
  }
  if (activity === 'panning') stage.dispatchEvent(new MouseEvent('mouseup', { ...at, button: 1 }))
}

/** Returns the CPU time per frame in ms, including the end of each gesture. @param {Page} page @param {Activity} activity */
async function measureFrameMs(page, activity) {
  const cdp = await page.context().newCDPSession(page)
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
  const readCpuMs = async () =>
    1000 * Number((await cdp.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime')?.value)
  const readView = () => page.locator('.stage').evaluate((stage) => stage.innerHTML)
  /** @param {number} turn */
  const run = async (turn) => {
    await page.evaluate(runFrames, { activity, frames: FRAMES, turn })
    if (activity === 'zooming') await page.waitForTimeout(GESTURE_END_MS)
  }
  if (activity === 'playing') await page.keyboard.press('Space')
  // Warm up. Zooming goes in and out in turn, and ends zoomed in, where panning is possible.
  for (const turn of [1, 2]) await run(turn)
  const [viewBefore, startMs] = [await readView(), await readCpuMs()]
  for (const turn of [1, 2, 3]) await run(turn)
  const frameMs = ((await readCpuMs()) - startMs) / (3 * FRAMES)
  if ((await readView()) === viewBefore) throw new Error(`The stage did not change while ${activity}.`)
  if (activity === 'playing') await page.keyboard.press('Space')
  await cdp.detach()
  return frameMs
}

/**
 * Opens busy Raft with two clients, and measures the activities in order.
 * @param {string} url @param {number} servers @param {readonly Activity[]} activities
 */
async function measureCluster(url, servers, activities) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' })
  page.setDefaultTimeout(LOAD_TIMEOUT_MS)
  await page.addInitScript(() => localStorage.setItem('faultline.visited', 'yes'))
  // The baseline cannot open a much longer run of 128 nodes.
  await page.goto(url + scenarios.buildScenarioLink({ ...scenarios.busyScenario, nodes: servers, endMs: 800 }, 400))
  await page.locator('html[data-ready]').waitFor()
  await page
    .locator('.stage .node')
    .nth(servers + 1)
    .waitFor()
  await page.evaluate(fixFrameRate)
  const costs = []
  for (const activity of activities) costs.push(await measureFrameMs(page, activity))
  await page.close()
  return costs
}

/** @param {string} name @param {string} checkout @param {readonly Activity[]} activities @param {number} [atMost] */
async function compareClusters(name, checkout, activities, atMost) {
  const server = createSiteServer({ folder: join(checkout, 'dist') })
  const url = `http://127.0.0.1:${await listen(server, { port: 0, host: '127.0.0.1' })}/`
  const [small, large] = [await measureCluster(url, 5, activities), await measureCluster(url, 126, activities)]
  server.close()
  for (const [i, activity] of activities.entries()) {
    const [smallMs = NaN, largeMs = NaN] = [small[i], large[i]]
    const label = `${name}, ${activity}: ${largeMs.toFixed(1)} ms ÷ ${smallMs.toFixed(1)} ms`
    console.log(JSON.stringify({ label, value: largeMs / smallMs, unit: '×', atMost }))
    if (activity === 'zooming')
      console.log(
        JSON.stringify({
          label: '  ÷ a playing frame at 5 nodes',
          value: largeMs / (small[0] ?? NaN),
          unit: '×',
          atMost,
        }),
      )
  }
}

if (!existsSync(join(root, 'dist/index.html'))) throw new Error('There is no site in dist. Run `npm run build` first.')
const executablePath = await findBrowser()
if (!executablePath) throw new Error('No Chromium or Chrome found. Install one, or set CHROME_PATH.')
const baseline = prepareBaseline()
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] })
try {
  await compareClusters('This tree', root, ['playing', 'zooming', 'panning'], MAX_RATIO)
  await compareClusters(BASELINE_COMMIT, baseline, ['playing'])
} finally {
  await browser.close()
}
