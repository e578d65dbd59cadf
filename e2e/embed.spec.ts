import { readFile } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { dirname, extname, join, normalize } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test, type Page } from '@playwright/test'
import { frame, frameAnswers, frameButton, frameClock, frameNext } from './pages/embed.ts'
import { violations } from './pages/measure.ts'
import { notice, open, openDrawer, ready } from './pages/page.ts'
import { embedCode, shared } from './pages/share.ts'
import { history } from './pages/inspector.ts'
import { expectDown, node } from './pages/stage.ts'
import { answers, question } from './pages/story.ts'
import { clock, nextEvent, nextStop, now } from './pages/time.ts'

/** Faultline within other people's pages. */

test.describe('the example page', () => {
  const said = (page: Page) => page.getByRole('list').last()

  test('plays it, hears what happens and what breaks, and its own address is left alone @whole', async ({ page }) => {
    await page.goto('/embed-example.html')
    const { url, entries } = await page.evaluate(() => ({ url: location.href, entries: history.length }))
    await expect(said(page)).toContainText('Ready: ')
    await expect(frame(page).getByRole('banner')).toHaveCount(0)
    await expect(frame(page).getByRole('complementary')).toHaveCount(0)

    await page.getByRole('button', { name: 'Play' }).click()
    await expect(frameButton(page, 'Pause')).toBeVisible()
    await page.getByRole('button', { name: 'Pause' }).click()
    await expect(frameButton(page, 'Play')).toBeVisible()
    await expect.poll(async () => Number(await page.locator('#time').textContent())).toBeGreaterThan(0)

    await page.getByRole('button', { name: 'To the cut' }).click()
    await expect(frameClock(page)).toHaveAttribute('aria-valuenow', '3050')
    await page.getByRole('button', { name: 'Crash S2' }).click()
    await expect(said(page)).toContainText('S2 crashes')
    await expectDown(frame(page), 'S2')
    await page.getByRole('button', { name: 'Crash S2' }).click()

    // What its question is about is another run by now: nothing holds it before a promise breaks.
    await node(frame(page), 'S1').press('End')
    await expect(page.locator('#standing')).toContainText('is broken')

    await page.getByRole('button', { name: 'Split votes' }).click()
    await expect(said(page)).toContainText('Ready: Split votes')
    expect(await page.evaluate(() => ({ url: location.href, entries: history.length }))).toEqual({
      url,
      entries,
    })
    // Nor does the frame write its own address.
    expect(page.frames()[1]?.url()).not.toContain('#')
  })

  test('what comes next opens in another tab, at this moment, and the frame stays what it is @soak', async ({
    page,
  }) => {
    await page.goto('/embed-example.html')
    await frame(page).locator('html[data-ready]').waitFor()
    await node(frame(page), 'S1').press('PageDown')
    await frameAnswers(page).getByRole('button', { name: 'It commits' }).click()
    await node(frame(page), 'S1').press('End')
    await expect(frameNext(page)).toContainText('The fix: OK only once a majority has it.')
    // Nothing that needs the whole page is among them.
    await expect(frameNext(page).getByRole('button')).toHaveText([
      'Play again',
      'Back to the timeline',
      'Where this happened for real',
    ])
    const address = page.frames()[1]?.url()
    for (const name of ['Go on in Faultline, in a new tab', 'Open in Faultline']) {
      const [whole] = await Promise.all([
        page.context().waitForEvent('page'),
        frame(page).getByRole('link', { name }).click(),
      ])
      await ready(whole)
      await expect(whole.getByRole('banner')).toBeVisible()
      await whole.getByRole('button', { name: 'Back to the timeline' }).click()
      await expect.poll(() => now(whole)).toBe(12_000)
      await whole.close()
    }
    expect(page.frames()[1]?.url()).toBe(address)
    await frameNext(page).getByRole('button', { name: 'Back to the timeline' }).click()
    await expect(frameClock(page)).toHaveAttribute('aria-valuenow', '12000')
  })
})

