import { expect, test, type Page } from '@playwright/test'
import { side } from './pages/compare.ts'
import { beyondTheBars, expectWithinReach, focusedIs, underTheToast, violations } from './pages/measure.ts'
import {
  drawer,
  drawerNames,
  laptop,
  machine,
  open,
  openDrawer,
  phone,
  press,
  projector,
  ready,
  tabTo,
  toast,
  voice,
} from './pages/page.ts'
import { inspector, nodeAct, openTab, strips, tabs } from './pages/inspector.ts'
import { choose, disc, expectDown, expectUp, kill, killByKey, menu, node, tap } from './pages/stage.ts'
import { answer, answers, goal, question, saying, undoButton, whatNext } from './pages/story.ts'
import {
  fixButton,
  nextEvent,
  nextStop,
  now,
  pauseButton,
  playToTheEnd,
  timeButton,
  toEnd,
  toStart,
  tree,
  tryTheFix,
} from './pages/time.ts'

/** Nobody is left out: keyboard alone, a screen reader, a phone, a projector, colours of one's own. */

const screens = {
  'a projector': { ...projector, query: '?theme=projector' },
  'a phone': phone,
  'a laptop': laptop,
  'a tablet': { viewport: { width: 768, height: 1024 } },
  'a wall': { viewport: { width: 3840, height: 2160 } },
  'a laptop at 200 %': { viewport: { width: 720, height: 450 } },
} as const
/** On each commit the largest type and the smallest screen. */
const often: readonly string[] = ['a projector', 'a phone']

/** A keyboard's user is somewhere. */
const expectPlace = (page: Page) =>
  expect.poll(() => page.evaluate(() => document.activeElement !== document.body)).toBe(true)

test('by keyboard alone: play, answer, look around, break something, take it back; each step is heard', async ({
  page,
}) => {
  await open(page)
  await press(page, 'Space')
  await expect(pauseButton(page)).toBeVisible()
  await press(page, 'Space')
  await toStart(page)
  await nextEvent(page, 2)
  await expect(voice(page)).toContainText('Ana is told that x = 1 is done.')
  await nextStop(page)
  await expect(voice(page)).toContainText('We cut the primary off')
  await tabTo(page, /^It is accepted, then lost/)
  await press(page, 'Enter')
  await expect(saying(page)).toContainText('Right: “It is accepted, then lost”')
  await press(page, 'Space')

  await tabTo(page, /^S1,/)
  await press(page, 'Enter')
  await expect(menu(page)).toBeVisible()
  await press(page, 'Escape')
  await expect(node(page, 'S1')).toBeFocused()
  await press(page, 'k', 'Enter')
  await expectDown(page, 'S1')
  await press(page, 'u')
  await expectUp(page, 'S1')
  await toStart(page)
  expect(await now(page)).toBe(0)

  // Fields and the scrubber keep their own keys.
  await tabTo(page, /^Observer time/)
  await nextEvent(page)
  const at = await now(page)
  expect(at).toBeGreaterThan(0)
  await openTab(page, 'Script')
  await page.getByLabel('A replica gives up on its primary after').press('ArrowLeft')
  expect(await now(page)).toBe(at)

  await node(page, 'S1').focus()
  await press(page, '?')
  const help = drawer(page, 'Help and settings')
  await help.getByRole('checkbox', { name: 'Letters act as keys' }).uncheck()
  await press(page, 'Escape')
  await expect(help).toBeHidden()
  await press(page, '?')
  await expect(help).toBeHidden()
})

test('the focus comes back when a question is answered, a toast goes, a run is pruned, all is undone @whole', async ({
  page,
}) => {
  await open(page)
  await node(page, 'S1').focus()
  await nextStop(page)
  await answers(page).getByRole('button', { name: 'It commits' }).press('Enter')
  await expect(question(page)).toHaveCount(0)
  await expect(node(page, 'S1')).toBeFocused()

  await press(page, 'k', 'Enter')
  await undoButton(page).press('Enter')
  await expect(node(page, 'S1')).toBeFocused()
  await expectUp(page, 'S1')

  await toStart(page)
  await kill(page, 'S3')
  await node(page, 'S1').focus()
  await press(page, 'r')
  await page.getByRole('button', { name: 'Prune run A' }).press('Enter')
  await expectPlace(page)
  await press(page, 'Escape')
  await expect(node(page, 'S1')).toBeFocused()

  const script = page.getByRole('tab', { name: 'Script' })
  await page.getByRole('tab', { name: 'Evidence' }).focus()
  await press(page, 'ArrowRight', 'ArrowRight')
  await expect(script).toBeFocused()
  const undo = inspector(page).getByRole('button', { name: 'Undo' })
  await expect(undo).toBeEnabled()
  while (await undo.isEnabled()) await undo.press('Enter')
  await expect(script).toBeFocused()
})

