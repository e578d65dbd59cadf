import { findClosestMatch } from '#lib/closest-match.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { getFileName } from './file-name.ts'
import { createUnknownIdError, getProtocolIdOfFile, indexFilePathsById } from './protocol-registry.ts'

/** Discovers the scenarios in the protocols' folders. To add a scenario, add its file. */

const scenarios = import.meta.glob<Scenario>('./protocols/*/scenarios/*.ts', { import: 'scenario' })

const idsByFile = import.meta.glob<string>('./protocols/*/scenarios/*.ts', { query: '?id', import: 'id', eager: true })

const recordings = import.meta.glob<Scenario>('./recordings/*.json', { import: 'default' })

/** The ids of the built-in recordings of real systems. They have pages like scenarios. */
export const recordingIds: readonly string[] = Object.keys(recordings).map(getFileName)

const filesById = indexFilePathsById(Object.entries(idsByFile))
const filesByName = indexFilePathsById(Object.keys(scenarios).map((file) => [file, getFileName(file)]))

/** Returns the file of the scenario with this name or id, in any case: `write-concern` or `E3`. */
const findFile = (nameOrId: string): string | undefined =>
  filesById.get(nameOrId.toLowerCase()) ?? filesByName.get(nameOrId.toLowerCase())

/** The ids of all built-in scenarios, sorted by letter and then by number: A1, A2, …, A10, B1. */
export const scenarioIds: readonly string[] = Object.values(idsByFile).toSorted((a, b) =>
  getSortKey(a) < getSortKey(b) ? -1 : 1,
)

/**
 * Loads a scenario or recording by its case-insensitive id, or a sandbox by an id such as `raft-5`. Throws a `ScenarioError` listing
 * the valid ids if it is unknown.
 */
export async function loadScenario(id: string): Promise<Scenario> {
  const load = scenarios[filesById.get(id.toLowerCase()) ?? ''] ?? recordings[`./recordings/${id.toLowerCase()}.json`]
  if (load) return load()
  const sandbox = await (await import('./sandbox-registry.ts')).loadSandboxScenario(id, loadScenario)
  if (!sandbox) throw createUnknownIdError('scenario', id, scenarioIds)
  return sandbox
}

/** Returns the id of a built-in scenario's protocol, without loading the scenario. */
export const getScenarioProtocolId = (id: string): string | undefined => getProtocolIdOfFile(findFile(id) ?? '')

/** Returns the name of a built-in scenario, such as `paxos-two-proposers` for F7. Returns any other id unchanged. */
export function getScenarioName(id: string): string {
  const file = findFile(id)
  return file === undefined ? id : getFileName(file)
}

/** Returns the path of a built-in scenario's page, such as `/scenarios/paxos-two-proposers/` for F7. */
export const getScenarioPath = (id: string): string => `/scenarios/${getScenarioName(id)}/`

/** Suggests an existing scenario id for an unknown one, such as E6 for E7. */
export function findNearestScenarioId(id: string): string | undefined {
  const numberOf = (scenarioId: string) => Number(scenarioId.slice(1))
  const sameLetter = scenarioIds
    .filter((other) => other.startsWith(id.charAt(0).toUpperCase()))
    .toSorted((a, b) => Math.abs(numberOf(a) - numberOf(id)) - Math.abs(numberOf(b) - numberOf(id)))
  return (
    findClosestMatch(id, sameLetter) ??
    (/^\w\d+$/.test(id) ? sameLetter[0] : undefined) ??
    findClosestMatch(id, scenarioIds)
  )
}

/** Pads the digits in an id so that A2 sorts before A10. */
function getSortKey(id: string): string {
  return id.replace(/\d+/g, (digits) => digits.padStart(6, '0'))
}
