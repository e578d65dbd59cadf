/** A Vite plugin. `scenarios/x.ts?card` exports what a library says of the scenario in that file, and nothing heavier. */
import { readFile } from 'node:fs/promises'
import { transformWithOxc } from 'vite'

const fields = ['id', 'title', 'chapter', 'question', 'protocol']

/** A scenario file is pure data that imports only types, so it can be looked at by itself. @param {string} file */
async function scenarioIn(file) {
  const { code } = await transformWithOxc(await readFile(file, 'utf8'), file)
  const { scenario } = await import(`data:text/javascript,${encodeURIComponent(code)}`)
  const missing = fields.filter((field) => typeof scenario?.[field] !== 'string')
  if (missing.length > 0) throw new Error(`${file}: its scenario has no ${missing.join(', ')}`)
  return scenario
}

/**
 * @typedef {{ do: string }} Line
 * @typedef {{ over?: { published?: object } }} Expectation
 * @typedef {{ id: string, title: string, patch: { script?: Line[] }, expect: Expectation[] }} Variant
 */

/**
 * @param {{ id: string, title: string, chapter: string, question: string, protocol: string, card?: object, sources: { title: string }[],
 *   lesson?: { textbook: string, principle: string, reached?: object }, script: Line[], expect: Expectation[],
 *   variants?: Variant[] }} scenario
 */
const cardOf = ({ id, title, chapter, question, protocol, card, sources, lesson, script, expect, variants = [] }) => ({
  id,
  title,
  chapter,
  question,
  protocol,
  ...card,
  sources: sources.map((source) => source.title),
  ...(lesson && { textbook: lesson.textbook, principle: lesson.principle }),
  hasGoal: lesson?.reached !== undefined,
  hasPublished: [expect, ...variants.map((each) => each.expect)].flat().some(({ over }) => over?.published),
  acts: [...new Set([script, ...variants.map(({ patch }) => patch.script ?? [])].flat().map((line) => line.do))],
  variants: variants.map((variant) => ({ id: variant.id, title: variant.title })),
})

/** @returns {import('vite').Plugin} */
export const scenarioCards = () => ({
  name: 'scenario-cards',
  enforce: 'pre',
  load: {
    filter: { id: /\?card$/ },
    async handler(id) {
      const file = id.replace(/\?card$/, '')
      this.addWatchFile(file)
      const card = cardOf(await scenarioIn(file))
      return { code: `export const card = ${JSON.stringify(card)}`, moduleType: 'js' }
    },
  },
})
