import { expect, test } from '@playwright/test'
import { builder, built, builtLink, openBuilder, pressBuilder, scenarioText } from './pages/builder.ts'
import { expectWithinReach, violations } from './pages/measure.ts'
import { drawer, heading, machine, notice, open, phone, press, ready, tabTo } from './pages/page.ts'
import { shared } from './pages/share.ts'
import { unfold } from './pages/inspector.ts'
import { drag, entry, finger, freeze, middleOf, node, tap } from './pages/stage.ts'
import { pause, pauseButton } from './pages/time.ts'

/** A cluster is built by mouse, by keys, by finger and as text; it runs, and travels as any other run does. */

test('by mouse: nodes come, move and go, links too; it runs, and its link opens elsewhere @whole', async ({
  page,
  browser,
}) => {
  test.slow()
  await open(page)
  await openBuilder(page)
  await pressBuilder(page, 'Add a server')
  const bodyOf = (name: string) => middleOf(built(page, name).locator('.outer'))
  const ground = await bodyOf('S1')
  const place = { x: ground.x - 220, y: ground.y + 150 }
  await drag(page, await bodyOf('S4'), place)
  const after = await bodyOf('S4')
  expect(Math.hypot(after.x - place.x, after.y - place.y)).toBeLessThan(10)

  const { x, y } = await middleOf(builtLink(page, 'S2', 'S3'))
  await page.mouse.click(x, y, { button: 'right' })
  await entry(page, 'Remove this link').click()
  await expect(builtLink(page, 'S2', 'S3')).toHaveCount(0)
  await built(page, 'S2').locator('.outer').hover()
  await drag(page, await middleOf(page.getByRole('button', { name: 'Link S2 to another node' })), await bodyOf('S3'))
  await expect(builtLink(page, 'S2', 'S3')).toHaveCount(1)

  await page.mouse.click(after.x - 60, after.y + 220, { button: 'right' })
  await entry(page, 'Add a client here').click()
  await expect(built(page, 'Ben')).toBeVisible()
  await pressBuilder(page, 'Undo')
  await expect(built(page, 'Ben')).toHaveCount(0)
  await press(page, 'Control+Shift+z')
  await expect(built(page, 'Ben')).toBeVisible()

  await built(page, 'S4').locator('.outer').click({ button: 'right' })
  await entry(page, 'Name, role, region…').click()
  await expect(builder(page).getByRole('textbox', { name: 'Name' })).toBeFocused()
  await builder(page).getByRole('textbox', { name: 'Name' }).fill('Witness')
  await press(page, 'Enter')
  await expect(built(page, 'Witness')).toBeVisible()

  await pressBuilder(page, 'Run it')
  await expect(builder(page)).toHaveCount(0)
  await expect(node(page, 'Witness')).toBeVisible()
  await expect(heading(page)).toHaveText('My cluster')
  await pause(page)
  const { link: address, checksum } = await shared(page)

  const other = await machine(browser)
  await open(other, address)
  await expect(node(other, 'Witness')).toBeVisible()
  await expect(node(other, 'Ben')).toBeVisible()
  expect((await shared(other)).checksum).toBe(checksum)
  await other.context().close()

  await page.reload()
  await ready(page)
  await expect(node(page, 'Witness')).toBeVisible()
  await openBuilder(page)
  await expect(built(page, 'Witness')).toBeVisible()
})

