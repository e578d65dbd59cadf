import { toNodeSpecs } from '../../core/engine/display-names.ts'
import { toProgramFields } from '../../core/engine/user-program.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { challenges } from '../../content/challenges/registry.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'

const idOf = ({ id }: Challenge): string => `rung-${id}`

/**
 * The servers, clients and network of a rung with this program, before anything is asked or broken. `protocolOf` gives its protocol, and
 * that serves all runs of the rung. A lecture holds a rung as a part whose `run` is a link to this, with the rung's `begin`.
 */
export function settingOf(rung: Challenge, program: string): Scenario {
  const { delayMs = [10, 10], ...chance } = rung.links
  const servers = toNodeSpecs('n', rung.servers).map(({ id }) => id)
  const links = servers.flatMap((from, i) =>
    servers.slice(i + 1).map((to) => ({ from, to, both: true, delayMs, ...chance })),
  )
  return {
    v: 1,
    id: idOf(rung),
    title: rung.title,
    chapter: 'Workshop',
    question: 'What does this program do?',
    sources: [],
    ...toProgramFields(program),
    knobs: rung.knobs,
    nodes: rung.servers,
    clients: rung.clients,
    network: { delayMs, clientDelayMs: [5, 5], ...(Object.keys(chance).length > 0 && { links }) },
    seed: 1,
    endMs: 1000,
    quietMs: 0,
    script: [],
    expect: [],
  }
}

/** The rung that a scenario is the setting, a run or a shortest story of. */
export const rungOf = ({ id, program }: Pick<Scenario, 'id' | 'program'>): Challenge | undefined =>
  program && challenges.find((rung) => idOf(rung) === id)
