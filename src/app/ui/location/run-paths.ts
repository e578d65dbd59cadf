import { getScenarioPath, recordingIds, scenarioIds } from '#protocols/catalog/scenario-registry.ts'

/** Returns true if `path` has the form of a scenario's, sandbox's or challenge's path, but no such page exists. */
export async function isUnknownScenarioPath(path: string): Promise<boolean> {
  if (path.startsWith('/scenarios/'))
    return [...scenarioIds, ...recordingIds].every((id) => getScenarioPath(id) !== path)

  if (/^\/algorithms\/./.test(path)) {
    const { algorithmCatalog } = await import('#protocols/catalog/algorithms.ts')
    return algorithmCatalog.every(({ slug }) => `/algorithms/${slug}/` !== path)
  }

  if (!/^\/challenges\/./.test(path)) return false
  const { challengeOutlines } = await import('#course/outlines.ts')
  return challengeOutlines.every((challenge) => challenge.path !== path)
}