test('by keyboard alone: add, move, link, take away, take back, run', async ({ page }) => {
  await open(page)
  await tabTo(page, /^Library$/)
  await press(page, 'Enter')
  await expect(drawer(page, 'Library')).toBeVisible()
  await tabTo(page, /^Build your own …$/)
  await press(page, 'Enter')
  await expect(built(page, 'S1')).toBeVisible()
  await tabTo(page, /^Add a server$/)
  await press(page, 'Enter')
  await expect(built(page, 'S4')).toBeVisible()

  for (let stop = 0; stop < 6; stop++) await press(page, 'Shift+Tab')
  await expect(builtLink(page, 'S1', 'S2')).toBeFocused()
  await press(page, 'Delete')
  await expect(builtLink(page, 'S1', 'S2')).toHaveCount(0)

  await built(page, 'S1').focus()
  const xOf = async () => (await middleOf(built(page, 'S1').locator('.outer'))).x
  const before = await xOf()
  await press(page, 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft')
  expect(await xOf()).toBeLessThan(before - 40)
  await press(page, 'Enter')
  await expect(entry(page, 'Link to…')).toBeFocused()
  await press(page, 'Enter')
  await expect(entry(page, 'Link to S2')).toBeFocused()
  await press(page, 'Enter')
  await expect(builtLink(page, 'S1', 'S2')).toHaveCount(1)
  await expect(built(page, 'S1')).toBeFocused()

  // A walk by arrows is one step back, and so is a link.
  await press(page, 'Control+z')
  await expect(builtLink(page, 'S1', 'S2')).toHaveCount(0)
  await press(page, 'Control+z')
  expect(await xOf()).toBeCloseTo(before, 0)
  await press(page, 'Control+y', 'Control+y')
  await expect(builtLink(page, 'S1', 'S2')).toHaveCount(1)

  await built(page, 'S3').focus()
  await press(page, 'Delete')
  await expect(built(page, 'S3')).toHaveCount(0)
  await press(page, 'Enter', 'Escape')
  await expect(builder(page)).toBeVisible()
  await tabTo(page, /^Run it$/)
  await press(page, 'Enter')
  await expect(node(page, 'S4')).toBeVisible()
})

test('as text: a mistake is told at its line, found, never lost, mended and run @whole', async ({ page }) => {
  await open(page)
  await openBuilder(page, 'As text')
  const text = scenarioText(page)
  await expect(text).toHaveAccessibleDescription('Nothing is wrong with it.')
  const good = await text.inputValue()
  await text.fill(good.replace(/"seed": \d+/, '"seed": "one"'))
  const line = good.slice(0, good.indexOf('"seed"')).split('\n').length
  await expect(text).toHaveAccessibleDescription(
    new RegExp(`^Line ${line}: seed has "one"; expected a whole number from 0`),
  )
  await expect(text).toHaveAttribute('aria-invalid', 'true')
  await pressBuilder(page, 'Run it')
  await expect(notice(builder(page))).toContainText(`It cannot run as it is written. Line ${line}: seed has`)
  expect(await violations(page, '.builder')).toEqual([])

  // The board stays as it was, and both are offered after a reload.
  await builder(page).getByRole('tab', { name: 'By hand' }).click()
  await pressBuilder(page, 'Add a server')
  await page.reload()
  await ready(page)
  await openBuilder(page)
  await expect(built(page, 'S4')).toHaveCount(0)
  await pressBuilder(page, 'Go on with “My cluster” (Primary-backup replication)')
  await expect(built(page, 'S4')).toBeVisible()
  await builder(page).getByRole('tab', { name: 'As text' }).click()
  await expect(text).toHaveValue(/"seed": "one"/)

  await pressBuilder(page, `Go to line ${line}`)
  await expect(text).toBeFocused()
  const selected = await text.evaluate((area: HTMLTextAreaElement) =>
    area.value.slice(area.selectionStart, area.selectionEnd),
  )
  expect(selected).toBe('"seed": "one"')
  await page.keyboard.type('"seed": 4')
  await expect(text).toHaveAccessibleDescription('Nothing is wrong with it.')
  await expect(text).toHaveAttribute('aria-invalid', 'false')
  // The keyboard is not held.
  await press(page, 'Tab')
  await expect(text).not.toBeFocused()
  await pressBuilder(page, 'Run it')
  await expect(builder(page)).toBeHidden()
  await expect(node(page, 'S1')).toBeVisible()
  await expect(heading(page)).toHaveText('My cluster')
})

test('comments, megabytes and runs of years are answered in words, and nothing is lost @soak', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await open(page)
  await openBuilder(page, 'As text')
  const text = scenarioText(page)
  const good = await text.inputValue()
  const paste = async (what: string) => {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), what)
    await text.focus()
    await press(page, 'ControlOrMeta+a', 'ControlOrMeta+v')
  }
  await paste(`{\n  // mine\n  "v": 1\n}`)
  await expect(text).toHaveAccessibleDescription(/^Line 2: a comment, which JSON does not have/)
  await paste('x'.repeat(3_000_000))
  await expect(text).toHaveAccessibleDescription(
    /^What you pasted has 3000000 characters, and 300000 are the most here/,
  )
  await expect(text).toHaveValue(/mine/)

  await paste(JSON.stringify({ ...(JSON.parse(good) as object), endMs: 1e12 }))
  await pressBuilder(page, 'Tidy up')
  await expect(text).toHaveValue(/\n {2}"endMs": 1000000000000/)
  await pressBuilder(page, 'Run it')
  await expect(notice(builder(page))).toContainText(/endMs has 1000000000000/)
})

