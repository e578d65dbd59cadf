import { truncate, writeFile } from 'node:fs/promises'
import { expect, test, type Page } from '@playwright/test'
import { fixturePath, hasTestData, testDataPath, testDataTitle } from '../src/testing/test-data.ts'
import { checkFile, checkVerdict, checkView, histories, traceView } from './pages/library.ts'
import { violations } from './pages/measure.ts'
import { dropFile, dropFiles, laptop, machine, notice, open, openDrawer, phone, press, tabTo } from './pages/page.ts'
import { bytesOf, save } from './pages/share.ts'
import { inspector, promiseOf, unfold } from './pages/inspector.ts'
import { choose, node } from './pages/stage.ts'
import { nextEvent, now, playToTheEnd, step, stepUntil, toEnd, toStart } from './pages/time.ts'

/** A history file on the page: read, judged, looked at, and no simulation in it. */

const jepsen = (...lines: readonly string[]) =>
  lines.map((line) => `INFO  jepsen.util - ${line.replaceAll(' ', '\t')}`).join('\n')

/** The read of line 10 is answered 2, after the cas to 3 of line 8 was done. */
const stale = jepsen(
  '0 :invoke :write 1',
  '0 :ok :write 1',
  '1 :invoke :read nil',
  '2 :invoke :write 2',
  '2 :ok :write 2',
  '1 :ok :read 1',
  '0 :invoke :cas [2,3]',
  '0 :ok :cas [2,3]',
  '3 :invoke :read nil',
  '3 :ok :read 2',
  '1 :invoke :write 4',
  '1 :info :write 4',
)

const operation = (call: number, ret: number, rest: object) => ({
  p: call,
  k: 'x',
  call,
  ret,
  status: 'ok',
  ...rest,
})
const written = operation(0, 1, { f: 'write', v: 1 })
const history = (id: string, seen: number, more: object = {}) =>
  JSON.stringify({
    id,
    model: 'register',
    initial: null,
    ...more,
    ops: [written, operation(2, 3, { f: 'read', out: seen })],
  })

/** Write skew: each read what the other was about to change. */
const skewed = `{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 1]]}
{:process 0, :type :ok, :f :txn, :value [[:r :x []] [:append :y 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :y []] [:append :x 1]]}
{:process 2, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
{:process 2, :type :ok, :f :txn, :value [[:r :x [1]] [:r :y [1]]]}`

const fileOf = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })

const stale10 = 'Not linearizable since line 10'

test('a chosen log shows since which line it is not linearizable, a dropped one too, and the run waits behind it', async ({
  page,
}) => {
  await open(page)
  await nextEvent(page)
  const at = await now(page)
  await checkFile(page, fileOf('etcd.log', stale))
  await expect(checkVerdict(page)).toHaveText(stale10)
  await expect(checkView(page).getByRole('list', { name: 'Lines of the file' })).toContainText(':read\t2')
  await press(page, 'ArrowRight', 'Escape')
  await expect(checkView(page)).toHaveCount(0)
  expect(await now(page)).toBe(at)
  await expect(page.getByRole('button', { name: 'Library' })).toBeFocused()

  const target = page.getByText('Drop the file here')
  await dropFile(page, 'etcd.log', stale, ['dragenter', 'dragover'])
  await expect(target).toBeVisible()
  await dropFile(page, 'etcd.log', stale)
  await expect(target).toHaveCount(0)
  await expect(checkVerdict(page)).toHaveText(stale10)
  // What cannot be read changes nothing.
  await dropFile(page, 'odd.log', jepsen('0 :invoke :read nil', '1 :ok :read 1'))
  await expect(notice(page).last()).toContainText('odd.log, line 2')
  await expect(checkVerdict(page)).toHaveText(stale10)
})

