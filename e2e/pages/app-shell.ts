import {
  expect,
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type Locator,
  type Page,
} from '@playwright/test'

/** Page object for the app shell: loading, notices and drawers. */

export const laptop = { viewport: { width: 1440, height: 900 } }
export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true }
export const projector = { viewport: { width: 1280, height: 720 } }

/** Skips the first-visit intro on every origin. */
export async function markVisited(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => location.protocol !== 'about:' && localStorage.setItem('faultline.visited', 'yes'))
}

/** Opens a page in a new browser context, as if on another machine. */
export const newIsolatedPage = async (browser: Browser, options: BrowserContextOptions = {}): Promise<Page> =>
  (await browser.newContext(options)).newPage()

/**
 * Stops the timers that end a toast (5 s and 8 s) and a fault search (60 s), from the next page load on. On a slow machine,
 * they could fire before a test has seen the result.
 */
export async function holdDeadlines(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.setTimeout = new Proxy(setTimeout, {
      apply: (target, _, args) => ([5000, 8000, 60_000].includes(args[1]) ? 0 : Reflect.apply(target, window, args)),
    })
  })
}

/** Seeds `Math.random` from the next page load on, so that Practice asks the same questions in every run. */
export async function seedRandom(page: Page): Promise<void> {
  await page.addInitScript(() => {
    let state = 1
    Math.random = () => (state = (state * 48_271) % 0x7f_ff_ff_ff) / 0x7f_ff_ff_ff
  })
}

/** Opens a page. A bare query or fragment opens the simulator. */
export async function openApp(page: Page, path = ''): Promise<void> {
  await holdDeadlines(page)
  await page.goto(/^(?:[?#]|$)/.test(path) ? `/simulator/${path}` : `/${path}`)
  await waitUntilReady(page)
}

/** Waits until the keyboard shortcuts, menus, panels and fonts have loaded. */
export const waitUntilReady = (page: Page): Promise<void> => page.locator('html[data-ready]').waitFor()

/**
 * Matches while the app loads, until a download fails. Essays and revision notes have no `#root`. A link with code asks for
 * consent in a dialog, and loads only after the answer.
 */
export const loadingApp = (page: Page): Locator =>
  page.locator('html:not([data-ready], [data-load-error]):has(#root):not(:has(dialog[open]))')
export const waitWhileLoading = (page: Page): Promise<void> => loadingApp(page).waitFor({ state: 'detached' })

export const heading = (page: Page): Locator => page.getByRole('heading', { level: 1 })
/** Locates the notice: an alert with buttons that stays until the user responds. */
export const notice = (page: Page | Locator): Locator => page.getByRole('alert')
export const toast = (page: Page): Locator => page.locator('.toast')
export const liveRegion = (page: Page): Locator => page.locator('output.sr-only')

export async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

/** Presses Tab until the label or text of the focused element matches `name`. */
export async function tabTo(page: Page, name: RegExp): Promise<void> {
  for (let i = 0; i < 60; i++) {
    await page.keyboard.press('Tab')
    const label = await page.evaluate(() => {
      const focused = document.activeElement
      return focused?.getAttribute('aria-label') ?? focused?.textContent ?? ''
    })
    if (name.test(label.trim())) return
  }
  throw new Error(`Tab never reaches ${name}`)
}

export const drawerNames = ['Share', 'Many runs', 'Your work', 'Help and settings'] as const
type DrawerName = (typeof drawerNames)[number]
export const drawer = (page: Page, name: string): Locator => page.getByRole('dialog', { name })

export const handInButton = (page: Page): Locator => page.getByRole('banner').getByRole('button', { name: 'Hand in' })

/** The buttons in the header. */
export const drawerButtons = (page: Page): Locator =>
  page.getByRole('navigation', { name: 'Run actions' }).getByRole('button')

/** Opens a drawer from the header or its menu. With `Enter`, focus returns to the button on close. */
export async function openDrawer(page: Page, name: DrawerName, method: 'click' | 'Enter' = 'click'): Promise<Locator> {
  const activate = (button: Locator) => (method === 'click' ? button.click() : button.press(method))
  const button = drawerButtons(page).and(page.getByRole('button', { name, exact: true }))
  if (await button.isVisible()) await activate(button)
  else {
    // Presentation mode has its own menu instead of the header.
    await activate(page.getByRole('button', { name: /^(Tools|Presentation menu)$/ }).filter({ visible: true }))
    await activate(page.getByRole('menuitem', { name, exact: true }))
  }
  await expect(drawer(page, name)).toBeVisible()
  return drawer(page, name)
}

/** Opens a drawer's folded section. It may be open already, because it keeps its state while the drawer is closed. */
export async function unfold(panel: Locator, title: string): Promise<Locator> {
  const summary = panel.locator('summary', { hasText: title })
  if (await summary.evaluate((element) => !element.closest('details')?.open)) await summary.click()
  return panel
}

export async function unfoldAll(panel: Locator): Promise<void> {
  for (const title of await panel.locator('summary:visible').allTextContents()) await unfold(panel, title)
}

export const openShareSection = async (page: Page, title: 'Embed' | 'Export as image' | 'Download'): Promise<Locator> =>
  unfold(await openDrawer(page, 'Share'), title)

/** Simulates dropping a file on the page. Pass `events` to simulate only the drag. */
export const dropFile = (page: Page, name: string, text: string, events: readonly string[] = ['drop']): Promise<void> =>
  dropFiles(page, { [name]: text }, events)

export async function dropFiles(
  page: Page,
  files: Readonly<Record<string, string>>,
  events: readonly string[] = ['drop'],
): Promise<void> {
  await waitWhileLoading(page)
  await page.evaluate(
    ([contents, types]) => {
      const dataTransfer = new DataTransfer()
      for (const [name, text] of Object.entries(contents)) dataTransfer.items.add(new File([text], name))
      for (const type of types) {
        document.body.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }))
      }
    },
    [files, events] as const,
  )
}
