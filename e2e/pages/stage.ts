import { expect, type CDPSession, type FrameLocator, type Locator, type Page } from '@playwright/test'

interface Point {
  readonly x: number
  readonly y: number
}

export const node = (within: Page | Locator | FrameLocator, name: string): Locator =>
  within.locator(`.stage .node[aria-label^="${name},"]`)
export const nodeCircle = (within: Page | Locator, name: string): Locator => node(within, name).locator('.outer')
/** The visible in-flight messages, excluding routine ones such as heartbeats. */
export const messages = (page: Page): Locator =>
  page.locator('.stage .packet[data-routine="false"]:not([aria-hidden="true"]):visible')
/** The link between two nodes. Its `data-state` says whether it is intact, cut or one-way. */
export const link = (page: Page, a: string, b: string): Locator =>
  page.locator(`.stage .link[aria-label^="Link ${a} – ${b}"]`)
export const region = (page: Page, name: string): Locator =>
  page.getByRole('button', { name: `Region ${name}; open menu` })
/** The marker where an undelivered message ended, by reason. */
export const messageEndMark = (page: Page, reason: string): Locator =>
  page.locator(`.stage .lost-marker[data-reason="${reason}"]:visible`)
export const crack = (page: Page): Locator => page.locator('.stage .crack')
export const partitionTime = (page: Page): Locator => page.locator('.stage .partition-time')
export const cutStroke = (page: Page): Locator => page.locator('.stage .stroke')
export const menu = (page: Page): Locator => page.getByRole('menu')
export const menuItem = (page: Page, name: string | RegExp): Locator => page.getByRole('menuitem', { name })

/** The figure that is drawn with the graph, by accessible name. */
export const stageFigure = (page: Page, name: string | RegExp): Locator =>
  page.locator('.stage').getByRole('img', { name })

export const expectDown = (within: Page | Locator | FrameLocator, name: string): Promise<void> =>
  expect(node(within, name)).toHaveAccessibleName(/crashed/i)
export const expectUp = (within: Page | Locator, name: string): Promise<void> =>
  expect(node(within, name)).not.toHaveAccessibleName(/crashed/i)

/** Chooses an entry of the open menu, under More if necessary. */
export async function chooseAction(page: Page, action: RegExp): Promise<void> {
  await expect(menu(page)).toBeVisible()
  for (const submenu of [/^More/, /^Send a request/]) {
    if (!(await menuItem(page, action).isVisible())) await menuItem(page, submenu).click()
  }
  await menuItem(page, action).click()
}

export async function chooseNodeAction(page: Page, name: string, action: RegExp): Promise<void> {
  await nodeCircle(page, name).click()
  await chooseAction(page, action)
}
export const killNode = (page: Page, name: string): Promise<void> => chooseNodeAction(page, name, /^Kill$/)
export const restartNode = (page: Page, name: string): Promise<void> => chooseNodeAction(page, name, /^Restart/)
export const pauseNode = (page: Page, name: string): Promise<void> => chooseNodeAction(page, name, /^Pause/)
export const isolateNode = (page: Page, name: string): Promise<void> => chooseNodeAction(page, name, /^Isolate/)
export const healNode = (page: Page, name: string): Promise<void> => chooseNodeAction(page, name, /^Heal(?! and)/)

/** Crashes a node with the keyboard, which also works where a pointer cannot reach it. */
export async function killByKey(page: Page, name: string): Promise<void> {
  await node(page, name).focus()
  await page.keyboard.press('k')
  await page.keyboard.press('Enter')
}

export async function getCenter(target: Locator): Promise<Point> {
  const box = await target.boundingBox()
  if (!box) throw new Error('The element is not visible')
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}
export const getMessageCenter = (page: Page): Promise<Point> => getCenter(messages(page).locator('.body'))
export const getLinkCenter = (page: Page, a: string, b: string): Promise<Point> =>
  getCenter(link(page, a, b).locator('.wire'))

/** Clicks a link, which opens its menu or applies the active tool. */
export async function clickLink(page: Page, a: string, b: string): Promise<void> {
  const { x, y } = await getLinkCenter(page, a, b)
  await page.mouse.click(x, y)
}

export async function drag(page: Page, from: Point, to: Point): Promise<void> {
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.mouse.move(to.x, to.y, { steps: 8 })
  await page.mouse.up()
}

export async function tap(page: Page, target: Locator): Promise<void> {
  const { x, y } = await getCenter(target)
  await page.touchscreen.tap(x, y)
}

/** Returns low-level touch controls for drags and long presses. */
export async function createFinger(page: Page) {
  const session: CDPSession = await page.context().newCDPSession(page)
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', touchPoints: Point[]) =>
    session.send('Input.dispatchTouchEvent', { type, touchPoints })
  return {
    down: (...points: Point[]) => send('touchStart', points),
    move: (...points: Point[]) => send('touchMove', points),
    lift: () => send('touchEnd', []),
  }
}

/** Waits for D3's zoom, which loads after the page is ready. */
export const waitForZoom = (page: Page) =>
  page.waitForFunction(() => [...document.querySelectorAll('#root .stage')].some((svg) => Reflect.get(svg, '__zoom')))
