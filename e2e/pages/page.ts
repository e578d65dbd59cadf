import {
  expect,
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type Locator,
  type Page,
} from '@playwright/test'

/** The page as a whole: how it is opened, what it says over itself, and its drawers. */

export const laptop = { viewport: { width: 1440, height: 900 } }
export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true }
export const projector = { viewport: { width: 1280, height: 720 } }

/** What a browser keeps that has been at these addresses before: it opens the lab there, not the first ten seconds. */
export const visitedAt = (...addresses: readonly string[]) => ({
  cookies: [],
  origins: addresses.map((address) => ({
    origin: new URL(address).origin,
    localStorage: [{ name: 'faultline.visited', value: 'yes' }],
  })),
})

/** The same at whatever address. */
export const hasVisited = async (context: BrowserContext): Promise<void> =>
  void (await context.addInitScript(
    () => location.protocol !== 'about:' && localStorage.setItem('faultline.visited', 'yes'),
  ))

/** Another machine, on which nothing of the first one is. */
export const machine = async (browser: Browser, options: BrowserContextOptions = {}): Promise<Page> =>
  (await browser.newContext(options)).newPage()

export async function open(page: Page, path = ''): Promise<void> {
  await page.goto(`/${path}`)
  await ready(page)
}

/** Its keys, menus and panels are there, and it is drawn in its own type. */
export const ready = (page: Page): Promise<void> => page.locator('html[data-ready]').waitFor()

export const heading = (page: Page): Locator => page.getByRole('heading', { level: 1 })
/** What stays until it is answered: it has buttons. */
export const notice = (page: Page | Locator): Locator => page.getByRole('alert')
/** What is told for a moment, after an act with an Undo. */
export const toast = (page: Page): Locator => page.locator('.toast')
/** What those hear who do not see it. */
export const voice = (page: Page): Locator => page.locator('output.sr-only')

export async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

/** By Tab alone, to what has that name or those words. */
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

export const drawerNames = ['Library', 'Share', 'Many runs', 'Saved work', 'Help and settings'] as const
type DrawerName = (typeof drawerNames)[number]
export const drawer = (page: Page, name: string): Locator => page.getByRole('dialog', { name })

/** In the header, with the button that presents. */
export const drawerButtons = (page: Page): Locator => page.getByRole('navigation', { name: 'Page' }).getByRole('button')

/** By its button in the header, or by its line in the header's menu. By `Enter`, the focus comes back when it is closed. */
export async function openDrawer(page: Page, name: DrawerName, how: 'click' | 'Enter' = 'click'): Promise<Locator> {
  const use = (button: Locator) => (how === 'click' ? button.click() : button.press(how))
  const button = drawerButtons(page).and(page.getByRole('button', { name, exact: true }))
  if (await button.isVisible()) await use(button)
  else {
    // A presentation has no header, but a menu of its own.
    await use(page.getByRole('button', { name: /^(More|For the hall)$/ }).filter({ visible: true }))
    await use(page.getByRole('menuitem', { name, exact: true }))
  }
  await expect(drawer(page, name)).toBeVisible()
  return drawer(page, name)
}

/** What a browser sends when a file is let go over the page, or is only dragged there. */
export const dropFile = (page: Page, name: string, text: string, events: readonly string[] = ['drop']): Promise<void> =>
  dropFiles(page, { [name]: text }, events)

/** The same of several at once, by their names. */
export async function dropFiles(
  page: Page,
  files: Readonly<Record<string, string>>,
  events: readonly string[] = ['drop'],
): Promise<void> {
  await page.evaluate(
    ([all, types]) => {
      const dataTransfer = new DataTransfer()
      for (const [name, text] of Object.entries(all)) dataTransfer.items.add(new File([text], name))
      for (const type of types) {
        document.body.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }))
      }
    },
    [files, events] as const,
  )
}
