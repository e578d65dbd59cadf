import { findAlgorithm } from '#protocols/catalog/algorithms.ts'
import { starterSlugs } from '#protocols/catalog/changeable-ids.ts'

const texts = import.meta.glob<string>('../../../docs/examples/*.mjs', {
  query: '?raw',
  import: 'default',
  eager: true,
})

/** The modules that “Write your own” offers to start from. */
export const starters = starterSlugs.map((slug) => ({
  slug,
  name: findAlgorithm(slug)?.name ?? slug,
  text: texts[`../../../docs/examples/${slug}.mjs`] ?? '',
}))
