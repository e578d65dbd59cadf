import { toVoltHandlerResult } from '../definitions.ts'
import type { NodeId } from '../../../../core/engine/protocol.ts'
import type { VoltMembership } from '../membership-and-placement.ts'
import type { ClusterJoinRequest } from '../messages.ts'
import type { VoltHandlerResult, VoltInputEvent, VoltHostState, VoltEventOf } from '../definitions.ts'
import { createJoinRequest, proposeVoltMembership, joinClusterAndResetData } from './membership.ts'

// After a total failure, the database restarts from disk once all hosts are back. Each partition is restored from the
// hosts of the latest epoch that had it, because earlier epochs may hold calls that never committed.

/** Remembers that another host is also waiting to join, in order to detect that all hosts have restarted. */
export const recordJoinRequest = (
  { joinRequests }: VoltHostState,
  { from, message }: VoltEventOf<'join'>,
): VoltHandlerResult => ({
  patch: { joinRequests: { ...joinRequests, [from]: message } },
})

const getJoinRequest = (host: VoltHostState, member: NodeId): ClusterJoinRequest | undefined =>
  member === host.self ? createJoinRequest(host) : host.joinRequests[member]

/** Returns true if all hosts are back after a total failure and this host is the first member with data on disk. */
export const canRestartCluster = (host: VoltHostState): boolean =>
  host.proposal === null &&
  host.disk !== null &&
  host.members.every((member) => getJoinRequest(host, member) !== undefined) &&
  host.members.find((member) => getJoinRequest(host, member)?.saved) === host.self

export function restoreClusterFromDisk(host: VoltHostState, event: VoltInputEvent): VoltHandlerResult {
  const { disk, members } = host
  if (!disk) return {}
  const joins = members.flatMap((member) => getJoinRequest(host, member) ?? [])
  const savedIn: Record<number, number> = {}
  for (const { saved } of joins)
    for (const partition of saved?.partitions ?? [])
      savedIn[partition] = Math.max(savedIn[partition] ?? 0, saved?.epoch ?? 0)
  const epoch = Math.max(...joins.map(({ saved }) => saved?.epoch ?? 0))
  const cluster: VoltMembership = { epoch, hosts: [], catalog: disk.catalog, savedIn }
  const lastContactAt = Object.fromEntries(members.map((member) => [member, event.mono]))
  const hosts = joins.map((join) => join.host)
  return toVoltHandlerResult(
    proposeVoltMembership({ ...joinClusterAndResetData(host, cluster), lastContactAt }, hosts, event),
  )
}
