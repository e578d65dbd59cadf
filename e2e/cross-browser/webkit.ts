import { spawn } from 'node:child_process'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { root } from '../../scripts/process.mjs'
import { findFreePort } from '../free-port.ts'
import type { WindowSize, BrowserDriver } from './driver.ts'

/** The height of the browser toolbar after `writeCompactGtkConfig` has shrunk it. */
const TOOLBAR_HEIGHT_PX = 36

/** Writes GTK settings that shrink the toolbar, to allow phone-sized windows. Returns the config folder. */
async function writeCompactGtkConfig(): Promise<string> {
  const home = join(root, '.cache/gtk')
  await mkdir(join(home, 'gtk-3.0'), { recursive: true })
  const style = '* { min-width: 0; margin: 0; border-width: 0; padding: 0; font-size: 1px; }'
  await writeFile(join(home, 'gtk-3.0/gtk.css'), style)
  return home
}

/** Launches WebKitGTK (Safari's engine) under Xvfb and controls it over WebDriver (w3.org/TR/webdriver2). */
export async function launchWebKit(driverPath: string, size: WindowSize): Promise<BrowserDriver> {
  const port = await findFreePort()
  // The port also serves as the display number, because two workers could choose the same one with `xvfb-run -a`.
  const args = ['-n', `${port}`, '-s', '-screen 0 1600x1000x24', driverPath, `--port=${port}`, '--host=127.0.0.1']
  // Use a separate process group, so that Xvfb, the driver and the browser can be killed together.
  const env = { ...process.env, XDG_CONFIG_HOME: await writeCompactGtkConfig() }
  const { pid } = spawn('xvfb-run', args, { detached: true, stdio: 'ignore', env })
  const killProcesses = () => pid !== undefined && process.kill(-pid)

  async function request<T>(method: 'GET' | 'POST' | 'DELETE', path: string, body?: object): Promise<T> {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      ...(body && { body: JSON.stringify(body) }),
    })
    const { value } = (await response.json()) as { value: T }
    if (!response.ok) throw new Error(`WebKit, ${method} ${path}: ${JSON.stringify(value)}`)
    return value
  }

  try {
    await retry(() => request('GET', '/status'))
    const { sessionId } = await request<{ sessionId: string }>('POST', '/session', { capabilities: {} })
    const session = `/session/${sessionId}`
    const resize = ({ width, height }: WindowSize) =>
      request<void>('POST', `${session}/window/rect`, { width, height: height + TOOLBAR_HEIGHT_PX })
    await resize(size)
    const find = (value: string) =>
      request<Record<string, string>>('POST', `${session}/element`, { using: 'xpath', value })
    return {
      goto: (url) => request('POST', `${session}/url`, { url }),
      click: async (xpath) => {
        // Retry, because an element cannot be clicked while it is still appearing.
        await retry(async () => {
          const [id] = Object.values(await find(xpath))
          await request('POST', `${session}/element/${id}/click`, {})
        })
      },
      type: async (characters) => {
        const actions = characters.split('').flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })))
        await request('POST', `${session}/actions`, { actions: [{ type: 'key', id: 'keyboard', actions }] })
      },
      evaluate: (fn, ...fnArgs) =>
        request('POST', `${session}/execute/sync`, {
          script: `return (${String(fn)})(...arguments)`,
          args: fnArgs,
        }),
      resize,
      screenshot: async () => Buffer.from(await request<string>('GET', `${session}/screenshot`), 'base64'),
      close: async () => {
        await request('DELETE', session).finally(killProcesses)
      },
    }
  } catch (error) {
    killProcesses()
    throw error
  }
}

const retry = (action: () => Promise<unknown>): Promise<void> => expect(action).toPass({ intervals: [100] })
