/// <reference lib="dom" />
/**
 * Measures the time until a first gesture takes effect on a phone with a slow connection, here and in the baseline. Both
 * get the same server, gesture and test of the effect. `BENCH_REPETITIONS` sets the number of visits per case.
 */
import { join } from 'node:path'
import { chromium } from '@playwright/test'
import { buildSite } from '../build.mjs'
import { findBrowser } from '../find-browser.mjs'
import { root } from '../process.mjs'
import { createSiteServer, listen } from '../server.mjs'
import { prepareBaseline } from './baseline.mjs'

const repetitions = Number(process.env['BENCH_REPETITIONS'] ?? 5)
if (!Number.isInteger(repetitions) || repetitions < 1) throw new Error('Set BENCH_REPETITIONS to a positive integer.')

const network = { offline: false, latency: 170, downloadThroughput: 9e6 / 8, uploadThroughput: 1.5e6 / 8 }
const phone = { viewport: { width: 412, height: 823 }, hasTouch: true, isMobile: true }
const TIMEOUT_MS = 120_000

/** @typedef {{ path: string, gesture: 'stroke' | 'play' }} Visit */
/** @typedef {{ effectMs: number, readyMs: number, requests: number, kB: number, requestedKB: number }} Measurement */

/** Raft is the largest protocol. @type {Visit} */
const baselineScenario = { path: '?scenario=F2', gesture: 'play' }
/** @type {Visit} */
const firstScreen = { path: '', gesture: 'stroke' }
/** A link to F2. @type {Visit} */
const shareLink = { path: '#ABpjBM-soWmqN', gesture: 'play' }

/** @type {{ label: string, current: Visit, baseline: Visit }[]} */
const cases = [
  { label: 'First screen', current: firstScreen, baseline: firstScreen },
  {
    label: 'Scenario page',
    current: { path: 'scenarios/raft-log-replication/', gesture: 'play' },
    baseline: baselineScenario,
  },
  { label: 'Share link', current: shareLink, baseline: shareLink },
  // A sandbox plays automatically, so the gesture is a stroke.
  { label: 'Algorithm page', current: { path: 'algorithms/raft/', gesture: 'stroke' }, baseline: baselineScenario },
]

/**
 * Runs in the page. Asks for the gesture as soon as its target is on screen. A stroke has taken effect when the stage
 * shows a partition, and Play when the playing stage differs from its previous frame.
 * @param {Visit['gesture']} gesture
 */
async function observeVisit(gesture) {
  /** Returns the element that matches and that nothing covers. @param {string} selector */
  const findOnScreen = (selector) =>
    [...document.querySelectorAll(selector)].find((element) => {
      const { x, y, width, height } = element.getBoundingClientRect()
      return width > 0 && element.contains(document.elementFromPoint(x + width / 2, y + height / 2))
    })
  /** Returns the time after the first frame in which `isTrue` holds. @param {() => unknown} isTrue */
  async function waitForFrame(isTrue) {
    do await new Promise(requestAnimationFrame)
    while (!isTrue())
    await new Promise((resolve) => setTimeout(resolve))
    return performance.now()
  }
  /** @type {string | undefined} */
  let previousFrame
  const hasAdvanced = () => {
    const [before, now] = [previousFrame, findOnScreen('svg.stage:not([data-resting])')?.innerHTML]
    previousFrame = now
    return before && now && before !== now
  }

  const target = gesture === 'play' ? '.big-play' : 'svg.stage'
  await waitForFrame(() => findOnScreen(target))
  Reflect.get(window, 'makeGesture')(findOnScreen(target)?.getBoundingClientRect().toJSON())
  const [effectMs, readyMs] = await Promise.all([
    waitForFrame(gesture === 'play' ? hasAdvanced : () => findOnScreen('svg.stage')?.querySelector('.crack')),
    waitForFrame(() => document.documentElement.hasAttribute('data-ready')),
  ])
  const requested = /** @type {PerformanceResourceTiming[]} */ (
    ['navigation', 'resource'].flatMap((type) => performance.getEntriesByType(type))
  ).filter(({ startTime }) => startTime < effectMs)
  // The effect did not wait for a download that was still in progress.
  const downloads = requested.filter(({ responseEnd }) => responseEnd < effectMs)
  const [kB, requestedKB] = [downloads, requested].map((all) =>
    all.reduce((sum, { transferSize }) => sum + transferSize / 1000, 0),
  )
  Reflect.get(window, 'reportVisit')({ effectMs, readyMs, requests: downloads.length, kB, requestedKB })
}

