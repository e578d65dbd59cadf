import { isRecord } from '#engine/simulator/scenario/errors.ts'
import { findAlgorithm } from './algorithms.ts'
import { toProtocolId } from './protocol-registry.ts'
import { getScenarioName, toScenarioId } from './scenario-registry.ts'

/**
 * People write names, while links and saved work contain ids. These functions replace the names in a file before it is
 * validated, so that the rest of the code sees only ids. They leave anything invalid for the parser to report.
 */

/** Returns the id of a scenario in a field that may also name a sandbox. A name that both have means the sandbox. */
const toScenarioOrSandboxId = (reference: string): string =>
  findAlgorithm(reference) ? reference : toScenarioId(reference)

/** Returns what to type for a built-in scenario: its name, or `scenarios/<name>` if a sandbox has that name too. */
export function getScenarioReference(id: string): string {
  const name = getScenarioName(id)
  return name !== id && findAlgorithm(name) ? `scenarios/${name}` : name
}

/** Replaces the names of protocols and scenarios in the JSON of a scenario file. */
export function resolveNamesInScenario(json: unknown): unknown {
  const withProtocol = replaceAt(json, ['protocol'], toProtocolId)
  const withVariants = replaceAt(withProtocol, ['variants', '*', 'patch', 'protocol'], toProtocolId)
  return replaceAt(withVariants, ['card', 'needs', '*'], toScenarioId)
}

/** Replaces the names of scenarios in the JSON of a lecture file. */
export const resolveNamesInLecture = (json: unknown): unknown =>
  replaceAt(json, ['parts', '*', 'scenario'], toScenarioOrSandboxId)

/** Returns a copy of `json` in which the strings at `path` are replaced. `*` stands for each item of a list. */
function replaceAt(json: unknown, [key, ...rest]: readonly string[], replace: (text: string) => string): unknown {
  if (key === undefined) return typeof json === 'string' ? replace(json) : json
  if (key === '*') return Array.isArray(json) ? json.map((item) => replaceAt(item, rest, replace)) : json
  return isRecord(json) && key in json ? { ...json, [key]: replaceAt(json[key], rest, replace) } : json
}