test.describe('a slide of reveal.js, on another site', () => {
  const reveal = dirname(fileURLToPath(import.meta.resolve('reveal.js')))
  let server: Server
  const slides = (address: string) => `<!doctype html><title>Slides</title>
    <link rel="stylesheet" href="/reveal.css">
    <div class="reveal"><div class="slides">
      <section><h1>First</h1></section>
      <section><iframe data-src="${address}" title="Faultline" width="640" height="400"></iframe></section>
    </div></div>
    <script type="module">
      import Reveal from '/reveal.mjs'
      const heard = (window.heard = [])
      addEventListener('message', ({ data }) => data?.faultline && heard.push(data))
      const deck = new Reveal({ hash: true, width: 700, height: 500 })
      deck.initialize().then(() => { window.deck = deck })
    </script>`
  test.beforeAll(async () => {
    server = createServer((request, response) => {
      const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost')
      if (pathname === '/') {
        response.setHeader('content-type', 'text/html')
        response.end(slides(searchParams.get('frame') ?? ''))
        return
      }
      const types: Record<string, string> = { '.mjs': 'text/javascript', '.css': 'text/css' }
      response.setHeader('content-type', types[extname(pathname)] ?? 'text/plain')
      readFile(join(reveal, normalize(pathname))).then(
        (file) => response.end(file),
        () => response.writeHead(404).end(),
      )
    }).listen(0, '127.0.0.1')
    await new Promise((resolve) => {
      server.once('listening', resolve)
    })
  })
  test.afterAll(() => {
    server.close()
  })
  const site = () => `http://127.0.0.1:${(server.address() as AddressInfo).port}`

  interface Heard {
    readonly type: string
    readonly message?: string
    readonly holds?: boolean
  }
  const heard = (page: Page, type: string) =>
    page.evaluate(
      (wanted) => (window as unknown as { heard: Heard[] }).heard.filter((one) => one.type === wanted),
      type,
    )
  const tell = (page: Page, message: object) =>
    page.evaluate((said) => {
      document.querySelector('iframe')?.contentWindow?.postMessage({ faultline: 1, ...said }, '*')
    }, message)

  async function openSlide(page: Page, baseURL: string | undefined, query = ''): Promise<void> {
    const address = `${baseURL ?? ''}?embed=1&amp;controls=0&amp;theme=light${query}`
    await page.goto(`${site()}/?frame=${encodeURIComponent(address)}`)
    await page.waitForFunction(() => 'deck' in window)
    await page.keyboard.press('ArrowRight')
    await expect(page).toHaveURL(/#\/1$/)
    await frame(page).locator('html[data-ready]').waitFor()
    // reveal.js may load the frame once more: the picture that is there before the page does not count.
    await expect(node(frame(page).locator('#root'), 'S1')).toBeVisible()
  }

  test('ready, play, events, a refused act, a verdict', async ({ page, baseURL }) => {
    await openSlide(page, baseURL, `&amp;origin=${site()}`)
    await expect.poll(() => heard(page, 'ready')).toHaveLength(1)
    const url = page.url()
    await expect(frameButton(page, 'Play')).toHaveCount(0)

    await tell(page, { type: 'play' })
    await expect.poll(async () => (await heard(page, 'time')).length).toBeGreaterThan(3)
    await tell(page, { type: 'intervene', line: { do: 'crash', node: 'nobody' } })
    await expect.poll(() => heard(page, 'error')).toHaveLength(1)
    expect((await heard(page, 'error'))[0]?.message).toContain('nobody')
    await expect.poll(() => heard(page, 'event'), { timeout: 15_000 }).not.toHaveLength(0)

    // The first question is passed by, then the end.
    await tell(page, { type: 'seek', ms: 4000 })
    await tell(page, { type: 'play' })
    await tell(page, { type: 'seek', ms: 9000 })
    await expect
      .poll(async () => (await heard(page, 'verdict')).filter(({ holds }) => holds === false).length)
      .toBeGreaterThan(0)
    expect(page.url()).toBe(url)
  })

  test('a page of another origin than the named one is neither heard nor spoken to', async ({ page, baseURL }) => {
    await openSlide(page, baseURL, '&amp;origin=https://elsewhere.example')
    await tell(page, { type: 'seek', ms: 1000 })
    await page.waitForTimeout(300)
    expect(await heard(page, 'ready')).toHaveLength(0)
    await expect(node(frame(page), 'S1')).toHaveAccessibleName(/S1/)
    await expect(frame(page).getByRole('button', { name: 'Play' })).toBeVisible()
  })

  test('a window beside it is not heard @soak', async ({ page, baseURL }) => {
    await openSlide(page, baseURL)
    await expect.poll(() => heard(page, 'ready')).toHaveLength(1)
    await page.evaluate(() => {
      const beside = document.body.appendChild(document.createElement('iframe'))
      const script = beside.contentDocument?.createElement('script')
      if (!script) throw new Error('It has a document of its own')
      script.textContent = `parent.document.querySelector('.slides iframe').contentWindow.postMessage({ faultline: 1, type: 'seek', ms: 1000 }, '*')`
      beside.contentDocument?.body.append(script)
    })
    await page.waitForTimeout(300)
    expect(await heard(page, 'time')).toHaveLength(1)
    await tell(page, { type: 'seek', ms: 1000 })
    await expect.poll(() => heard(page, 'time')).toHaveLength(2)
  })
})

test('the code that Share offers opens at the moment that is shown @whole', async ({ page, context }) => {
  await open(page)
  await nextEvent(page)
  const { link } = await shared(page)
  const at = await now(page)
  await openDrawer(page, 'Share')
  await page.getByRole('combobox', { name: 'Look' }).selectOption('Dark')
  await page.getByRole('checkbox', { name: 'Controls' }).uncheck()
  expect(await embedCode(page).inputValue()).toContain(`?embed=1&amp;controls=0&amp;theme=dark${link}`)

  await page.getByRole('checkbox', { name: 'Controls' }).check()
  const whole = await embedCode(page).inputValue()
  const blog = await context.newPage()
  await blog.route('**/blog.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: `<!doctype html><title>Blog</title>${whole}` }),
  )
  await blog.goto('/blog.html')
  await expect(frameClock(blog)).toHaveAttribute('aria-valuenow', String(at))
  await frameButton(blog, 'Play').click()
  await expect(frameClock(blog)).not.toHaveAttribute('aria-valuenow', String(at))
  await expect(blog).toHaveURL(/blog\.html$/)
})

test('what its address asks for and it does not know it does without; a link that cannot be opened is told in words @whole', async ({
  page,
}) => {
  const complaints: string[] = []
  page.on('console', (message) => complaints.push(message.text()))
  page.on('pageerror', ({ message }) => complaints.push(message))
  await open(page, '?embed=1&scenario=Z99&variant=none&theme=pink&controls=perhaps&autoplay=yes&lang=tlh')
  await expect(clock(page)).toBeVisible()
  await expect(page).toHaveTitle(/Faultline/)
  await expect(notice(page)).toContainText('There is no scenario “Z99”')
  expect(complaints).toEqual([])
  await open(page, '?embed=1#hello')
  await expect(notice(page)).toContainText('not a Faultline link')
})

for (const [width, height, leastStage] of [
  [640, 400, 140],
  [400, 300, 54],
  [320, 480, 140],
] as const) {
  test(`in ${width} × ${height} a question shows all its answers, and nothing scrolls @soak`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    for (const query of ['&theme=dark', '&scenario=E1&controls=0', '&lang=ar-XB', '&scenario=F2']) {
      await open(page, `?embed=1${query}`)
      expect(await violations(page), query).toEqual([])
      await nextStop(page)
      await expect(question(page)).toBeInViewport({ ratio: 1 })
      await expect(answers(page)).toBeVisible()
      const options = await answers(page).getByRole('button').all()
      expect(options.length).toBeGreaterThanOrEqual(4)
      for (const option of options) await expect(option, query).toBeInViewport({ ratio: 1 })
      const { beyond, stage } = await page.evaluate(() => {
        const { scrollWidth } = document.documentElement
        const hidden = ['.page-caption', '.page-timeline'].map((part) => {
          const { scrollHeight, clientHeight } = document.querySelector(part)!
          return Math.max(0, scrollHeight - clientHeight)
        })
        return {
          beyond: [...hidden, scrollWidth - innerWidth],
          stage: document.querySelector('.stage')!.getBoundingClientRect().height,
        }
      })
      expect(beyond, query).toEqual([0, 0, 0])
      expect(stage, query).toBeGreaterThanOrEqual(query === '&theme=dark' ? leastStage : 54)
      expect(await violations(page), query).toEqual([])
    }
  })
}
