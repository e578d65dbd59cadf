import { findClosestMatch } from '../lib/closest-match.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { filesById, unknown } from './protocol-registry.ts'

/** Finds every scenario. Adding one means adding its file; nothing lists them. */

const scenarios = import.meta.glob<Scenario>(['./scenarios/*.ts', '!./scenarios/*.test.ts'], {
  import: 'scenario',
})

/** `./scenarios/e3-write-concern.ts` holds E3. So the page can name scenarios before it has loaded anything of them. */
const scenarioFiles = filesById(Object.keys(scenarios).map((file) => [file, file.split(/[/-]/)[2] ?? file]))

/** By letter, then number: what `scenario-cards.ts` says of each is not there at once. */
export const scenarioIds: readonly string[] = [...scenarioFiles.keys()]
  .map((id) => id.toUpperCase())
  .toSorted((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1))

/** Throws a `ScenarioError` that lists the scenarios there are. Ids are case-insensitive. */
export async function loadScenario(id: string): Promise<Scenario> {
  const load = scenarios[scenarioFiles.get(id.toLowerCase()) ?? '']
  if (load === undefined) throw unknown('scenario', id, scenarioIds)
  return load()
}

/** The scenario that is most likely meant by an id that none has: E6 for E7. */
export function nearestTo(id: string): string | undefined {
  const numberOf = (each: string) => Number(each.slice(1))
  const ofChapter = scenarioIds
    .filter((each) => each.startsWith(id.charAt(0).toUpperCase()))
    .toSorted((a, b) => Math.abs(numberOf(a) - numberOf(id)) - Math.abs(numberOf(b) - numberOf(id)))
  return (
    findClosestMatch(id, ofChapter) ??
    (/^\w\d+$/.test(id) ? ofChapter[0] : undefined) ??
    findClosestMatch(id, scenarioIds)
  )
}

/** A2 stands before A10. */
function orderOf(id: string): string {
  return id.replace(/\d+/g, (digits) => digits.padStart(6, '0'))
}