for (const [screen, { viewport, ...more }] of Object.entries(screens)) {
  const soak = often.includes(screen) ? ' @whole' : ' @soak'
  test(`on ${screen} nothing is beyond reach, and what is closed gives the focus back${soak}`, async ({ browser }) => {
    test.slow()
    const hasTouch = 'hasTouch' in more
    const page = await machine(browser, { viewport, hasTouch, reducedMotion: 'reduce' })
    await open(page, 'query' in more ? more.query : '')
    await expectWithinReach(page, 'at rest')
    await nextStop(page)
    await expect(answers(page).getByRole('button').last()).toBeInViewport({ ratio: 1 })
    await expectWithinReach(page, 'asking')
    await toStart(page)
    await playToTheEnd(page)
    await expectWithinReach(page, 'broken')
    if (screen === 'a projector') await expectLargeType(page)

    for (const name of drawerNames) {
      await openDrawer(page, name, 'Enter')
      await ready(page)
      await expectWithinReach(page, name)
      await press(page, 'Escape')
      await expectPlace(page)
    }
    for (const [key, view] of Object.entries(strips)) {
      await node(page, 'S2').focus()
      await press(page, key)
      await expect(page.getByRole('button', { name: view, exact: true }).filter({ visible: true })).toHaveAttribute(
        'aria-pressed',
        'true',
      )
      await ready(page)
      await expectWithinReach(page, view)
      const stage = await page.locator('.stage').boundingBox()
      expect(stage?.height, view).toBeGreaterThanOrEqual(160)
    }
    // What is next stands in the place of the lanes.
    await press(page, 'g')
    await fixButton(page).press('Enter')
    await expect(side(page, 'With the fix')).toBeVisible()
    await expectWithinReach(page, 'comparing')
    await page.getByRole('button', { name: 'Done' }).filter({ visible: true }).first().press('Enter')
    await expectPlace(page)
    await page.context().close()
  })
}

/** All that is not drawn can be read from the last row. */
async function expectLargeType(page: Page): Promise<void> {
  const small = await page.evaluate(() => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    const found: string[] = []
    while (texts.nextNode()) {
      const { parentElement: element, nodeValue } = texts.currentNode
      if (!element || !nodeValue?.trim() || element.closest('svg, .sr-only, script, noscript, style')) continue
      if (element.checkVisibility() && parseFloat(getComputedStyle(element).fontSize) < 20) found.push(nodeValue)
    }
    return found
  })
  expect(small).toEqual([])
  const caption = saying(page).getByText('a promise of that server alone')
  expect(await caption.evaluate((element) => parseFloat(getComputedStyle(element).fontSize))).toBeGreaterThanOrEqual(28)
}

test('on a phone a tap on a node opens a sheet from below @whole', async ({ browser }) => {
  const page = await machine(browser, phone)
  await open(page)
  await tap(page, disc(page, 'S3'))
  const sheet = await inspector(page).boundingBox()
  expect(Math.round((sheet?.y ?? 0) + (sheet?.height ?? 0))).toBeGreaterThan(800)
  await nodeAct(page, /^Pause/).tap()
  await expect(node(page, 'S3')).toHaveAccessibleName(/paused/i)
  await openTab(page, 'Script')
  await expect(page.getByText('Pause S3').first()).toBeVisible()
  await page.context().close()
})

