import { test as base, type Page } from '@playwright/test'
import { loadingApp, waitWhileLoading } from './app-shell.ts'

interface Options {
  /**
   * Makes input wait while the app loads, so that a test can act right after any navigation. Turn it off to test what
   * happens during loading, or after a failed start.
   */
  readonly waitsForApp: boolean
}

/** The `test` of all browser tests. It covers every page that a test opens, in any context. */
export const test = base.extend<Options & { guardedInput: void }>({
  waitsForApp: [({ javaScriptEnabled }, use) => use(javaScriptEnabled), { option: true }],
  guardedInput: [
    async ({ browser, waitsForApp }, use) => {
      const newContext = browser.newContext.bind(browser)
      if (waitsForApp) browser.newContext = async (options) => (await newContext(options)).on('page', guardInput)
      await use()
      browser.newContext = newContext
    },
    { auto: true },
  ],
})

function guardInput(page: Page): void {
  // Playwright holds back a locator's actions and assertions until the element of a handler is gone.
  // The call fails only if the page has closed.
  page.addLocatorHandler(loadingApp(page), async () => {}).catch(() => undefined)

  const waitForApp = () => waitWhileLoading(page)
  delayMethods(page.keyboard, ['down', 'press', 'type', 'insertText'], waitForApp)
  delayMethods(page.mouse, ['down', 'click', 'dblclick', 'wheel'], waitForApp)
  delayMethods(page.touchscreen, ['tap'], waitForApp)
}

function delayMethods<Name extends string>(
  device: Record<NoInfer<Name>, (...args: never[]) => Promise<void>>,
  names: readonly Name[],
  wait: () => Promise<void>,
): void {
  for (const name of names) {
    const send = device[name].bind(device)
    device[name] = (...args) => wait().then(() => send(...args))
  }
}
