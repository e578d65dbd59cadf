/** Compares the CPU time of the page's main thread per frame with the time for five servers and the default views. */
import { openSimulator, scenarios, withSite } from './site.mjs'

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {'playing' | 'zooming' | 'panning'} Activity */

const MAX_RATIO = 2
/** The frames of one gesture. A measurement has three times as many. */
const FRAMES = 60
/** A wheel gesture ends 150 ms after its last event. */
const GESTURE_END_MS = 250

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

/** @typedef {{ changes?: { nodes?: number, pace?: number, endMs?: number }, show?: (page: Page) => Promise<void> }} Setup */

/** @type {Record<string, Setup>} */
const views = {
  'ten times as fast': { changes: { pace: 160, endMs: 5000 } },
  'with the charts': { show: (page) => page.keyboard.press('g') },
  'with the space-time diagram': { show: (page) => page.keyboard.press('t') },
  'with the statechart': { show: (page) => page.getByRole('tab', { name: 'Node' }).click() },
  'with the pseudocode': { show: (page) => page.getByRole('tab', { name: 'Algorithm' }).click() },
}

export const bench = withSite(async function* (site) {
  /** Opens busy Raft with two clients, and measures the activities in order. @param {Setup} setup @param {Activity[]} activities */
  async function measure({ changes, show }, activities) {
    const page = await openSimulator(
      site,
      scenarios.buildScenarioLink({ ...scenarios.busyScenario, endMs: 800, ...changes }, 400),
    )
    await show?.(page)
    // Space must reach the page, and not the control that was clicked.
    await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement).blur())
    await page.evaluate(fixFrameRate)
    const costs = []
    for (const activity of activities) costs.push(await measureFrameMs(page, activity))
    await page.close()
    return costs
  }
  /** @param {string} name */
  const compare = (name, ms = NaN, baseMs = NaN) => ({
    label: `${name}: ${ms.toFixed(1)} ms ÷ ${baseMs.toFixed(1)} ms`,
    value: ms / baseMs,
    unit: '×',
    atMost: MAX_RATIO,
  })

  /** @type {Activity[]} */
  const all = ['playing', 'zooming', 'panning']
  const [small, large] = [await measure({}, all), await measure({ changes: { nodes: 126 } }, all)]
  for (const [i, activity] of all.entries()) yield compare(`128 nodes, ${activity}`, large[i], small[i])
  for (const [name, setup] of Object.entries(views))
    yield compare(name, (await measure(setup, ['playing']))[0], small[0])
})
