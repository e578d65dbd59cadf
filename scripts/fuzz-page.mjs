/** What strangers send, opened in the built page. */
import { chromium } from '@playwright/test'
import { resolve as resolvePath } from 'node:path'
import { findBrowser } from './find-browser.mjs'
import { root } from './process.mjs'
import { createSiteServer, listen } from './server.mjs'

/** @typedef {{ door: string, texts: string[] }} Sent */

/** What the page may need of the processor's time before it hears again. */
const SLOW_MS = 2000
const HANGS_MS = 5000
const SILENT_MS = 10_000
const VISIT_MS = 60_000
/** After it was opened, somebody looks around. */
const keys = ['End', 'h', 'g', 't', 'Home', 'ArrowRight', 'm', 'Escape']

/** @template T @param {Promise<T>} promise @param {number} ms @returns {Promise<T | undefined>} */
const within = (promise, ms) => {
  /** @type {ReturnType<typeof setTimeout>} */
  let timer
  const late = new Promise((resolve) => {
    timer = setTimeout(resolve, ms)
  })
  return Promise.race([promise, /** @type {Promise<undefined>} */ (late)]).finally(() => clearTimeout(timer))
}

export class Visitor {
  /** A page that hangs cannot be closed: its browser is ended as a process. @type {import('@playwright/test').BrowserServer | undefined} */
  server
  /** @type {import('@playwright/test').Browser | undefined} */
  browser

  /** @param {string} outDir what was built */
  async start(outDir = 'dist') {
    this.host = createSiteServer({ folder: resolvePath(root, outDir) })
    this.address = `http://127.0.0.1:${await listen(this.host, { port: 0, host: '127.0.0.1' })}/`
  }

  async stop() {
    await this.endBrowser()
    this.host?.close().closeAllConnections()
  }

  async endBrowser() {
    const { server } = this
    this.server = this.browser = undefined
    await within(server?.kill() ?? Promise.resolve(), 5000)
  }

  /** @param {Sent} sent @returns {Promise<{ problem: string, said?: string, longestMs?: number }>} */
  async open(sent) {
    const seen = await within(this.visit(sent), VISIT_MS)
    if (seen && !seen.problem) return seen
    await this.endBrowser()
    return seen ?? { problem: 'the page hangs, and nothing can be asked of it' }
  }

