import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, test as base, type Locator, type Page } from '@playwright/test'
import { root } from '../../scripts/process.mjs'
import { freePort } from '../freePort.ts'
import { choose } from './presentation.ts'

/** A room: the laptop that serves it, the wall, and the phones. */

/** The laptop's name in the hall's network. A page from there is no secure context, as none on plain http:// is. */
const LAPTOP = 'laptop.test'

interface Laptop {
  /** As the lecturer opens it. */
  readonly local: string
  readonly forPhones: string
  readonly broker: string
  kill(): Promise<void>
  start(): Promise<void>
}

/** What `npm start -- --classroom` serves, in a process that can be killed. It listens on this machine alone. */
async function laptopAt(port: number): Promise<Laptop> {
  const program = `import { createClassroomServer } from './scripts/classroom-server.mjs'
    import { listen } from './scripts/server.mjs'
    await listen(await createClassroomServer({ address: '${LAPTOP}' }), { port: ${port}, host: '127.0.0.1' })
    console.log('there')
    process.stdin.resume().on('end', () => process.exit())`
  let child: ReturnType<typeof spawn> | undefined
  const laptop: Laptop = {
    local: `http://127.0.0.1:${port}/`,
    forPhones: `http://${LAPTOP}:${port}/`,
    broker: `ws://127.0.0.1:${port}/room`,
    start: async () => {
      const started = spawn(process.execPath, ['--input-type=module', '-e', program], {
        cwd: root,
        stdio: ['pipe', 'pipe', 'inherit'],
      })
      child = started
      await once(started.stdout, 'data')
    },
    kill: async () => {
      if (child?.kill('SIGKILL')) await once(child, 'exit')
    },
  }
  await laptop.start()
  return laptop
}

export const test = base.extend<{ served: Laptop }>({
  launchOptions: [
    ({ launchOptions }, go) => {
      const named = [`--host-resolver-rules=MAP ${LAPTOP} 127.0.0.1`, '--no-proxy-server']
      return go({ ...launchOptions, args: [...(launchOptions.args ?? []), ...named] })
    },
    { scope: 'worker' },
  ],
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads from the pattern what a fixture needs
  served: async ({}, go) => {
    const laptop = await laptopAt(await freePort())
    await go(laptop)
    await laptop.kill()
  },
})

export const wall = (lecturer: Page): Locator => lecturer.getByRole('complementary', { name: 'The room' })
export const bars = (page: Page | Locator): Locator =>
  page.getByRole('list', { name: 'What the hall answered' }).first().getByRole('listitem')
export const room = (phone: Page): Locator => phone.getByRole('dialog', { name: 'The lecture’s room' })
export const inRoom = (phone: Page, name: string | RegExp): Locator => room(phone).getByRole('button', { name })

/** In presentation. */
export async function openRoomPanel(lecturer: Page): Promise<Locator> {
  await choose(lecturer, 'Let the hall take part')
  return lecturer.getByRole('dialog', { name: 'The hall takes part' })
}

/** Gives its four letters. */
export async function openRoom(lecturer: Page): Promise<string> {
  await (await openRoomPanel(lecturer)).getByRole('button', { name: 'Open a room' }).click()
  await expect(wall(lecturer)).toContainText('0 phones are here')
  return (await wall(lecturer).locator('.wall-code > [aria-hidden]').textContent()) ?? ''
}

export async function typeCode(phone: Page, code: string): Promise<void> {
  await room(phone).getByLabel('The code on the wall').fill(code)
  await inRoom(phone, 'Join').click()
}
