import { getHighestEpochLeader } from '#core/engine/run/current-leader.ts'
import type { InterventionOf } from '#core/engine/faults/interventions.ts'
import type { NodeId } from '#core/engine/protocol.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'

type Step = { [Kind in 'add' | 'remove' | 'op']: Omit<InterventionOf<Kind>, 'atMs'> }['add' | 'remove' | 'op']

/** A way to add a server to a running cluster or to remove one, with all the steps that the protocol needs. */
export interface MembershipAction {
  readonly kind: 'add' | 'remove'
  readonly server: NodeId
  readonly steps: readonly Step[]
}

interface Cluster {
  readonly servers: readonly NodeId[]
  readonly running: readonly NodeId[]
  /** An id that the run has never used. Unset if a new server would have no links. */
  readonly unusedId: NodeId | undefined
  readonly leader: NodeId | undefined
  /** Returns the servers that `server`, by default the leader, accepts as the argument of an operation. */
  readonly getCandidates: (op: string, server?: NodeId) => readonly NodeId[]
}

const toChanges = (
  kind: MembershipAction['kind'],
  servers: readonly (NodeId | undefined)[],
  getSteps: (server: NodeId) => readonly Step[],
): readonly MembershipAction[] =>
  servers.flatMap((server) => (server === undefined ? [] : { kind, server, steps: getSteps(server) }))

const changesByProtocol: Readonly<Record<string, (cluster: Cluster) => readonly MembershipAction[]>> = {
  raft({ servers, running, unusedId, leader, getCandidates }) {
    if (leader === undefined) return []
    const members = getCandidates('reconfigure')
    // A leader that steps down can lose a change. A started server is then not a member, or a removed one still is.
    const kept = members.filter((id) => servers.includes(id))
    const outsiders = servers.filter((id) => !members.includes(id))
    const waiting = outsiders.filter((id) => running.includes(id))
    const reconfigure = (value: readonly NodeId[]): Step => ({ do: 'op', node: leader, op: 'reconfigure', value })
    // The removed server stops at once. The rest must be a majority of every configuration that may still apply.
    const configurations = running
      .filter((id) => kept.includes(id))
      .map((id) => getCandidates('reconfigure', id))
      .filter((all) => all.length > 0)
    const canRemove = (node: NodeId) =>
      node !== leader &&
      configurations.every((all) => 2 * all.filter((id) => id !== node && running.includes(id)).length > all.length)
    const removed = members.filter((id) => !servers.includes(id))
    return [
      ...(waiting.length > 0
        ? toChanges('add', waiting, (node) => [reconfigure([...kept, node])])
        : toChanges('add', [unusedId], (node) => [{ do: 'add', node }, reconfigure([...kept, node])])),
      ...toChanges('remove', [...kept, ...outsiders, ...removed].filter(canRemove), (node) => [
        reconfigure(kept.filter((id) => id !== node)),
        ...(removed.includes(node) ? [] : [{ do: 'remove', node } as const]),
      ]),
    ]
  },
  // SWIM has no message for leaving. The other members detect the removal as a failure.
  swim: ({ servers, unusedId }) => [
    ...toChanges('add', [unusedId], (node) => [{ do: 'add', node }]),
    ...toChanges('remove', servers.length > 2 ? servers : [], (node) => [{ do: 'remove', node }]),
  ],
  // A shard joins from the spare servers, and becomes a spare again when it has handed over its keys.
  sharding({ leader, getCandidates }) {
    if (leader === undefined) return []
    const [spares = [], shards = []] = ['join', 'leave'].map((op) => getCandidates(op).filter((id) => id !== leader))
    const command = (op: string) => (key: NodeId) => [{ do: 'op', node: leader, op, key } as const]
    return [
      ...toChanges('add', spares, command('join')),
      ...toChanges('remove', shards.length > 1 ? shards : [], command('leave')),
    ]
  },
}

/** Returns true if servers can join and leave the protocol's cluster during a run. */
export const supportsMembershipChanges = ({ protocol }: RunPlan): boolean =>
  Object.hasOwn(changesByProtocol, protocol.id)

const getServerStates = ({ nodes }: WorldSnapshot) => nodes.flatMap(({ client, state }) => (client ? [] : state))

function findLeader({ protocol }: RunPlan, world: WorldSnapshot): NodeId | undefined {
  const running = getServerStates(world).filter(({ up }) => up === 'up')
  const views = running.map((state) => ({ state, ...protocol.view(state) }))
  return getHighestEpochLeader(views.filter(({ kind }) => kind === 'leader'))?.state.id
}

/** Returns the number of servers that have started, but are not in Raft's newest configuration. */
export function countUnjoinedServers({ protocol }: RunPlan, world: WorldSnapshot): number {
  const states = protocol.id === 'raft' ? getServerStates(world) : []
  return states.filter((state) => protocol.isReplica?.(state, undefined, states) === false).length
}

/** Returns the reason why a membership change that the protocol supports is not offered at this moment. */
export function explainBlockedMembershipChange(plan: RunPlan, world: WorldSnapshot) {
  const changes = getMembershipActions(plan, world)
  const hasLeader = findLeader(plan, world) !== undefined
  if (plan.protocol.id === 'raft') {
    if (!hasLeader) return 'noLeader'
    return changes.some(({ kind }) => kind === 'remove') ? undefined : 'noMajority'
  }
  if (changes.length > 0 || !supportsMembershipChanges(plan)) return undefined
  return plan.protocol.id === 'sharding' && !hasLeader ? 'noController' : 'noMembershipChange'
}

/** Returns the membership changes that are possible at this moment. Raft, for example, needs a leader. */
export function getMembershipActions(plan: RunPlan, world: WorldSnapshot): readonly MembershipAction[] {
  const { protocol, nodes, script, scenario, budget } = plan
  if (!supportsMembershipChanges(plan)) return []
  const states = getServerStates(world)
  const leader = findLeader(plan, world)
  const added = script.flatMap((entry) => (entry.do === 'add' ? entry.node : []))
  const taken = new Set([...nodes.flatMap(({ id, name }) => [id, name]), ...added].map((name) => name.toLowerCase()))
  // An added server is shown by its id in capitals, so `s6` follows S5.
  let number = nodes.filter(({ client }) => !client).length + 1
  while (taken.has(`s${number}`)) number++
  const hasRoom = !scenario.network?.topology && nodes.length + added.length < budget.maxNodes
  const getCandidates = (name: string, server = leader) => {
    const state = states.find(({ id }) => id === server)
    return (state && protocol.operations.find(({ op }) => op === name)?.serverArgument?.candidates?.(state)) ?? []
  }
  const running = states.flatMap(({ id, up }) => (up === 'up' ? id : []))
  const unusedId = hasRoom ? `s${number}` : undefined
  const servers = states.map(({ id }) => id)
  return changesByProtocol[protocol.id]?.({ servers, running, unusedId, leader, getCandidates }) ?? []
}
