import { findAlgorithm, type AlgorithmCatalogEntry } from './algorithms.ts'
import { groupByChapter } from './syllabus/items.ts'

export const algorithmGroups = groupByChapter('experiment', findAlgorithm)

export const algorithmsInCourseOrder: readonly AlgorithmCatalogEntry[] = algorithmGroups.flatMap(({ items }) => items)

/** Returns the algorithms that share a page with this one, including itself. */
export function getFamilyMembers(slug: string): readonly AlgorithmCatalogEntry[] {
  const family = findAlgorithm(slug)?.family
  return algorithmsInCourseOrder.filter((other) => (family ? other.family === family : other.slug === slug))
}
