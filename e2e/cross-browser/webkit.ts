import { spawn } from 'node:child_process'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { root } from '../../scripts/process.mjs'
import { freePort } from '../freePort.ts'
import type { Size, Visitor } from './visitor.ts'

/** What is left of the window's bar, in pixels. */
const BAR = 36

/** Settings of GTK that make the window's bar small: as it is, no window is as narrow as a phone. */
async function withoutBar(): Promise<string> {
  const home = join(root, '.cache/gtk')
  await mkdir(join(home, 'gtk-3.0'), { recursive: true })
  const style = '* { min-width: 0; margin: 0; border-width: 0; padding: 0; font-size: 1px; }'
  await writeFile(join(home, 'gtk-3.0/gtk.css'), style)
  return home
}

/** WebKitGTK has Safari's engine. It speaks WebDriver (w3.org/TR/webdriver2), and draws on a screen of its own. */
export async function visitInWebKit(driver: string, { width, height }: Size): Promise<Visitor> {
  const port = await freePort()
  const args = ['-a', '-s', '-screen 0 1600x1000x24', driver, `--port=${port}`, '--host=127.0.0.1']
  // A process group of its own, so that the screen, the driver and the browser end together.
  const env = { ...process.env, XDG_CONFIG_HOME: await withoutBar() }
  const { pid } = spawn('xvfb-run', args, { detached: true, stdio: 'ignore', env })
  const end = () => pid !== undefined && process.kill(-pid)

  async function ask<T>(method: 'GET' | 'POST' | 'DELETE', path: string, body?: object): Promise<T> {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      ...(body && { body: JSON.stringify(body) }),
    })
    const { value } = (await response.json()) as { value: T }
    if (!response.ok) throw new Error(`WebKit, ${method} ${path}: ${JSON.stringify(value)}`)
    return value
  }

  try {
    await untilItAnswers(() => ask('GET', '/status'))
    const { sessionId } = await ask<{ sessionId: string }>('POST', '/session', { capabilities: {} })
    const session = `/session/${sessionId}`
    await ask('POST', `${session}/timeouts`, { implicit: 30_000 })
    await ask('POST', `${session}/window/rect`, { width, height: height + BAR })
    const find = (value: string) => ask<Record<string, string>>('POST', `${session}/element`, { using: 'xpath', value })
    return {
      go: (url) => ask('POST', `${session}/url`, { url }),
      click: async (place) => {
        // What is still coming into the page cannot be clicked yet.
        await untilItAnswers(async () => {
          const [id] = Object.values(await find(place))
          await ask('POST', `${session}/element/${id}/click`, {})
        })
      },
      type: async (characters) => {
        const actions = characters.split('').flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })))
        await ask('POST', `${session}/actions`, { actions: [{ type: 'key', id: 'keyboard', actions }] })
      },
      ask: (look, ...given) =>
        ask('POST', `${session}/execute/sync`, {
          script: `return (${String(look)})(...arguments)`,
          args: given,
        }),
      leave: async () => {
        await ask('DELETE', session).finally(end)
      },
    }
  } catch (error) {
    end()
    throw error
  }
}

async function untilItAnswers(ask: () => Promise<unknown>): Promise<void> {
  let refusal: unknown
  for (let tries = 0; tries < 100; tries++) {
    try {
      await ask()
      return
    } catch (error) {
      refusal = error
      await new Promise((resolve) => setTimeout(resolve, 100))
    }
  }
  throw new Error('The driver of WebKit does not answer', { cause: refusal })
}
