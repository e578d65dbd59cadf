import type { Protocol } from '../core/engine/protocol.ts'
import { ScenarioError, formatValue } from '../core/engine/errors.ts'
import { PROGRAM_PROTOCOL_ID } from '../core/engine/user-program.ts'
import type { Scenario } from '../core/engine/scenario.ts'

/** Finds every protocol. Adding one means adding its folder; nothing lists them. Apart from the scenarios, which no worker needs. */

const protocols = import.meta.glob<Protocol>('./protocols/*/protocol.ts', { import: 'protocol' })

const idsByFile = import.meta.glob<string>('./protocols/*/protocol.ts', {
  query: '?protocol-id',
  import: 'id',
  eager: true,
})

const protocolFiles = filesById(Object.entries(idsByFile))

export const protocolIds: readonly string[] = [...protocolFiles.keys()].sort()

/** Returns the name of a protocol's folder in `src/content/protocols`, which may differ from its id. */
export const getProtocolFolder = (id: string): string | undefined => protocolFiles.get(id)?.split('/')[2]

/** Throws a `ScenarioError` that lists the protocols there are. Ids are case-insensitive. */
export async function loadProtocol(id: string): Promise<Protocol> {
  const load = protocols[protocolFiles.get(id.toLowerCase()) ?? '']
  if (load === undefined) throw unknown('protocol', id, protocolIds)
  return load()
}

/**
 * The protocol of any scenario: one that is built in, or the one that its program is. The interpreter is loaded for a program only, and
 * the same text gives the same object. Throws a `ProgramError` for a program that cannot be read, else a `ScenarioError`.
 */
export async function protocolOf({ protocol, program }: Pick<Scenario, 'protocol' | 'program'>): Promise<Protocol> {
  const isNamed = protocol.toLowerCase() === PROGRAM_PROTOCOL_ID
  if (program === undefined) {
    if (isNamed) throw new ScenarioError('program', 'nothing', 'an object { v, text }')
    return loadProtocol(protocol)
  }
  if (!isNamed)
    throw new ScenarioError('protocol', formatValue(protocol), `"${PROGRAM_PROTOCOL_ID}", as the scenario holds one`)
  const { loadProgram: openProgram } = await import('../core/sandbox/load-program.ts')
  return openProgram(program.text)
}

let titles: Promise<ReadonlyMap<string, string>> | undefined

/** What people call each of them, by its id. Loads them all. */
export function protocolTitles(): Promise<ReadonlyMap<string, string>> {
  const titled = async (id: string) => [id, (await loadProtocol(id)).title] as const
  titles ??= Promise.all(protocolIds.map(titled)).then((entries) => new Map(entries))
  return titles
}

export const unknown = (what: string, id: string, known: readonly string[]): ScenarioError =>
  new ScenarioError(what, formatValue(id), `one of ${known.join(', ')}`)

/** Two files with one id: which of them a link means would be anybody's guess. */
export function filesById(pairs: readonly (readonly [file: string, id: string])[]): ReadonlyMap<string, string> {
  const files = new Map<string, string>()
  for (const [file, id] of pairs) {
    const name = id.toLowerCase()
    const other = files.get(name)
    if (other !== undefined) throw new Error(`The id ${id} is used twice: in ${other} and in ${file}`)
    files.set(name, file)
  }
  return files
}