test('what cannot be read is told with line and column, what is too large with a remedy; words are no file @whole', async ({
  page,
}, info) => {
  const large = info.outputPath('large.edn')
  await writeFile(large, '')
  await truncate(large, 65 * 1024 * 1024)
  await open(page)
  await checkFile(page, fileOf('cut.edn', '[{:process 0, :type :invoke, :f :read, :value nil}\n {:process 0, :type'))
  await expect(notice(page)).toContainText(/cut\.edn, line 2, column \d+: .*expected/)
  await expect(checkView(page)).toHaveCount(0)
  await checkFile(page, large)
  await expect(notice(page).last()).toContainText('65 MiB')
  await expect(notice(page).last()).toContainText('npm run -s check')

  const isTaken = await page.evaluate(() => {
    const dataTransfer = new DataTransfer()
    dataTransfer.setData('text/plain', 'words')
    const event = new DragEvent('dragover', { dataTransfer, bubbles: true, cancelable: true })
    return !document.body.dispatchEvent(event)
  })
  expect(isTaken).toBe(false)
})

test('a log with vector clocks opens as a trace; what cannot be read is left out only when asked; its link opens it elsewhere', async ({
  page,
}) => {
  const clocked = ['a {"a":1} asks', 'b {"b":1} sleeps', 'b {"b":2,"a":1} is woken', 'b {"b":2} again'].join('\n')
  await open(page)
  await dropFile(page, 'mine.log', clocked)
  await expect(notice(page)).toContainText('mine.log, line 4: event 2 of b stands in line 3 already')
  await expect(traceView(page)).toHaveCount(0)
  await notice(page).getByRole('button', { name: 'Leave it out' }).click()
  await traceView(page).getByLabel('Find events').fill('woken')
  await traceView(page).getByRole('listitem').getByRole('button', { name: 'b: is woken' }).click()
  await expect(traceView(page)).toContainText('2 events may have influenced it')
  expect(await violations(page, 'dialog')).toEqual([])
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await traceView(page).getByRole('button', { name: 'Link to this trace' }).click()
  await traceView(page).getByRole('button', { name: 'Copy link' }).click()
  await expect(traceView(page)).toContainText('The link is copied')
  const address = await page.evaluate(() => navigator.clipboard.readText())
  await press(page, 'Escape')
  await expect(traceView(page)).toHaveCount(0)

  await page.goto('about:blank')
  await open(page, address.slice(address.indexOf('#')))
  await expect(traceView(page).getByRole('listitem')).toHaveText(['a: asks', 'b: sleeps', 'b: is woken'])
})

test('the logs of several processes open as one trace; a question stands in front of it, and what is opened then takes its place @whole', async ({
  page,
}) => {
  await open(page)
  await dropFiles(page, {
    'a.log': 'a {"a":1} asks\na {"a":2,"b":1} is told',
    'b.log': 'b {"b":1,"a":1} answers',
  })
  await expect(traceView(page)).toContainText('3 events of 2 hosts')
  await dropFile(page, 'runs.log', '=== one ===\na {"a":1} asks\n=== two ===\na {"a":1} sleeps')
  await notice(traceView(page)).getByRole('button', { name: 'two' }).click()
  await expect(traceView(page).getByRole('listitem')).toHaveText(['a: sleeps'])
  await dropFile(page, 'odd.txt', 'nothing that could be read')
  await expect(notice(traceView(page))).toContainText('odd.txt, line 1')
  await dropFiles(page, { 'one.log': stale, 'two.edn': skewed })
  await expect(checkVerdict(page)).toHaveText(stale10)
  await expect(traceView(page)).toHaveCount(0)
  await expect(histories(page).getByRole('listitem')).toHaveCount(2)
})

test('hiding a host keeps the causal order of the other hosts', async ({ page }) => {
  const log = [
    'shop {"shop":1} orders',
    'relay {"shop":1,"relay":1} forwards',
    'depot {"shop":1,"relay":1,"depot":1} packs',
  ]
  await open(page)
  await dropFiles(page, { 'three.log': log.join('\n'), 'notes.txt': 'not a log' })
  const view = traceView(page)
  await expect(view).toContainText('no vector clocks were found: notes.txt')
  await view.getByText('Hosts: 3 of 3 shown').click()
  await view.getByRole('checkbox', { name: 'relay' }).uncheck()
  await expect(view.getByRole('listitem')).toHaveText(['shop: orders', 'depot: packs'])
  await expect(view.locator('line[stroke-dasharray]')).toHaveCount(1)
  await view.getByRole('listitem').getByRole('button', { name: 'depot: packs' }).click()
  await expect(view).toContainText('1 event may have influenced it')
  expect(await violations(page, 'dialog')).toEqual([])
  await view.getByRole('checkbox', { name: 'relay' }).check()
  await expect(view).toContainText('2 events may have influenced it')

  await dropFile(page, 'cycle.log', 'a {"a":1,"b":1} sends\nb {"a":1,"b":1} sends')
  await expect(notice(view)).toContainText('Two events cannot each happen before the other')
})

