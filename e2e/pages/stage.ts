import { expect, type CDPSession, type FrameLocator, type Locator, type Page } from '@playwright/test'

/** The cluster as it is drawn, and what hands can do to it. */

interface Spot {
  readonly x: number
  readonly y: number
}

/** In a page, in one of two stages, or in a frame. */
export const node = (within: Page | Locator | FrameLocator, name: string): Locator =>
  within.locator(`.stage .node[aria-label^="${name},"]`)
export const disc = (within: Page | Locator, name: string): Locator => node(within, name).locator('.outer')
/** Messages that decide something; there are others that only keep things going. */
export const messages = (page: Page): Locator =>
  page.locator('.stage .packet[data-routine="false"]:not([aria-hidden="true"]):visible')
/** `data-state`: whole, cut, or one way only. */
export const link = (page: Page, a: string, b: string): Locator =>
  page.locator(`.stage .link[aria-label^="Link ${a} – ${b}"]`)
export const region = (page: Page, name: string): Locator => page.getByRole('button', { name: `Region ${name}; menu` })
/** Where a message came to its end, and why. */
export const mark = (page: Page, why: string): Locator => page.locator(`.stage .end[data-why="${why}"]:visible`)
export const crack = (page: Page): Locator => page.locator('.stage .crack')
/** Beside the crack: since when. */
export const cutAt = (page: Page): Locator => page.locator('.stage .since')
export const stroke = (page: Page): Locator => page.locator('.stage .stroke')
/** The ⋯ beside what is selected. */
export const handle = (page: Page): Locator => page.locator('.stage .handle')
export const menu = (page: Page): Locator => page.getByRole('menu')
export const entry = (page: Page, name: string | RegExp): Locator => page.getByRole('menuitem', { name })

/** What lies on no node, by what is said of it. */
export const beside = (page: Page, name: string | RegExp): Locator => page.locator('.stage').getByRole('img', { name })

export const expectDown = (within: Page | Locator | FrameLocator, name: string): Promise<void> =>
  expect(node(within, name)).toHaveAccessibleName(/down/i)
export const expectUp = (within: Page | Locator, name: string): Promise<void> =>
  expect(node(within, name)).not.toHaveAccessibleName(/down/i)

/** By the menu of a node. */
export async function choose(page: Page, name: string, what: RegExp): Promise<void> {
  await disc(page, name).click({ button: 'right' })
  await entry(page, what).click()
}
export const kill = (page: Page, name: string): Promise<void> => choose(page, name, /^Crash/)
export const restart = (page: Page, name: string): Promise<void> => choose(page, name, /^Restart/)
export const freeze = (page: Page, name: string): Promise<void> => choose(page, name, /^Pause/)
export const isolate = (page: Page, name: string): Promise<void> => choose(page, name, /^Isolate/)
export const heal = (page: Page, name: string): Promise<void> => choose(page, name, /^Heal/)

/** By keyboard: the same where no pointer gets. */
export async function killByKey(page: Page, name: string): Promise<void> {
  await node(page, name).focus()
  await page.keyboard.press('k')
  await page.keyboard.press('Enter')
}

export async function middleOf(thing: Locator): Promise<Spot> {
  const box = await thing.boundingBox()
  if (!box) throw new Error('it is not on the page')
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}
/** Where to hit it. */
export const spotOfMessage = (page: Page): Promise<Spot> => middleOf(messages(page).locator('.body'))
export const spotOfLink = (page: Page, a: string, b: string): Promise<Spot> =>
  middleOf(link(page, a, b).locator('.wire'))

/** A click cuts a link, and another one heals it. */
export async function clickLink(page: Page, a: string, b: string): Promise<void> {
  const { x, y } = await spotOfLink(page, a, b)
  await page.mouse.click(x, y)
}

export async function drag(page: Page, from: Spot, to: Spot): Promise<void> {
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.mouse.move(to.x, to.y, { steps: 8 })
  await page.mouse.up()
}

export async function tap(page: Page, thing: Locator): Promise<void> {
  const { x, y } = await middleOf(thing)
  await page.touchscreen.tap(x, y)
}

/** A finger that goes from place to place, or rests where it is until it is lifted. */
export async function finger(page: Page) {
  const session: CDPSession = await page.context().newCDPSession(page)
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', touchPoints: Spot[]) =>
    session.send('Input.dispatchTouchEvent', { type, touchPoints })
  return {
    down: (spot: Spot) => send('touchStart', [spot]),
    move: (spot: Spot) => send('touchMove', [spot]),
    lift: () => send('touchEnd', []),
  }
}
