import { describe, expect, test } from 'vitest'
import { chapters } from './chapters.ts'
import type { Figure, Saying } from './figure.ts'
import { groundOf, openEssay } from './open.ts'
import { readEssay } from './parser/read-essay.ts'
import { readingsOf } from './metrics.ts'
import { sayingOf } from './own-sentence.ts'
import { settingsOf } from './setting.ts'
import type { Ground } from './table.ts'
import { Reader } from './testing/reader.ts'

/** Each figure with every value, every choice and short orders of acts. */

/** From one look to the next, in ms: the first ones see what comes at once. After a single act a lease has time to run out, too. */
const LOOKS_MS = [0, 20, 30, 50, 50, 50, 100, 200, 300, 400, 800]
const PATIENT_MS = [1000, 2000, 1000]
const ORDERS_MOST = 100

/** The reader at each look; then from the last one on with each act, until `most` of them are done. */
function* watching(reader: Reader, done: number, most: number): Generator<Reader> {
  let now = reader
  for (const ms of LOOKS_MS) yield (now = now.waits(ms))
  let later = now
  for (const ms of done === 1 ? PATIENT_MS : []) yield (later = later.waits(ms))
  const acts = done < most ? Object.keys(reader.seen.figure.acts) : []
  for (const act of acts) yield* watching(now.does(act), done + 1, most)
}

/** Of a live figure every order of one act more than it has, where those are few enough. */
function* readersOf(figure: Figure, ground: Ground): Generator<Reader> {
  const settings = settingsOf(figure)
  const acts = Object.keys(figure.acts).length
  const most = [4, 3].find((length) => length <= acts + 1 && settings.length * acts ** length <= ORDERS_MOST) ?? 2
  for (const setting of settings) {
    const reader = Reader.of(figure, ground, setting)
    yield* figure.runs === 'live' ? watching(reader, 0, most) : [reader]
  }
}

describe.each(chapters)('$name', async ({ markdown }) => {
  const text = await markdown()

  test('opens, also as a stranger’s file, and no link leads nowhere', { timeout: 120_000 }, async () => {
    const { figures } = await openEssay(text, () => Promise.resolve())
    for (const figure of figures.filter(({ over }) => over !== undefined)) {
      const said = Object.values(figure.table ?? {}).map(({ lead, rest }) => shapeOf(lead + rest))
      expect(said).toHaveLength(settingsOf(figure).length)
      expect(figure.says.filter(({ say }) => !said.some((each) => fits(say, each)))).toEqual([])
    }
  })

  const played = readEssay(text).essay.figures.filter(({ over }) => over === undefined)
  test.each(played)(
    '$name always has a sentence of its own, and says each of them at least once',
    { timeout: 120_000 },
    async (figure) => {
      const said = new Set<Saying | undefined>()
      const speechless: string[] = []
      for (const { seen } of readersOf(figure, await groundOf(figure))) {
        const saying = sayingOf(seen, readingsOf(seen))
        said.add(saying)
        if (!saying) speechless.push(JSON.stringify([seen.setting, seen.run.plan.script, seen.moment.at]))
      }
      expect(speechless.slice(0, 3)).toEqual([])
      expect(figure.says.filter((saying) => !said.has(saying))).toEqual([])
    },
  )
})

const shapeOf = (text: string): string => text.replaceAll('**', '')

/** Whether all words of a sentence, but for its placeholders, stand in a text. */
const fits = (say: string, text: string): boolean =>
  shapeOf(say)
    .split(/\{.*?\}/)
    .every((words) => text.includes(words))