test('a log whose own pattern would be tried for ever is given up, and the page answers all the while', async ({
  page,
}) => {
  const hopeless = [String.raw`(?<host>(?:\w+\s?)+)! (?<clock>{.*}) (?<event>.*)`, '', 'a'.repeat(60)].join('\n')
  await page.clock.install()
  await open(page)
  const begun = page.waitForEvent('worker')
  await dropFile(page, 'mine.log', hopeless)
  await begun
  await nextEvent(page)
  await page.clock.fastForward(21_000)
  await expect(notice(page)).toContainText('The pattern in the first line of mine.log found no end within 20 seconds')
  await expect(traceView(page)).toHaveCount(0)
})

test('of many histories each has its verdict, and where the file knows better, that is said @whole', async ({
  page,
}) => {
  const many = [
    history('fine', 1, { expected: 'ok' }),
    history('ghost', 7, { expected: 'illegal' }),
    history('surprise', 8, { expected: 'ok' }),
    history('silent', 1),
  ].join('\n')
  await open(page)
  await checkFile(page, fileOf('many.jsonl', many))
  await expect(histories(page).getByRole('status')).toHaveText('4 histories, 1 not as the file expects')
  await expect(checkVerdict(page)).toHaveText('Linearizable')
  await histories(page).getByRole('button', { name: '2 not linearizable' }).click()
  await expect(histories(page).getByRole('listitem')).toHaveCount(2)
  await expect(histories(page).getByRole('button', { name: /surprise/ })).toContainText('≠ file')
  await histories(page).getByRole('button', { name: /ghost/ }).press('Enter')
  await expect(checkVerdict(page)).toHaveText('Not linearizable since event 3')

  // Judged as something else.
  await checkView(page).getByLabel('At first').fill('anything')
  await press(page, 'Enter')
  await expect(checkVerdict(page)).toHaveText(/^Not linearizable/)
  await checkView(page).getByLabel('Judged as').selectOption('mutex')
  await expect(notice(page).last()).toContainText('which a mutex does not know')
  await tabTo(page, /^Back to the run/)
  await press(page, 'Enter')
  await expect(checkView(page)).toHaveCount(0)
  await expect(node(page, 'S1')).toBeVisible()
})

test('transactions: the anomaly by both its names, its circle, and what it rules out @whole', async ({ page }) => {
  await open(page)
  await checkFile(page, fileOf('skew.edn', skewed))
  await expect(checkVerdict(page)).toContainText('G2-item')
  const why = checkView(page).getByRole('complementary', { name: 'Why' })
  await expect(why).toContainText('write skew')
  await expect(why.getByText(/—rw [xy]→/)).toHaveCount(2)
  await expect(why).toContainText('repeatable read')
})

test('a run’s history, saved and dropped back, is judged as the run was @soak', async ({ page }) => {
  test.slow()
  await open(page)
  await playToTheEnd(page)
  await unfold(page, 'Evidence', 'more promises')
  await promiseOf(page, 'Linearizable').getByRole('button').click()
  await expect(inspector(page)).toContainText('Nothing has been read that it could be judged by.')
  expect(await savedAndDropped(page, 'JSON', 'e3-history.json')).toBe('Linearizable')

  // Cut off, S1 still answers 2, although S2 has acknowledged x = 7.
  await toStart(page)
  await stepUntil(page, async () => (await now(page)) >= 6500)
  while ((await now(page)) < 7600) await step(page)
  await choose(page, 'Ana', /^Read/)
  await press(page, 'Enter')
  await toEnd(page)
  await expect(promiseOf(page, 'Linearizable')).toContainText('broken')
  expect(await savedAndDropped(page, 'JSON', 'e3-history.json')).toMatch(/^Not linearizable since \d+\.\d+ s$/)
  expect(await savedAndDropped(page, 'EDN', 'e3-history.edn')).toMatch(/^Not linearizable since line \d+$/)
})

