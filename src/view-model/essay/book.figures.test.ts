import { describe, expect, test } from 'vitest'
import { chapters } from './chapters.ts'
import type { Figure, CaptionRule } from './figure.ts'
import { loadFigureSource, openEssay } from './open-essay.ts'
import { parseEssay } from './parser/parse-essay.ts'
import { createMetricReader } from './figure-metrics.ts'
import { findCaptionRule } from './authored-caption.ts'
import { getAllSettings } from './figure-settings.ts'
import type { FigureSource } from './precompute-captions.ts'
import { FigureDriver } from './testing/figure-driver.ts'

/** These tests run each figure with every setting and with short sequences of actions. */

/** Gaps between samples, short at first to catch immediate effects. `LONG_GAPS_MS` lets a lease expire. */
const SAMPLE_GAPS_MS = [0, 20, 30, 50, 50, 50, 100, 200, 300, 400, 800]
const LONG_GAPS_MS = [1000, 2000, 1000]
const MAX_SEQUENCES = 100

/** Yields the driver at each sample time, then recurses with each action up to `maxDepth` actions. */
function* explore(driver: FigureDriver, depth: number, maxDepth: number): Generator<FigureDriver> {
  let now = driver
  for (const ms of SAMPLE_GAPS_MS) yield (now = now.wait(ms))
  let later = now
  for (const ms of depth === 1 ? LONG_GAPS_MS : []) yield (later = later.wait(ms))
  const actions = depth < maxDepth ? Object.keys(driver.snapshot.figure.acts) : []
  for (const action of actions) yield* explore(now.perform(action), depth + 1, maxDepth)
}

/** Yields the states to check: each setting and, for a live figure, each short action sequence. */
function* exploreFigure(figure: Figure, source: FigureSource): Generator<FigureDriver> {
  const settings = getAllSettings(figure)
  const actionCount = Object.keys(figure.acts).length
  const maxDepth =
    [4, 3].find((length) => length <= actionCount + 1 && settings.length * actionCount ** length <= MAX_SEQUENCES) ?? 2
  for (const setting of settings) {
    const driver = FigureDriver.create(figure, source, setting)
    yield* figure.runs === 'live' ? explore(driver, 0, maxDepth) : [driver]
  }
}

describe.each(chapters)('$name', async ({ markdown }) => {
  const text = await markdown()

  test(
    'opens as an untrusted file, with valid links and all precomputed captions used',
    { timeout: 120_000 },
    async () => {
      const { figures } = await openEssay(text, () => Promise.resolve())
      for (const figure of figures.filter(({ over }) => over !== undefined)) {
        const captions = Object.values(figure.table ?? {}).map(({ lead, rest }) => stripBold(lead + rest))
        expect(captions).toHaveLength(getAllSettings(figure).length)
        expect(figure.says.filter(({ say }) => !captions.some((caption) => matchesTemplate(say, caption)))).toEqual([])
      }
    },
  )

  const liveComputed = parseEssay(text).essay.figures.filter(({ over }) => over === undefined)
  test.each(liveComputed)(
    '$name always has an authored caption and uses each caption at least once',
    { timeout: 120_000 },
    async (figure) => {
      const usedRules = new Set<CaptionRule | undefined>()
      const uncaptioned: string[] = []
      for (const { snapshot } of exploreFigure(figure, await loadFigureSource(figure))) {
        const rule = findCaptionRule(snapshot, createMetricReader(snapshot))
        usedRules.add(rule)
        if (!rule) uncaptioned.push(JSON.stringify([snapshot.setting, snapshot.run.plan.script, snapshot.moment.at]))
      }
      expect(uncaptioned.slice(0, 3)).toEqual([])
      expect(figure.says.filter((rule) => !usedRules.has(rule))).toEqual([])
    },
  )
})

const stripBold = (text: string): string => text.replaceAll('**', '')

/** Whether `text` contains all literal parts of a caption template. */
const matchesTemplate = (say: string, text: string): boolean =>
  stripBold(say)
    .split(/\{.*?\}/)
    .every((words) => text.includes(words))
