import { beforeAll, describe, expect, test, vi } from 'vitest'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { sandboxSlugs } from '#content/sandbox-registry.ts'
import { loadScenario, scenarioIds } from '#content/scenario-registry.ts'
import { hasMainDiagram } from '#core/engine/scenario/main-diagram.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { Run } from '#runtime/run.ts'
import { isRectWithin, rectAround, rectsOverlap, rotatePoint } from '#view-model/scene/layout/geometry.ts'
import { hasPreview } from '#view-model/scene/spacetime/diagram-model.ts'
import { renderStaticDiagram } from './picture.ts'

// Without a canvas, text widths are estimated.
beforeAll(() => {
  vi.stubGlobal('document', { createElement: () => ({ getContext: () => null }) })
  return () => void vi.unstubAllGlobals()
})

const sizes = { laptop: { width: 1080, height: 640, scale: 1 }, phone: { width: 390, height: 420, scale: 1 } }
const sandboxes = (await Promise.all(sandboxSlugs.map(loadScenario))).filter(hasMainDiagram)

async function draw(scenario: Scenario, size = sizes.laptop, hidesOutcome = false): Promise<string> {
  const run = Run.create(scenario, await loadProtocolFor(scenario))
  run.timeline.advanceTo(run.plan.endsAt)
  return renderStaticDiagram(run, run.plan.endsAt, size, { hidesOutcome }).markup
}

const TEXT = /<text x="([^"]+)" y="([^"]+)" font-size="([^"]+)"[^>]*?(?:rotate\((\S+) [^>]*)?>([^<]*)/g

/** Returns each text with a rectangle for each of its letters, because it may run along an arrow. */
const getTexts = (markup: string) =>
  [...markup.matchAll(TEXT)].map(([, x, y, fontSize, degrees = 0, text = '']) => {
    const start = { x: Number(x), y: Number(y) }
    const size = Number(fontSize)
    const letters = Array.from({ length: text.replaceAll(/&\w+;/g, '&').length }, (_, i) => {
      const center = { x: start.x + (i + 0.5) * size * 0.55, y: start.y - size * 0.35 }
      return rectAround(rotatePoint(center, start, (Number(degrees) * Math.PI) / 180), size * 0.275, size * 0.35)
    })
    return { text, letters, isSlanted: degrees !== 0 }
  })

describe.each(sandboxes)('the sandbox $sandbox', (sandbox) => {
  test.each(Object.entries(sizes))('has whole texts that do not overlap on a %s', async (_, size) => {
    const markup = await draw(sandbox, size)
    const dx = Number(/translate\(([^)]+)\)/.exec(markup)?.[1])
    const texts = getTexts(markup)
    const bounds = { left: -dx, right: size.width + 1 - dx, top: 0, bottom: size.height }
    const isCut = ({ text, letters }: (typeof texts)[number]) =>
      text.includes('…') || letters.some((letter) => !isRectWithin(letter, bounds))
    const overlaps = (a: (typeof texts)[number]) =>
      texts.some((b) => a !== b && a.letters.some((letter) => b.letters.some((other) => rectsOverlap(letter, other))))
    expect(texts.filter((text) => isCut(text) || overlaps(text)).map(({ text }) => text)).toEqual([])
  })

  test('is drawn after a crash and a restart', async () => {
    const [crash, restart] = [0.02, 0.1].map((part) => Math.round(sandbox.endMs * part)) as [number, number]
    const script = [
      { atMs: crash, do: 'crash', node: 'n1' },
      { atMs: restart, do: 'restart', node: 'n1' },
    ] as const
    expect(await draw({ ...sandbox, script })).not.toMatch(/NaN|Infinity|undefined|style=/)
  })
})

