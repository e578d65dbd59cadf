import { test as base, type BrowserContextOptions, type Page } from '@playwright/test'

/**
 * Playwright's `test`, except that a test may get the tab of an earlier test, with empty storage and history. The app
 * loads 40% faster there, because the HTTP cache and the compiled scripts remain. Playwright's own `reuseContext` clears
 * both. A test that needs an empty cache imports `test` from Playwright or calls `newIsolatedPage`.
 */

interface Tab {
  readonly page: Page
  /** The origins that the current test has loaded. */
  readonly origins: Set<string>
  /** False once a test has changed something that `resetTab` does not restore. */
  isReusable: boolean
}

/** The methods of a page or a context whose effect outlasts a navigation. Playwright itself calls `addListener`. */
const lastingMethod = /^(?:add(?!Listener)|route|expose|emulate|grant|new|on$|once$|set(?!ViewportSize))/

/** Calls `onCall` before each call of a method whose name matches. */
function observeCalls(target: object, names: RegExp, onCall: () => void): void {
  for (let owner = Object.getPrototypeOf(target); owner !== Object.prototype; owner = Object.getPrototypeOf(owner))
    for (const name of Object.getOwnPropertyNames(owner)) {
      if (!names.test(name) || Object.hasOwn(target, name)) continue
      const method = Reflect.get(target, name) as (...args: unknown[]) => unknown
      Reflect.set(target, name, (...args: unknown[]) => {
        onCall()
        return method.apply(target, args)
      })
    }
}

function observeTab(page: Page): Tab {
  const tab = { page, origins: new Set<string>(), isReusable: true }
  const markChanged = () => void (tab.isReusable = false)
  page.on('framenavigated', (frame) => {
    const { hostname, origin, protocol } = new URL(frame.url() || 'about:blank')
    if (hostname === '127.0.0.1') tab.origins.add(origin)
    else if (protocol !== 'about:') markChanged()
  })
  page.on('close', markChanged)
  page.context().on('page', markChanged)
  for (const target of [page, page.context()]) observeCalls(target, lastingMethod, markChanged)
  observeCalls(page.clock, /^[a-z]/, markChanged)
  return tab
}

/** Clears the tab's storage and history. Rejects if the test has stopped a server that it used. */
async function resetTab(tab: Tab): Promise<void> {
  const { page, origins } = tab
  const session = await page.context().newCDPSession(page)
  for (const origin of origins) {
    // The app saves its state when it unloads, so another document of its origin clears the storage.
    await page.goto(`${origin}/icon.svg`)
    await page.evaluate(() => sessionStorage.clear())
    await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' })
  }
  await page.goto('about:blank')
  await page.mouse.move(-1, -1)
  await session.send('Page.resetNavigationHistory')
  await session.detach()
  origins.clear()
  tab.isReusable = true
}

/** `_combinedContextOptions` is Playwright's fixture with all the options of `test.use`. */
const baseWithOptions = base as ReturnType<typeof base.extend<{ _combinedContextOptions: BrowserContextOptions }>>

/** This worker's tabs, by their options. A worker fixture would make Playwright restart workers between spec files. */
const idleTabs = new Map<string, Tab>()

export const test = baseWithOptions.extend({
  context: ({ page }, provide) => provide(page.context()),
  page: async ({ browser, _combinedContextOptions: { viewport, ...options } }, provide) => {
    const key = JSON.stringify(options)
    const tab = idleTabs.get(key) ?? observeTab(await (await browser.newContext()).newPage())
    idleTabs.delete(key)
    if (viewport) await tab.page.setViewportSize(viewport)
    await provide(tab.page)
    const close = () => tab.page.context().close()
    if (!tab.isReusable || options.serviceWorkers !== 'block' || test.info().status !== 'passed') await close()
    else await resetTab(tab).then(() => idleTabs.set(key, tab), close)
  },
})
