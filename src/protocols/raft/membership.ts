import type { Cluster, MembershipChange, MembershipSpec, MembershipStep, NodeId } from '#kit'

/** The membership changes that a sandbox offers. Each one asks the leader for a new configuration. */
export const membership: MembershipSpec = {
  joinsByConsensus: true,
  offer(cluster) {
    const { leader } = cluster
    if (leader === undefined) return { changes: [], obstacle: 'Raft needs a leader to add or remove a server' }

    const view = getLeaderView(cluster, leader)
    const removals = listRemovals(view)
    const obstacle = removals.length > 0 ? undefined : 'No server can be removed: a majority must keep running'
    return { changes: [...listAdditions(view), ...removals], obstacle }
  },
}

/** A leader that steps down can lose a change. A started server is then not a member, or a removed one still is. */
interface LeaderView extends Cluster {
  readonly leader: NodeId
  /** The members that still exist. */
  readonly kept: readonly NodeId[]
  /** The servers that are not members. */
  readonly outsiders: readonly NodeId[]
  /** The members that no longer exist. */
  readonly removed: readonly NodeId[]
}

function getLeaderView(cluster: Cluster, leader: NodeId): LeaderView {
  const { servers } = cluster
  const members = cluster.getCandidates('reconfigure')
  return {
    ...cluster,
    leader,
    kept: members.filter((id) => servers.includes(id)),
    outsiders: servers.filter((id) => !members.includes(id)),
    removed: members.filter((id) => !servers.includes(id)),
  }
}

const reconfigure = (leader: NodeId, members: readonly NodeId[]): MembershipStep => ({
  do: 'op',
  node: leader,
  op: 'reconfigure',
  value: members,
})

/** A server that is already waiting joins before a new one is started. */
function listAdditions({ leader, kept, outsiders, running, unusedId }: LeaderView): MembershipChange[] {
  const admit = (server: NodeId) => reconfigure(leader, [...kept, server])

  const waiting = outsiders.filter((id) => running.includes(id))
  if (waiting.length > 0) return waiting.map((server) => ({ kind: 'add', server, steps: [admit(server)] }))

  if (unusedId === undefined) return []
  return [{ kind: 'add', server: unusedId, steps: [{ do: 'add', node: unusedId }, admit(unusedId)] }]
}

function listRemovals(view: LeaderView): MembershipChange[] {
  const { leader, kept, outsiders, removed } = view
  const removable = [...kept, ...outsiders, ...removed].filter((id) => id !== leader && leavesMajority(view, id))

  return removable.map((server) => {
    const others = kept.filter((id) => id !== server)
    const steps = [reconfigure(leader, others)]
    if (!removed.includes(server)) steps.push({ do: 'remove', node: server })
    return { kind: 'remove', server, steps }
  })
}

/** The removed server stops at once. The rest must be a majority of every configuration that may still apply. */
function leavesMajority({ kept, running, getCandidates }: LeaderView, server: NodeId): boolean {
  const configurations = running
    .filter((id) => kept.includes(id))
    .map((id) => getCandidates('reconfigure', id))
    .filter((members) => members.length > 0)

  const keepsRunning = (id: NodeId) => id !== server && running.includes(id)
  return configurations.every((members) => 2 * members.filter(keepsRunning).length > members.length)
}