test.each([
  ['pbft', ['REQUEST', 'PRE-PREPARE', 'prepared A', 'execute A']],
  ['paxos', ['adopt X', 'accept X', 'X chosen']],
  ['chandy-lamport', ['record 80', 'in channel: 20', 'cut', 'total 300']],
  ['look-aside-cache', ['miss, token 1', 'delete', 'reject SET']],
  ['vector-clocks', ['a', 'f', '[2,2,2]']],
  ['ben-or', ['input 0', 'round 2', '?, ? → coin:\u00A01']],
  ['fifo-broadcast', ['broadcast #3', 'hold #3']],
  ['reliable-broadcast', ['DATA', 'DATA, relayed']],
  ['floodset', ['Round 1', 'Round 3', 'decide 0']],
])('the opening exchange of %s stays in view', async (slug, labels) => {
  const texts = getTexts(await draw(await loadScenario(slug))).map(({ text }) => text)
  expect(texts).toEqual(expect.arrayContaining(labels))
})

test.each([
  ['paxos', 'Accept(3, X)'],
  ['fencing-tokens', 'write, token 1'],
  ['look-aside-cache', 'WRITE x = 100'],
])('on a phone, %s has the whole label “%s” along its arrow', async (slug, text) => {
  const texts = getTexts(await draw(await loadScenario(slug), { ...sizes.phone, height: 520 }))
  expect(texts.filter(({ isSlanted }) => isSlanted).map((one) => one.text)).toContain(text)
})

test('the formula for the estimate is shown only if the client uses it', async () => {
  const scenario = { ...(await loadScenario('cristian')), endMs: 200 }
  expect(await draw(scenario)).toContain('>t + RTT/2 = 140.5<')
  expect(await draw({ ...scenario, rulesOff: ['half-round-trip'] })).toContain('>estimate = 81.7<')
})

test('a violation is marked, unless it would answer a question', async () => {
  const scenario = await loadScenario('B5')
  expect(await draw(scenario)).toContain('var(--lost)')
  expect(await draw(scenario, sizes.laptop, true)).not.toContain('var(--lost)')
})

test('no scenario selects the diagram and also hides what it would show', async () => {
  const scenarios = await Promise.all(scenarioIds.map(loadScenario))
  expect(scenarios.filter((one) => one.stage?.diagram && !hasMainDiagram(one)).map(({ id }) => id)).toEqual([])
})

test('a request that gets no response has no round trip', async () => {
  const scenario = { ...(await loadScenario('cristian')), endMs: 700 }
  const getLabels = async (script: Scenario['script']) =>
    getTexts(await draw({ ...scenario, script })).map(({ text }) => text)
  expect(await draw({ ...scenario, endMs: 200 })).toContain('>RTT/2<')
  expect(await getLabels([{ atMs: 0, do: 'crash', node: 'n1' }])).not.toContain('RTT/2')
})

test('the cut of a snapshot does not cross the lane of a bank that has not recorded its state', async () => {
  const workload = [{ atMs: 0, client: 'c2', op: 'count', to: 'n1' }]
  const script = [{ atMs: 0, do: 'crash', node: 'n2' }] as const
  const markup = await draw({ ...(await loadScenario('chandy-lamport')), workload, script })
  const cut = /<path d="([^"]*)" fill="none" stroke="var\(--committed\)"[^>]*dasharray/.exec(markup)?.[1]
  expect(cut?.match(/M/g)).toHaveLength(2)
})

test('the opening run is shown in advance only until the user changes a setting', async () => {
  const scenario = await loadScenario('paxos')
  const run = Run.create(scenario, await loadProtocolFor(scenario))
  expect(hasPreview(run.plan)).toBe(true)
  expect(hasPreview(run.derive({ ...scenario, rulesOff: ['adopt-accepted'] }, scenario).plan)).toBe(false)
})

test('NTP’s δ follows from the timestamps in the diagram, even while the clock slews', async () => {
  const markup = await draw({ ...(await loadScenario('ntp')), endMs: 800 })
  const [t1 = 0, t2 = 0, t3 = 0, t4 = 0, delay = 0] = ['t1 shifts to', 't2 =', 't3 =', 't4 =', 'delay δ ='].map(
    (label) => Number.parseFloat(markup.split(`>${label} `).at(-1) ?? ''),
  )
  // Each of the five labels is rounded to 0.1 ms.
  expect(Math.abs(delay - (t4 - t1 - (t3 - t2)))).toBeLessThanOrEqual(0.25)
})
