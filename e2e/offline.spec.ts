import { pathToFileURL } from 'node:url'
import { expect, test, type Page } from '@playwright/test'
import corpus from '../src/runtime/share-link/corpus.json' with { type: 'json' }
import { host, nextBuild, type Answer, type Host } from './host.ts'
import { checkFile, checkVerdict, openScenario } from './pages/library.ts'
import { playMany } from './pages/batch.ts'
import { hasVisited, machine, open, openDrawer, ready } from './pages/page.ts'
import { bytesOf, respond, save, shared } from './pages/share.ts'
import { promiseOf } from './pages/inspector.ts'
import { expectDown, kill } from './pages/stage.ts'
import { nextEvent, now, playToTheEnd, toEnd } from './pages/time.ts'

test.beforeEach(({ context }) => hasVisited(context))

/** Without a network. */

test.describe('as one file, from a stick', () => {
  /** Nothing is asked of any server, and nothing is complained about. */
  async function openFile(page: Page, path: string): Promise<readonly string[]> {
    const complaints: string[] = []
    page.on('console', (message) => complaints.push(message.text()))
    page.on('pageerror', ({ message }) => complaints.push(message))
    page.on('request', (request) => {
      if (!/^(file|data|blob):/.test(request.url())) complaints.push(request.url())
    })
    await page.context().setOffline(true)
    await page.goto(pathToFileURL(path).href)
    await ready(page)
    return complaints
  }

  test('a page that was sent opens and plays on, a hundred runs are played, a picture is saved, a history is checked', async ({
    page,
    browser,
  }) => {
    test.slow()
    await open(page)
    await nextEvent(page)
    const made = await shared(page)
    await openDrawer(page, 'Share')
    const sent = await save(page, 'Save as a page to send')
    const path = test.info().outputPath(sent.suggestedFilename())
    await sent.saveAs(path)

    const other = await machine(browser)
    const complaints = await openFile(other, path)
    expect(await now(other)).toBe(await now(page))
    expect((await shared(other)).checksum).toBe(made.checksum)
    await playToTheEnd(other)
    await expect(promiseOf(other, 'Acknowledged writes survive')).toContainText('broken')
    await playMany(other, '100')
    await openDrawer(other, 'Share')
    const svg = await bytesOf(await save(other, 'Save the stage as SVG'))
    expect(svg.toString('utf8')).toContain('url(data:font/woff2;base64,')
    await checkFile(other, {
      name: 'a.edn',
      mimeType: 'text/plain',
      buffer: Buffer.from(
        '{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}',
      ),
    })
    await expect(checkVerdict(other)).toHaveText('Linearizable')
    expect(complaints).toEqual([])
    await other.context().close()
  })
})

