import * as v from 'valibot'
import { readScenario } from './parse-scenario.ts'
import { listNodes, namesOf } from './plan.ts'
import type { Protocol } from './protocol.ts'
import { idOf } from './references.ts'
import type { Scenario } from './scenario.ts'

const UNKNOWN = 'unknown server'

/**
 * Earlier versions of the editor deleted a server without removing it from the disks that named it. This lists such servers in
 * `deletedServers`, so that old links and saved work open and run as before. Throws a `ScenarioError` if the scenario is malformed.
 */
export function withDeletedServers(input: Scenario, protocol: Protocol): Scenario {
  const scenario = readScenario(input)
  const nodes = listNodes(scenario, protocol)
  const names = namesOf(nodes, scenario.script, protocol)
  const members = nodes.flatMap(({ id, client }) => (client ? [] : [id]))
  const serverId = v.pipe(
    v.string(),
    v.check((id) => idOf(id, names) !== undefined, UNKNOWN),
  )
  const deleted = nodes.flatMap(({ id, role, disk }) => {
    const schema = disk === undefined ? undefined : protocol.roles[role]?.disk?.(serverId, { self: id, members })
    const issues = (schema && v.safeParse(schema, disk).issues) ?? []
    return issues.flatMap((issue) => (issue.message === UNKNOWN ? String(issue.input) : []))
  })
  return deleted.length === 0 ? input : { ...input, deletedServers: [...new Set(deleted)] }
}
