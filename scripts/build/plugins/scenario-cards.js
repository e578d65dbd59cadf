/** Vite plugin. Importing `scenarios/x.ts?card` gives only the scenario's library metadata, and `?chapter` its id and chapter. */
import { readFile } from 'node:fs/promises'
import { transformWithOxc } from 'vite'

const requiredFields = ['id', 'title', 'chapter', 'question', 'protocol']

/**
 * Evaluates a scenario file on its own, which works because it imports only types.
 * @param {string} file
 */
async function loadScenarioFile(file) {
  const { code } = await transformWithOxc(await readFile(file, 'utf8'), file)
  const { scenario } = await import(`data:text/javascript,${encodeURIComponent(code)}`)
  const missing = requiredFields.filter((field) => typeof scenario?.[field] !== 'string')
  if (missing.length > 0) throw new Error(`${file}: the scenario is missing ${missing.join(', ')}`)
  return scenario
}

/**
 * @typedef {{ do: string }} Intervention
 * @typedef {{ over?: { published?: object } }} Expectation
 * @typedef {{ id: string, title: string, patch: { script?: Intervention[] }, expect: Expectation[] }} Variant
 */

/**
 * @param {{ id: string, title: string, subtitle?: string, chapter: string, question: string, protocol: string, card?: object, sources: { title: string }[],
 *   lesson?: { textbook: string, principle: string, reached?: object }, script: Intervention[], expect: Expectation[],
 *   variants?: Variant[] }} scenario
 */
const buildCard = ({
  id,
  title,
  subtitle,
  chapter,
  question,
  protocol,
  card,
  sources,
  lesson,
  script,
  expect,
  variants = [],
}) => ({
  id,
  title,
  subtitle,
  chapter,
  question,
  protocol,
  ...card,
  sources: sources.map((source) => source.title),
  ...(lesson && { textbook: lesson.textbook, principle: lesson.principle }),
  hasGoal: lesson?.reached !== undefined,
  hasPublished: [expect, ...variants.map((variant) => variant.expect)].flat().some(({ over }) => over?.published),
  actionKinds: [
    ...new Set(
      [script, ...variants.map(({ patch }) => patch.script ?? [])].flat().map((intervention) => intervention.do),
    ),
  ],
  variants: variants.map((variant) => ({ id: variant.id, title: variant.title })),
})

/** @returns {import('vite').Plugin} */
export const scenarioCardsPlugin = () => ({
  name: 'scenario-cards',
  enforce: 'pre',
  load: {
    filter: { id: /\?(?:card|chapter)$/ },
    async handler(id) {
      const file = id.replace(/\?\w+$/, '')
      this.addWatchFile(file)
      const card = buildCard(await loadScenarioFile(file))
      const shown = id.endsWith('?card') ? card : { id: card.id, chapter: card.chapter }
      return { code: `export const card = ${JSON.stringify(shown)}`, moduleType: 'js' }
    },
  },
})