for (const colorScheme of ['light', 'dark'] as const) {
  const soak = colorScheme === 'light' ? ' @whole' : ' @soak'
  test.describe(`axe finds nothing, ${colorScheme}`, () => {
    test.use({ colorScheme, contextOptions: { reducedMotion: 'reduce' } })
    const check = async (page: Page, state: string, part?: string) =>
      expect(await violations(page, part), state).toEqual([])

    test(`in a lesson, in the strips, comparing, and on a phone${soak}`, async ({ page }) => {
      test.slow()
      await open(page)
      await check(page, 'at first')
      await nextStop(page)
      await check(page, 'asking', '.page-caption')
      await answer(page, 'It commits')
      await toEnd(page)
      await check(page, 'explained', '.page-caption')
      for (const [key, view] of Object.entries(strips)) {
        await press(page, key)
        await ready(page)
        await check(page, view, '.page-timeline')
      }
      await press(page, 'g')
      await whatNext(page).getByRole('button', { name: 'Your turn' }).click()
      await expect(goal(page)).toBeVisible()
      await check(page, 'a goal', '.page-caption')
      await open(page)
      await playToTheEnd(page)
      await tryTheFix(page)
      await check(page, 'comparing')
      await press(page, 'x')
      await page.setViewportSize(phone.viewport)
      await check(page, 'phone')
      await openDrawer(page, 'Library')
      await check(page, 'Library', 'dialog')
    })

    test('in every tab and drawer, in menus and forms, and on a phone @soak', async ({ page }) => {
      test.slow()
      await open(page)
      await nextEvent(page)
      await kill(page, 'S2')
      await disc(page, 'S1').click()
      for (const tab of await tabs(page).all()) {
        await tab.click()
        await ready(page)
        await check(page, (await tab.textContent()) ?? '', '.page-side')
      }
      for (const name of drawerNames) {
        await openDrawer(page, name)
        await ready(page)
        await check(page, name, 'dialog')
        await press(page, 'Escape')
      }
      await node(page, 'S1').focus()
      await press(page, 'r')
      await expect(tree(page)).toBeVisible()
      await check(page, 'the tree of runs', 'dialog')
      await press(page, 'Escape')
      await timeButton(page).click()
      await check(page, 'time tools', '.page-timeline')
      await press(page, 'Escape')
      await choose(page, 'S1', /^Skew/)
      await check(page, 'a form', 'dialog')
      await press(page, 'Escape')
      await page.setViewportSize(phone.viewport)
      await check(page, 'phone')
    })
  })
}

for (const [screen, colorScheme] of [
  ['a laptop', 'light'],
  ['a phone', 'dark'],
] as const) {
  test(`in colours of the reader’s own, on ${screen}, what colours said is told @soak`, async ({ page }) => {
    await page.setViewportSize(screens[screen].viewport)
    await page.emulateMedia({ forcedColors: 'active', colorScheme, reducedMotion: 'reduce' })
    await open(page)
    await playToTheEnd(page)
    expect(await violations(page)).toEqual([])
    await toStart(page)
    const grounds = await page.evaluate(() => {
      const look = (of: string) => getComputedStyle(document.querySelector(of)!)
      return [
        look('body').backgroundColor,
        look('.lane-leads').fill,
        look('.lane-up').fill,
        look('.lanes-unseen > span').backgroundColor,
      ]
    })
    expect(new Set(grounds).size, 'the page, who leads, who follows, and what is not played yet').toBe(4)
    await openTab(page, 'Evidence')
    const edges = await tabs(page).evaluateAll((all) => all.map((tab) => getComputedStyle(tab).backgroundColor))
    expect(new Set(edges).size, 'the tab that is open, and the others').toBe(2)
  })
}

test('the focus is seen wherever Tab goes @soak', async ({ page }) => {
  for (const { viewport } of [screens['a laptop'], screens['a laptop at 200 %']]) {
    await page.setViewportSize(viewport)
    await open(page)
    await playToTheEnd(page)
    const unseen: string[] = []
    for (let stop = 0; stop < 60; stop++) {
      await press(page, 'Tab')
      const found = await focusedIs(page)
      if (found === 'end') break
      if (found !== 'seen') unseen.push(found)
    }
    expect(unseen).toEqual([])
  }
})

for (const [name, { viewport }, query] of [
  ['in a lecture hall', projector, '?theme=projector'],
  ['on a laptop', laptop, ''],
  ['on a phone', phone, ''],
  ['in a frame', { viewport: { width: 640, height: 400 } }, '?embed=1'],
] as const) {
  test(`${name} what is told for a moment hides neither the stage nor what is asked @soak`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await open(page, query)
    await nextStop(page)
    // That one has to answer first. A frame has no room for it but the stage.
    if (name !== 'in a frame') {
      await press(page, 'v')
      await expect(toast(page).getByRole('button')).toBeVisible()
      expect(await underTheToast(page)).toEqual([])
    }
    await killByKey(page, 'S3')
    await expect(toast(page)).toContainText('Crash S3')
    expect(await underTheToast(page)).toEqual([])
  })
}

test('names of any length, in a language of long words, push nothing out of the bar @soak', async ({ page }) => {
  await page.setViewportSize(projector.viewport)
  for (const query of ['?theme=projector', '?lang=en-XA']) {
    await open(page, query)
    await nextEvent(page, 2)
    await press(page, 'Home', 'Shift+ArrowRight', 'k', '1', 'r')
    await page.getByRole('dialog').locator('.leaf-acts button').first().click()
    const field = page.getByRole('dialog').getByRole('textbox')
    await field.fill('What happens when nobody at all is there to answer in time')
    await field.press('Enter')
    await press(page, 'Escape')
    expect(await beyondTheBars(page), query).toEqual([])
  }
})