  /** @param {Sent} sent @returns {Promise<{ problem: string, said?: string, longestMs?: number }>} */
  async visit({ door, texts }) {
    if (!this.browser) {
      const executablePath = await findBrowser()
      this.server = await chromium.launchServer({
        ...(executablePath !== undefined && { executablePath }),
        args: ['--no-sandbox', '--disable-gpu'],
      })
      this.browser = await chromium.connect(this.server.wsEndpoint())
    }
    const context = await this.browser.newContext({
      viewport: { width: 1440, height: 900 },
      serviceWorkers: 'block',
    })
    const page = await context.newPage()
    /** @type {string[]} */
    const errors = []
    page.on('pageerror', (error) => errors.push((error.stack ?? error.message).slice(0, 1500)))
    page.on('crash', () => errors.push('the page crashed'))
    const session = await context.newCDPSession(page)
    await session.send('Performance.enable', { timeDomain: 'threadTicks' })
    await session.send('Debugger.enable')
    /** @type {string[]} */
    const stacks = []
    session.on('Debugger.paused', ({ callFrames }) => {
      stacks.push(
        callFrames
          .slice(0, 40)
          .map(({ functionName, location }) => `${functionName || '()'}:${location.lineNumber + 1}`)
          .join(' < '),
      )
      void session.send('Debugger.resume').catch(() => undefined)
    })
    let busyMs = 0
    let longestMs = 0
    let during = 'while it opens'
    let slowest = ''
    /** Asks what only the page's own thread can answer. */
    const listens = async () => {
      // Metrics alone are told in the midst of anything.
      const asked = session
        .send('Runtime.evaluate', { expression: '1' })
        .then(() => session.send('Performance.getMetrics'))
        .catch(() => undefined)
      let answer = await within(asked, 2500)
      const isLate = !answer
      if (isLate) {
        void session.send('Debugger.pause').catch(() => undefined)
        answer = await within(asked, SILENT_MS)
      }
      if (!answer) return false
      const now = 1000 * (answer.metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0)
      if (now - busyMs > longestMs) [longestMs, slowest] = [now - busyMs, during]
      // Whoever is stopped in the midst of something answers there, and is not yet done.
      if (!isLate) busyMs = now
      return now - busyMs < HANGS_MS
    }
    /** @param {number} ms */
    const watch = async (ms) => {
      for (const until = Date.now() + ms; Date.now() < until;) {
        if (!(await listens())) throw new Error(`hangs ${during}`)
        await new Promise((resolve) => {
          setTimeout(resolve, 60)
        })
      }
    }
    const stack = () => (stacks[0] ? `, in ${stacks[0]}` : '')
    /** What the page says of itself; watched meanwhile. @template T @param {() => T} what @returns {Promise<T>} */
    const ask = async (what) => {
      const asked = page.evaluate(what)
      asked.catch(() => undefined)
      for (;;) {
        const answer = await within(asked, 500)
        if (answer !== undefined) return answer
        if (!(await listens())) throw new Error(`hangs ${during}`)
      }
    }
    try {
      const [first = ''] = texts
      const isLink = door === 'link'
      void page.goto(`${this.address}${isLink ? first : ''}`).catch(() => undefined)
      const until = Date.now() + 25_000
      await watch(500)
      while (!(await ask(() => document.documentElement.dataset['ready'] !== undefined)) && Date.now() < until)
        await watch(200)
      if (!isLink) {
        await watch(500)
        longestMs = 0
        during = 'after it was given'
        void page.evaluate(give, { door, texts }).catch(() => undefined)
      }
      await watch(2500)
      // It may play for long, as long as it listens.
      for (
        let turns = 0;
        turns < 40 && (await ask(() => document.querySelector('[role=progressbar]') !== null));
        turns++
      )
        await watch(500)
      const said = await ask(() =>
        [...document.querySelectorAll('[role=alert]')]
          .map((each) => each.textContent)
          .join(' | ')
          .slice(0, 3000),
      )
      for (const key of said ? ['End'] : keys) {
        during = `after ${key}`
        void page.keyboard.press(key).catch(() => undefined)
        await watch(400)
      }
      const { letters, wide } = await ask(() => ({
        letters: document.body.innerText.trim().length,
        wide: document.documentElement.scrollWidth - innerWidth,
      }))
      const problem =
        (errors.length > 0 && `uncaught ${during}: ${errors[0]}`) ||
        (letters < 40 && `white: ${letters} letters are left`) ||
        (longestMs > SLOW_MS && `slow: ${Math.round(longestMs)} ms ${slowest}${stack()}`) ||
        (said.length > 1500 && `a notice of ${said.length} letters: ${said.slice(0, 200)}`) ||
        (wide > 2 && `the page is ${wide} px too wide`) ||
        ''
      return { problem, said: said.slice(0, 200), longestMs: Math.round(longestMs) }
    } catch (error) {
      return {
        problem: `${errors[0] ?? (error instanceof Error ? error.message.slice(0, 300) : String(error))}${stack()}`,
      }
    } finally {
      await within(context.close(), 3000)
    }
  }
}

/** In the page. @param {Sent} sent */
async function give({ door, texts }) {
  if (door === 'pasted') {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text', texts[0] ?? '')
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  } else if (door === 'kept') {
    const request = indexedDB.open('faultline')
    await new Promise((resolve) => request.addEventListener('success', resolve))
    const tables = ['works', 'slots', 'lectures']
    const transaction = request.result.transaction(tables, 'readwrite')
    for (const table of tables)
      transaction.objectStore(table).put({ ...JSON.parse(texts[0] ?? ''), id: 'a', isUnsaved: true })
    await new Promise((resolve) => transaction.addEventListener('complete', resolve))
    request.result.close()
    location.reload()
  } else if (door === 'message') {
    const frame = document.createElement('iframe')
    frame.src = `${location.pathname}?embed=1`
    document.body.append(frame)
    addEventListener(
      'message',
      ({ data }) => {
        if (data?.type === 'ready')
          for (const each of JSON.parse(texts[0] ?? '')) frame.contentWindow?.postMessage(each, '*')
      },
      { once: true },
    )
  } else {
    const dataTransfer = new DataTransfer()
    for (const [i, text] of texts.entries()) dataTransfer.items.add(new File([text], `file${i}.txt`))
    for (const type of ['dragenter', 'dragover', 'drop']) {
      document.body.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }))
    }
  }
}
