import { once } from 'node:events'
import { get } from 'node:http'
import { expect as expectSoon, type Page, type WebSocketRoute } from '@playwright/test'
import { connectAsync } from 'mqtt'
import { broadcastTopic } from '../src/runtime/classroom/room-code.ts'
import { encodeBroadcast } from '../src/runtime/classroom/messages.ts'
import { encodeLecture } from '../src/runtime/share-link/lecture-link.ts'
import { read } from './pages/qr-reader.ts'
import { violations } from './pages/measure.ts'
import { drawer, heading, machine, phone, press, projector, ready } from './pages/page.ts'
import { bars, inRoom, openRoom, openRoomPanel, room, test, typeCode, wall } from './pages/classroom.ts'
import { bytesOf, save } from './pages/share.ts'
import { killByKey } from './pages/stage.ts'
import { answers, goal, saying } from './pages/story.ts'
import { nextStop, toEnd } from './pages/time.ts'

/** The hall takes part: through the embedded broker, and by hands where there is none. */

test.use(projector)

/** Several pages and a broker share the machine, and some of them wait to connect again. */
const expect = expectSoon.configure({ timeout: 20_000 })

const QUESTION = 'Once the network is whole again, where is her write?'
const GOAL = 'Lose no write, with one more fault.'
const lecture = encodeLecture({
  lecture: 1,
  title: 'Replication',
  parts: [
    { scenario: 'E3', to: 1 },
    {
      scenario: 'E3',
      goal: { say: GOAL, reached: { expect: [{ measure: 'ackedLost', max: 0 }], faultsMax: 1 } },
    },
  ],
})

/** The first press plays, and the second is there at once. */
async function toQuestion(lecturer: Page): Promise<void> {
  await press(lecturer, 'PageDown', 'PageDown')
  await expect(answers(lecturer)).toBeVisible()
}

/** A PUBLISH packet of 128 to 16,383 bytes (MQTT 3.1.1 §3.3). */
function published(topic: string, text: string): Buffer {
  const rest = Buffer.concat([Buffer.of(0, topic.length), Buffer.from(topic + text)])
  return Buffer.concat([Buffer.of(0x30, 0x80 | (rest.length % 128), rest.length >> 7), rest])
}

const expectBars = (page: Page, counts: readonly number[]) =>
  expect(bars(page).locator('.bar-count > [aria-hidden]')).toHaveText(counts.map(String))

test('a phone scans the wall and votes, and one key shows what the hall believed', async ({
  page,
  browser,
  served,
}) => {
  test.slow()
  await page.goto(`${served.local}?theme=projector&scenario=E3`)
  await ready(page)
  // It made the server throw.
  await once(get(served.local, { path: 'http://[/' }), 'response')
  const code = await openRoom(page)
  const { text: address } = await read(page)
  expect(address).toMatch(new RegExp(`^${served.forPhones}\\?room=${code}[A-Z2-9]{12}$`))
  const ana = await machine(browser, phone)
  await ana.goto(address)
  expect(await ana.evaluate(() => 'subtle' in crypto)).toBe(false)
  await nextStop(page)
  await expect(room(ana).getByRole('heading')).toHaveText(QUESTION)
  await inRoom(ana, 'In a rollback file').tap()
  await expect(wall(page)).toContainText('1 of 1 have voted')
  await expect(bars(page)).toHaveCount(0)
  await press(page, 'Enter')
  await expect(wall(page)).toHaveText('1 of 1 had it.')
  await expectBars(page, [0, 1, 0, 0])
  await expect(room(ana)).toContainText('You had it.')
  await expect(room(ana)).not.toContainText('did not reach')
  // The hall has seen the answer by now.
  await press(page, 'PageUp')
  await expect(wall(page)).toContainText('This vote is closed.')
  await wall(page).getByRole('button', { name: 'Open it again' }).click()
  await expect(inRoom(ana, 'In a rollback file')).toHaveAttribute('aria-pressed', 'true')
  await ana.context().close()
})