/** Returns the points that the finger touches. @param {Visit['gesture']} gesture @param {DOMRect} box */
const getTouchPoints = (gesture, { x, y, width, height }) =>
  gesture === 'play'
    ? [{ x: x + width / 2, y: y + height / 2 }]
    : [0.03, 0.2, 0.4, 0.6, 0.8, 0.97].map((fraction) => ({ x: x + width * 0.6, y: y + height * fraction }))

/**
 * Opens a page with an empty cache, and makes the gesture.
 * @param {import('@playwright/test').Browser} browser @param {string} site @param {Visit} visit @param {number} slowdown
 * @returns {Promise<Measurement>}
 */
async function measureVisit(browser, site, { path, gesture }, slowdown) {
  const context = await browser.newContext({ ...phone, serviceWorkers: 'block' })
  try {
    const page = await context.newPage()
    const session = await context.newCDPSession(page)
    await session.send('Network.enable')
    await session.send('Network.emulateNetworkConditions', network)
    await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
    // The finger does not wait for the page.
    await page.exposeFunction('makeGesture', (/** @type {DOMRect} */ box) =>
      Promise.all([
        ...getTouchPoints(gesture, box).map((point, index) =>
          session.send('Input.dispatchTouchEvent', {
            type: index === 0 ? 'touchStart' : 'touchMove',
            touchPoints: [point],
          }),
        ),
        session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] }),
      ]),
    )
    await page.addInitScript(observeVisit, gesture)
    return await new Promise((resolve, reject) => {
      setTimeout(() => reject(new Error(`The gesture had no effect on ${site}${path}`)), TIMEOUT_MS).unref()
      page
        .exposeFunction('reportVisit', resolve)
        .then(() => page.goto(site + path, { waitUntil: 'commit' }))
        .catch(reject)
    })
  } finally {
    await context.close()
  }
}

/** @param {readonly Measurement[]} measurements @param {keyof Measurement} key */
function median(measurements, key) {
  const sorted = measurements.map((measurement) => measurement[key]).toSorted((a, b) => a - b)
  return ((sorted[(sorted.length - 1) >> 1] ?? NaN) + (sorted[sorted.length >> 1] ?? NaN)) / 2
}

/** @param {string} label @param {number} value @param {string} unit @param {number} [atMost] */
const print = (label, value, unit, atMost) => console.log(JSON.stringify({ label, value, unit, atMost }))

const folders = [root, prepareBaseline()]
await (
  await buildSite({})
).done
const servers = folders.map((folder) => createSiteServer({ folder: join(folder, 'dist') }))
const ports = await Promise.all(servers.map((server) => listen(server, { port: 0, host: '127.0.0.1' })))
const [currentSite = '', baselineSite = ''] = ports.map((port) => `http://127.0.0.1:${port}/`)
const executablePath = await findBrowser()
if (!executablePath) throw new Error('No Chromium or Chrome found: `npm test` installs one.')
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] })
try {
  for (const slowdown of [1, 4]) {
    /** @type {Map<string, Measurement[]>} */
    const results = new Map()
    for (let round = 0; round < repetitions; round++)
      for (const { current, baseline } of cases)
        for (const [site, visit] of /** @type {const} */ ([
          [baselineSite, baseline],
          [currentSite, current],
        ])) {
          const earlier = results.get(site + visit.path) ?? []
          // Two cases share a baseline.
          if (earlier.length === round)
            results.set(site + visit.path, [...earlier, await measureVisit(browser, site, visit, slowdown)])
        }
    for (const { label, current, baseline } of cases) {
      const now = results.get(currentSite + current.path) ?? []
      const before = results.get(baselineSite + baseline.path) ?? []
      print(
        `${label}, CPU ×${slowdown}: time ÷ baseline`,
        median(now, 'effectMs') / median(before, 'effectMs'),
        '×',
        0.5,
      )
      print('  gesture takes effect', median(now, 'effectMs'), 'ms')
      print('  gesture takes effect, baseline', median(before, 'effectMs'), 'ms')
      print('  whole page is ready', median(now, 'readyMs'), 'ms')
      print('  whole page is ready, baseline', median(before, 'readyMs'), 'ms')
      print(
        `  downloads before the effect (baseline: ${median(before, 'requests')})`,
        median(now, 'requests'),
        'requests',
        12,
      )
      print(`  their size (baseline: ${Math.round(median(before, 'kB'))} kB)`, median(now, 'kB'), 'kB', 250)
      print('  including the downloads in progress', median(now, 'requestedKB'), 'kB')
    }
  }
} finally {
  await browser.close()
  for (const server of servers) server.close()
}