/** What is said of the run's history once it was saved and dropped. */
async function savedAndDropped(page: Page, format: string, name: string): Promise<string> {
  await openDrawer(page, 'Share')
  const file = await save(page, `Save ${format}`)
  expect(file.suggestedFilename()).toBe(name)
  await page.getByRole('button', { name: 'Close Share' }).click()
  await dropFile(page, name, (await bytesOf(file)).toString('utf8'))
  const said = await checkVerdict(page).textContent()
  await press(page, 'Escape')
  await expect(checkView(page)).toHaveCount(0)
  return said ?? ''
}

test('what takes long is stopped: what was found stays, and more can be asked for @soak', async ({ page }) => {
  await open(page)
  const lines = Array.from({ length: 100 }, (_, i) => tangled(`h${i + 1}`))
  await checkFile(page, fileOf('tangled.jsonl', lines.join('\n')))
  await histories(page).getByRole('button', { name: 'Stop' }).click()
  await expect(histories(page).getByRole('status')).toHaveText(/^Stopped: \d+ of 100 judged/)
  await histories(page).getByRole('button', { name: /h100/ }).click()
  await expect(histories(page).getByRole('button', { name: /h100/ })).toHaveAttribute('aria-current', 'true')

  await press(page, 'Escape')
  const read = jepsen('0 :invoke :read nil', '0 :ok :read nil') + '\n'
  await dropFile(page, 'long.log', read.repeat(350_000))
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('button', { name: 'Cancel' })).toHaveCount(0)
  await expect(checkView(page)).toHaveCount(0)
})

/** Appends and reads that overlap so much that the search for an order takes a fifth of a second. */
function tangled(id: string): string {
  const [count, overlap] = [200, 18]
  let seed = 7
  const draw = (below: number) => {
    seed = (Math.imul(seed, 1103515245) + 12345) >>> 0
    return (seed >>> 8) % below
  }
  let text = ''
  const ops: object[] = []
  for (let i = 0; i < count; i++) {
    const isRead = draw(4) === 0
    const letter = draw(2) === 0 ? 'a' : 'b'
    if (!isRead) text += letter
    const status = draw(3) === 0 && !isRead ? 'info' : 'ok'
    const seen = text.slice(0, Math.max(0, text.length - draw(5)))
    const told = isRead ? { f: 'get', out: seen } : { f: 'append', v: letter, status }
    ops.push(operation(2 * i, 2 * (i + overlap) + 1, told))
  }
  const end = 2 * (count + overlap) + 3
  ops.push(operation(end, end + 1, { f: 'get', out: text.split('').toReversed().join('') }))
  return JSON.stringify({ id, model: 'kv', initial: '', ops })
}

for (const [screen, options] of [
  ['a laptop', laptop],
  ['a phone', { ...phone, colorScheme: 'dark' }],
] as const) {
  test(`on ${screen} nothing is beyond reach, and axe finds nothing @soak`, async ({ browser }) => {
    const page = await machine(browser, options)
    for (const file of [
      fileOf('etcd.log', stale),
      fileOf('two.jsonl', [history('fine', 1), history('ghost', 7)].join('\n')),
      fileOf('skew.edn', skewed),
    ]) {
      await open(page)
      await checkFile(page, file)
      await expect(checkVerdict(page)).toBeVisible()
      expect(await checkView(page).evaluate(({ scrollWidth }) => scrollWidth - innerWidth)).toBe(0)
      expect(await violations(page, 'dialog'), file.name).toEqual([])
      await page.goto('about:blank')
    }
    await page.context().close()
  })
}

test('a Jepsen log with failed and timed-out operations shows its stale read', async ({ page }) => {
  await open(page)
  await checkFile(page, fixturePath('cas-stale.log'))
  await expect(checkVerdict(page)).toHaveText('Not linearizable since line 18')
})

test(`${testDataTitle('a real run of etcd')} @soak`, async ({ page }) => {
  test.skip(!hasTestData())
  await open(page)
  await checkFile(page, testDataPath('linearizability/raw/etcd_000.log'))
  await expect(checkVerdict(page)).toHaveText(/^Not linearizable since line \d+$/)
})