test('a lecture with three phones outlives reloads, a dead broker and a forger @whole', async ({
  page,
  browser,
  served,
}) => {
  test.setTimeout(240_000)
  await page.goto(`${served.local}?theme=projector${lecture}`)
  await ready(page)
  const code = await openRoom(page)
  const { text: address } = await read(page)
  const [ana, ben, cem] = [await machine(browser, phone), await machine(browser, phone), await machine(browser, phone)]
  /** Cem's connection, for what an open broker would let through. */
  let toCem: WebSocketRoute | undefined
  await cem.routeWebSocket(/room$/, (socket) => {
    socket.connectToServer()
    toCem = socket
  })
  await Promise.all([ana.goto(address), ben.goto(`${served.forPhones}room`), cem.goto(address)])

  await test.step('a wrong code is answered in words, and the right one lets in', async () => {
    const wrong = code === 'ZZZZ' ? 'YYYY' : 'ZZZZ'
    await typeCode(ben, wrong)
    await expect(room(ben)).toContainText(`No room has the code ${wrong}.`)
    await typeCode(ben, code.toLowerCase())
    await expect(wall(page)).toContainText('3 phones are here')
  })

  await test.step('a vote that is changed counts once, also after reloads', async () => {
    await toQuestion(page)
    await inRoom(ana, 'In the database').tap()
    await inRoom(ben, 'In the database').tap()
    await inRoom(ana, 'In a rollback file').tap()
    await expect(wall(page)).toContainText('2 of 3 have voted')
    await Promise.all([ana.reload(), page.reload()])
    await expect(inRoom(ana, 'In a rollback file')).toHaveAttribute('aria-pressed', 'true')
    await expect(wall(page)).toContainText(code)
    await expect(wall(page)).toContainText('2 of 3 have voted')
    expect(await violations(ana, 'dialog')).toEqual([])
  })

  await test.step('a forged message is refused by the broker, and by a phone that gets it anyway', async () => {
    const forged = encodeBroadcast('A'.repeat(43), { v: 1, turn: Number.MAX_SAFE_INTEGER, since: 1, isOver: true })
    const forger = await connectAsync(served.broker, { reconnectPeriod: 0 })
    forger.publish(broadcastTopic(code), forged, { qos: 1, retain: true })
    await expect.poll(() => forger.connected).toBe(false)
    forger.end(true)
    toCem?.send(published(broadcastTopic(code), forged))
    await expect(room(cem)).toContainText('One message was dropped')
    await expect(room(cem).getByRole('heading')).toHaveText(QUESTION)
  })

  await test.step('a vote that is cast while the broker is dead counts when it is back', async () => {
    await served.kill()
    await expect(wall(page)).toContainText('The broker does not answer.')
    await expect(room(cem)).toContainText('The connection is lost.')
    await inRoom(cem, 'On S1 only').tap()
    await served.start()
    await expect(wall(page)).toContainText('3 of 3 have voted')
    await nextStop(page)
    await expect(wall(page)).toHaveText('1 of 3 had it.')
    await expectBars(page, [1, 1, 1, 0])
    await expectBars(ben, [1, 1, 1, 0])
    await expect(room(ben)).toContainText('S2 and S3 are a majority')
    expect([...(await violations(ben, 'dialog')), ...(await violations(page, '.wall, .hall-bars'))]).toEqual([])
  })

  await test.step('one phone follows the lecturer, and another breaks its own run', async () => {
    await inRoom(ben, 'Follow the lecturer').tap()
    await expect(room(ben)).toBeHidden()
    await expect(heading(ben)).toHaveText('Safe mode isn’t')
    await expect(saying(ben)).toContainText('No. The right answer is “In a rollback file')
    await inRoom(cem, 'Break it yourself').tap()
    await expect(cem.getByText('This run is your own.')).toBeVisible()
    await killByKey(cem, 'S2')
    await expect(cem.locator('.toast')).toContainText('Crash S2')
  })

  await test.step('the exercise opens on every phone, and what is handed in comes back as a table', async () => {
    await nextStop(page)
    for (const each of [ana, ben, cem]) await expect(saying(each)).toContainText(GOAL)
    await killByKey(ana, 'S3')
    await toEnd(ana)
    await goal(ana).getByRole('button', { name: 'Hand in' }).tap()
    const form = drawer(ana, 'Hand in')
    await form.getByLabel('Your name').fill('Ana')
    await form.getByRole('button', { name: 'Hand in to your lecturer' }).tap()
    await expect(form).toContainText('Your lecturer has it.')
    await expect(wall(page)).toContainText('1 has handed in')
    await (await openRoomPanel(page)).getByRole('button', { name: 'Show the marks' }).click()
    await expect(drawer(page, 'Marks').getByRole('listitem')).toHaveText([/Ana.*✓ Reached/])
    expect((await bytesOf(await save(page, 'Save as CSV'))).toString('utf8')).toContain('"1","Ana","yes"')
    await press(page, 'Escape')
  })

  await test.step('the votes are saved, and the room is empty once it is closed', async () => {
    const panel = await openRoomPanel(page)
    await panel.getByRole('button', { name: 'Save the votes with the lecture' }).click()
    await expect(page.locator('.toast')).toContainText('The votes are saved with the lecture')
    await panel.getByRole('button', { name: 'Close the room' }).click()
    await expect(ben.getByText('Your lecturer has closed the room.')).toBeVisible()
    await cem.goto(address)
    await expect(room(cem)).toContainText(`No room has the code ${code}.`)
  })
  for (const each of [ana, ben, cem]) await each.context().close()
})

test('without a broker nothing is sent, and hands are counted @whole', async ({ page }) => {
  const sockets: string[] = []
  page.on('websocket', (socket) => sockets.push(socket.url()))
  await page.goto('/?theme=projector&scenario=E3')
  await ready(page)
  const panel = await openRoomPanel(page)
  await expect(panel).toContainText('This copy of Faultline has no broker')
  await panel.getByLabel('Count hands').check()
  await press(page, 'Escape')
  await nextStop(page)
  await page.getByLabel('Hands for answer 1').fill('30')
  await page.getByLabel('Hands for answer 2').fill('12')
  await press(page, 'Enter')
  await expect(wall(page)).toHaveText('12 of 42 had it.')
  await expectBars(page, [30, 12, 0, 0])
  expect(sockets).toEqual([])
})
