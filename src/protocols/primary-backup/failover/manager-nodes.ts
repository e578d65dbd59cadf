import type { NodeBootInfo, NodeId } from '#kit'
import type { Config } from '../spec.ts'

type Cluster = Pick<NodeBootInfo<Config>, 'members' | 'config'>

const RESERVED_IDS = { none: undefined, controller: /^ctl$/, monitors: /^m\d+$/, lease: /^dcs$/ }

export const hasReservedId = (id: NodeId, { manager }: Config): boolean => RESERVED_IDS[manager]?.test(id) ?? false

/** Returns the nodes that belong to the manager because of their ids, wherever they are in the list. */
export const getDedicatedNodes = (config: Config, members: readonly NodeId[]): readonly NodeId[] =>
  members.filter((id) => hasReservedId(id, config)).slice(0, config.monitorCount)

/** Returns the controller or the lease store. Without a dedicated node, that is the last one. */
export const getManagerNode = ({ members, config }: Cluster): NodeId =>
  getDedicatedNodes(config, members)[0] ?? members.at(-1) ?? ''

const MIN_DATA_SERVERS = 2

/** Returns the dedicated monitors and the nodes after them, up to the maximum. Without any, returns the last nodes. */
export function getMonitors({ members, config }: Cluster): readonly NodeId[] {
  const dedicated = getDedicatedNodes(config, members)
  const last = dedicated.at(-1)
  const start = last === undefined ? members.length - config.monitorCount : members.indexOf(last) + 1

  const spare = members.filter((id) => !dedicated.includes(id)).slice(MIN_DATA_SERVERS)
  return [...dedicated, ...spare.filter((id) => members.indexOf(id) >= start)].slice(0, config.monitorCount)
}

/** Returns the nodes that store data in a cluster with a manager. */
export function getManagedServers(cluster: Cluster): readonly NodeId[] {
  const managers = cluster.config.manager === 'monitors' ? getMonitors(cluster) : [getManagerNode(cluster)]
  return cluster.members.filter((id) => !managers.includes(id))
}
