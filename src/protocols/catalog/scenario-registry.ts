import { findClosestMatch } from '#engine/lib/closest-match.ts'
import { memoizeWeak } from '#engine/lib/memoize.ts'
import { formatValueForError, ScenarioError } from '#engine/simulator/scenario/errors.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { getFileName } from './file-name.ts'
import { getProtocolIdOfFile, indexFilePathsById } from './protocol-registry.ts'

/** Discovers the scenarios in the protocols' folders. To add a scenario, add its file. */

const scenarios = import.meta.glob<Scenario>('../*/teaching/scenarios/*.ts', { import: 'scenario' })

const idsByFile = import.meta.glob<string>('../*/teaching/scenarios/*.ts', { query: '?id', import: 'id', eager: true })

const recordings = import.meta.glob<Scenario>('./recordings/*.json', { import: 'default' })

/** The ids of the built-in recordings of real systems. They have pages like scenarios. */
export const recordingIds: readonly string[] = Object.keys(recordings).map(getFileName)

const filesById = indexFilePathsById(Object.entries(idsByFile))
const filesByName = indexFilePathsById(Object.keys(scenarios).map((file) => [file, getFileName(file)]))

/** Returns the file of the scenario with this name, path or id, in any case: `chord`, `scenarios/chord` or `K12`. */
function findFile(reference: string): string | undefined {
  const key = reference.toLowerCase().replace(/^\/?scenarios\/([^/]+)\/?$/, '$1')
  return filesById.get(key) ?? filesByName.get(key)
}

/** Returns the id of the built-in scenario with this name, path or id. Links and saved work contain only ids. */
export const findScenarioId = (reference: string): string | undefined => idsByFile[findFile(reference) ?? '']

/** Returns the id of a built-in scenario, and any other text unchanged. */
export const toScenarioId = (reference: string): string => findScenarioId(reference) ?? reference

/** The ids of all built-in scenarios, sorted by letter and then by number: A1, A2, …, A10, B1. */
export const scenarioIds: readonly string[] = Object.values(idsByFile)
  .map((id) => ({ id, key: getSortKey(id) }))
  .toSorted((a, b) => (a.key < b.key ? -1 : 1))
  .map(({ id }) => id)

/**
 * Loads a scenario by its name, path or id, a recording by its id, or a sandbox by an id such as `raft-5`. A name that
 * a scenario shares with a sandbox means the sandbox. Throws a `ScenarioError` if there is no such scenario.
 */
export async function loadScenario(reference: string): Promise<Scenario> {
  const key = reference.toLowerCase()
  const loadRecording = recordings[`./recordings/${key}.json`]
  if (loadRecording) return loadRecording()

  if (!filesById.has(key)) {
    const sandbox = await (await import('./sandbox-registry.ts')).loadSandboxScenario(reference, loadScenario)
    if (sandbox) return sandbox
  }

  const load = scenarios[findFile(reference) ?? '']
  if (!load) throw createUnknownScenarioError(reference)
  return withPrerequisiteIds(await load())
}

/** A scenario's file lists its prerequisites by name. */
const withPrerequisiteIds = memoizeWeak((scenario: Scenario): Scenario => {
  const { card } = scenario
  return card ? { ...scenario, card: { ...card, needs: card.needs.map(toScenarioId) } } : scenario
})

/** The path in the message selects the scenario even if a sandbox has the same name. */
export function createUnknownScenarioError(reference: string): ScenarioError {
  const example = getScenarioName(findNearestScenarioId(reference) ?? 'write-concern')
  const expected = `the name of a built-in scenario or sandbox, such as scenarios/${example}`
  return new ScenarioError('scenario', formatValueForError(reference), expected)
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

/** Suggests a scenario for an unknown name or id, such as E3 for `write-concerns`, or E6 for E7. */
export function findNearestScenarioId(reference: string): string | undefined {
  if (!/^\w\d+$/.test(reference)) {
    const name = reference.replace(/^\/?scenarios\/|\/$/g, '')
    const names = [...filesByName.keys()]
    const closest = findClosestMatch(name, [...names, ...scenarioIds]) ?? names.find((other) => other.startsWith(name))
    return findScenarioId(closest ?? '')
  }

  const getDistance = (id: string) => Math.abs(Number(id.slice(1)) - Number(reference.slice(1)))
  const sameLetter = scenarioIds
    .filter((id) => id.startsWith(reference.charAt(0).toUpperCase()))
    .toSorted((a, b) => getDistance(a) - getDistance(b))
  return findClosestMatch(reference, sameLetter) ?? sameLetter[0] ?? findClosestMatch(reference, scenarioIds)
}

/** Pads the digits in an id so that A2 sorts before A10. */
function getSortKey(id: string): string {
  return id.replace(/\d+/g, (digits) => digits.padStart(6, '0'))
}