test.describe('a second visit, under a path', () => {
  test.use({ serviceWorkers: 'allow' })

  let there: Host
  test.beforeEach(async () => {
    there = await host()
  })
  test.afterEach(() => there.close())

  async function visit(page: Page): Promise<void> {
    await page.goto(there.address)
    await ready(page)
    await page.evaluate(() => navigator.serviceWorker.ready)
  }
  const entryOf = (page: Page) =>
    page.evaluate(() => document.querySelector<HTMLScriptElement>('script[type="module"]:last-of-type')?.src ?? '')
  const caches = (page: Page) => page.evaluate(async () => (await window.caches.keys()).length)

  const login = '<!doctype html><title>Welcome to our Wi-Fi</title><input type="password">'
  const html = { 'content-type': 'text/html' }
  const portal = (response: Parameters<Answer>[0]) => response.writeHead(200, html).end(login)

  test('needs no network: another scenario, many runs, another address @soak', async ({ page, context }) => {
    test.slow()
    await visit(page)
    await context.setOffline(true)
    there.close()
    await page.reload()
    await ready(page)
    await openScenario(page, 'Split votes')
    await playMany(page, '100')
    await page.keyboard.press('Escape')
    await page.goto(`${there.address}?theme=dark`)
    await ready(page)
  })

  test('needs none for the workshop or a program’s link, which the first visit did not open @soak', async ({
    page,
    context,
  }) => {
    test.slow()
    await visit(page)
    await context.setOffline(true)
    there.close()
    await page.goto(`${there.address}?workshop`)
    await expect(page.getByRole('region', { name: 'Verdict' })).toContainText('Shortest story', {
      timeout: 40_000,
    })
    const { link } = corpus.find(({ name }) => name.startsWith('a program that draws numbers')) ?? {}
    await page.goto('about:blank')
    await page.goto(`${there.address}${link}`)
    await ready(page)
    await toEnd(page)
    await expect(page.getByText(/S1 died in line 7 of the program/).first()).toBeVisible()
  })

  test('an update is told, comes with a reload, and leaves the run that is open alone @whole', async ({ page }) => {
    test.slow()
    await visit(page)
    const before = await entryOf(page)
    expect(await caches(page)).toBe(1)

    there.serve(nextBuild())
    await nextEvent(page, 3)
    await kill(page, 'S2')
    const at = await now(page)
    await page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.update())
    // All of it is loaded first.
    await expect(page.getByText('A newer version is ready')).toBeVisible({ timeout: 30_000 })
    // It waits; what this page has not loaded yet still comes from its own version.
    expect(await page.evaluate(async () => Boolean((await navigator.serviceWorker.getRegistration())?.waiting))).toBe(
      true,
    )
    expect(await now(page)).toBe(at)
    await openDrawer(page, 'Many runs')

    await page.reload()
    await ready(page)
    expect(await entryOf(page)).not.toBe(before)
    expect(await now(page)).toBe(at)
    await expectDown(page, 'S2')
    await expect
      .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.waiting))
      .toBeNull()
    await expect(page.getByText('A newer version is ready')).toHaveCount(0)
    expect(await caches(page)).toBe(2)

    there.answerBy(portal)
    await page.reload()
    await ready(page)
  })

  test('whatever answers in place of the page, the one that is kept is shown @soak', async ({ page }) => {
    test.slow()
    await visit(page)
    const answers: Readonly<Record<string, Answer>> = {
      'a host that is down': (response) => response.writeHead(503, html).end('<title>Faultline</title>'),
      'a login': portal,
      'a login at another address here': (response, path) =>
        path.endsWith('/login') ? portal(response) : response.writeHead(302, { location: '/login' }).end(),
      'a login elsewhere': (response) => response.writeHead(302, { location: 'http://login.localhost:1/' }).end(),
    }
    for (const [name, answer] of Object.entries(answers)) {
      await test.step(name, async () => {
        there.answerBy(answer)
        await page.reload()
        await ready(page)
      })
    }
    there.answerBy(undefined)
    there.serve(nextBuild())
    const before = await entryOf(page)
    await page.reload()
    await ready(page)
    expect(await entryOf(page)).not.toBe(before)

    there.answerBy(portal)
    await page.reload()
    await respond(page, 'Show what answers')
    await expect(page).toHaveTitle('Welcome to our Wi-Fi')
  })

  test('where the host leads on to the page, or has another one in its place, that is shown @soak', async ({
    page,
  }) => {
    await visit(page)
    there.serve(nextBuild())
    const before = await entryOf(page)
    there.answerBy((response, path, pass) =>
      path.endsWith('index.html') ? response.writeHead(301, { location: './' }).end() : pass(),
    )
    await page.goto(`${there.address}index.html`)
    await ready(page)
    expect(page.url()).toBe(there.address)
    expect(await entryOf(page)).not.toBe(before)

    there.answerBy((response, path) =>
      path.endsWith('/')
        ? response.writeHead(200, html).end('<title>Another course</title>')
        : response.writeHead(404).end(),
    )
    await page.goto(there.address)
    await expect(page).toHaveTitle('Another course')
  })

  test('a login that answers while the page is being kept is not kept in its place @soak', async ({ page }) => {
    test.slow()
    await page.goto(there.address)
    await ready(page)
    const asked: string[] = []
    there.answerBy((response, path, pass) => {
      asked.push(path)
      return path.endsWith('sw.js') ? pass() : portal(response)
    })
    await expect.poll(() => asked.length, { timeout: 30_000 }).toBeGreaterThan(100)
    await page.waitForTimeout(1000)
    const logins = await page.evaluate(async () => {
      const kept = await Promise.all(
        (await window.caches.keys()).map(async (name) => {
          const cache = await window.caches.open(name)
          const answers = await Promise.all((await cache.keys()).map((request) => cache.match(request)))
          return Promise.all(answers.map(async (answer) => (await answer?.text()) ?? ''))
        }),
      )
      return kept.flat().filter((text) => text.includes('Wi-Fi')).length
    })
    expect(logins).toBe(0)
    there.answerBy(undefined)
    await page.reload()
    await ready(page)
    await page.evaluate(() => navigator.serviceWorker.ready)
    there.answerBy(portal)
    await page.reload()
    await ready(page)
  })

  test('it can be installed @soak', async ({ page }) => {
    await visit(page)
    const session = await page.context().newCDPSession(page)
    const { errors } = await session.send('Page.getAppManifest')
    expect(errors).toEqual([])
    const { installabilityErrors } = await session.send('Page.getInstallabilityErrors')
    // A window that is not to be remembered can install nothing.
    expect(installabilityErrors.map(({ errorId }) => errorId).filter((id) => id !== 'in-incognito')).toEqual([])
  })

  test('what is embedded keeps nothing @soak', async ({ page }) => {
    await page.goto(`${there.address}?embed=1`)
    await ready(page)
    await page.waitForTimeout(2500)
    expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0)
  })
})