test('on a phone, by finger: select, drag, long press, menu; nothing scrolls sideways @soak', async ({ browser }) => {
  const page = await machine(browser, phone)
  await open(page)
  await openBuilder(page)
  const bodyOf = (name: string) => middleOf(built(page, name).locator('.outer'))
  const touch = await finger(page)
  const s1 = await bodyOf('S1')
  await touch.down(s1)
  await touch.move({ x: s1.x + 20, y: s1.y + 20 })
  await touch.move({ x: s1.x + 70, y: s1.y + 60 })
  await touch.lift()
  expect((await bodyOf('S1')).x).toBeGreaterThan(s1.x + 40)

  await tap(page, built(page, 'S1').locator('.outer'))
  await expect(builder(page).getByRole('textbox', { name: 'Name' })).toHaveValue('S1')
  await tap(page, page.getByRole('button', { name: 'Menu of S1' }))
  await entry(page, 'Remove S1').tap()
  await expect(built(page, 'S1')).toHaveCount(0)

  const [left, right] = [await bodyOf('S3'), await bodyOf('S2')]
  await touch.down({ x: (left.x + right.x) / 2, y: left.y - 120 })
  await expect(entry(page, 'Add a server here')).toBeVisible()
  await touch.lift()
  await entry(page, 'Add a server here').tap()
  await expect(built(page, 'S1')).toBeVisible()
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await violations(page, '.builder')).toEqual([])
  }
  await expectWithinReach(page, 'building')
  await pressBuilder(page, 'Run it')
  await expect(builder(page)).toBeHidden()
  await expect(node(page, 'S1')).toBeVisible()
  await page.context().close()
})

test('what is asked, how far regions are apart and a run of the catalogue are settings like any other @soak', async ({
  page,
}) => {
  await open(page)
  await freeze(page, 'S3')
  await unfold(page, 'Script', 'Make it your own')
  await page.getByRole('button', { name: 'Change this scenario …' }).click()
  await expect(built(page, 'S1')).toBeVisible()
  const settings = builder(page).getByRole('region', { name: 'Settings' })
  for (const [name, region] of [
    ['S1', 'Oslo'],
    ['S2', 'Lima'],
  ] as const) {
    await built(page, name).locator('.outer').click()
    await settings.getByLabel('Region', { exact: true }).fill(region)
    await press(page, 'Enter')
  }
  await settings.getByRole('spinbutton', { name: 'Oslo – Lima', exact: true }).fill('230')
  await press(page, 'Enter')
  await expect(builtLink(page, 'S1', 'S2')).toHaveAccessibleName(/230/)
  await settings.getByRole('button', { name: 'Add a request' }).click()
  await settings
    .getByText(/once at/)
    .last()
    .click()
  await settings.getByRole('combobox', { name: 'When' }).last().selectOption('By chance (Poisson)')
  await expect(settings.getByText('2 a second on average')).toBeVisible()
  expect(await violations(page, '.builder')).toEqual([])
  await settings.getByRole('combobox', { name: 'Protocol' }).selectOption('raft')
  await expect(built(page, 'S1')).toHaveAccessibleName(/follower/)
  await settings.getByRole('button', { name: 'Start anew' }).click()
  await pressBuilder(page, 'Undo')
  await pressBuilder(page, 'Undo')
  await expect(built(page, 'S1')).not.toHaveAccessibleName(/follower/)
  await settings.getByRole('button', { name: 'Remove the script' }).click()

  // What was done to the run before is not lost without a word.
  await pressBuilder(page, 'Run it')
  await expect(builder(page)).toBeHidden()
  await expect(node(page, 'S3')).not.toHaveAccessibleName(/paused/i)
  await expect(notice(page)).toContainText('is kept as you left it')
  await expect(pauseButton(page)).toBeVisible()
})
