import { expect, test, type Page } from '@playwright/test'
import { createProgramScenario } from '../src/core/sandbox/testing/program-scenario.ts'
import { linkOf } from './clusters.ts'
import { heading, open, openDrawer } from './pages/page.ts'
import { runChecksum } from './pages/share.ts'
import { expectDown, kill } from './pages/stage.ts'
import { drawn, now, seek, toEnd, toStart } from './pages/time.ts'

/**
 * Programs that stay just within what one event may take, and spend all that a run may: many seconds in all. The page takes turns with
 * them. No stall is longer than a part of all that time, on a machine of any speed.
 */

const END_MS = 4000
/** The draw makes each event one that nobody has met. */
const burn = (work: string) => `Math.random(); ${work}`
const each = (work: string) => `every('work', 10, () => { ${burn(work)} })`

const attacks = {
  'a loop in every event': each('for (let i = 0; i < 15000; i++) [{}]'),
  'big integers': each('String(7n ** 30000n)'),
  'all the state that it may have, changed in every event': each(
    'state.all = Array.from({ length: 9000 }, (_, i) => ({ id: `${i}`, at: Date.now() % 7 }))',
  ),
  'servers that answer each other in no time': `on('start', () => send(peers, 'ping'))
    on('ping', (_, from) => { ${burn('Array(20000).includes(1)')}; send(from, 'ping') })`,
  'quiet until somebody is killed': `state.heard = {}
    on('beat', (_, from) => { state.heard[from] = Date.now() })
    every('beat', 100, () => send(peers, 'beat'))
    every('work', 10, () => {
      if (Object.values(state.heard).some((at) => Date.now() - at > 300)) { ${burn('Array(100000).includes(1)')} }
    })`,
}

/** The longest time in which the page has heard nothing, from its first script on. */
async function timeStalls(page: Page): Promise<() => Promise<number>> {
  await page.addInitScript(() => {
    const stalls = Object.assign(window, { longestMs: 0 })
    let last = performance.now()
    setInterval(() => {
      stalls.longestMs = Math.max(stalls.longestMs, performance.now() - last)
      last = performance.now()
    }, 10)
  })
  return async () => {
    await drawn(page)
    return page.evaluate(() => (window as unknown as { longestMs: number }).longestMs)
  }
}

const long = { timeout: 120_000 }

for (const [name, text] of Object.entries(attacks)) {
  test(`${name}: the page stays alive while it opens, jumps, is acted upon and shared @soak`, async ({ page }) => {
    test.setTimeout(300_000)
    const errors: string[] = []
    page.on('pageerror', ({ message, stack }) => errors.push(stack ?? message))
    const longestMs = await timeStalls(page)
    const isAt = (ms: number) => expect.poll(() => now(page), long).toBe(ms)
    const network = { delayMs: name.includes('no time') ? ([0, 0] as const) : ([10, 10] as const) }
    const startedAt = Date.now()

    await open(
      page,
      linkOf(createProgramScenario(`state.role = 'peer'\n${text}`, { nodes: 3, endMs: END_MS, network }), 0),
    )
    await expect(heading(page)).toContainText('A program', long)
    await toEnd(page)
    await isAt(END_MS)
    for (const share of [0.3, 0.1, 0.2]) await seek(page, share)
    await toStart(page)
    await isAt(0)
    await seek(page, 0.05)
    await kill(page, 'S2')
    await expectDown(page, 'S2')
    // Before anybody has played the new run to its end.
    await openDrawer(page, 'Share')
    await expect(runChecksum(page)).toHaveText(/^\w{4}$/, long)
    await page.keyboard.press('Escape')
    await seek(page, 0.1)
    await kill(page, 'S3')
    await toEnd(page)
    await isAt(END_MS)

    const [stallMs, allMs] = [await longestMs(), Date.now() - startedAt]
    console.log(`${name}: the longest stall was ${Math.round(stallMs)} ms of ${allMs}`)
    expect(stallMs).toBeLessThan(allMs / 5)
    expect(errors).toEqual([])
    await expect(page.getByText(/went wrong|could not be shown/)).toHaveCount(0)
  })
}
