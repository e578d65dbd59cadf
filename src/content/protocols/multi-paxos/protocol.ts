import {
  createLogReplicaAccessors,
  createRowVisual,
  DEFAULT_TOLERATED_FAULTS,
  defineProtocol,
  emptyChunkedList,
  majorityOf,
  type CollectionItem,
  type NodeBootInfo,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type WorkloadGenerator,
} from '#kit'
import { invariants, metrics } from './invariants.ts'
import { formatValue, getEntry, listAccounts, listSlots, type Entry } from './log.ts'
import { diskSchema, isLeader, replica, type ReplicaState } from './server.ts'
import { ONLY_2PC, ONLY_SINGLE_LOG, spec, type Config } from './spec.ts'
import { findLockHolder, groupMember, type GroupMemberState } from './two-phase-commit.ts'

export type State = ReplicaState | GroupMemberState
type Node = NodeState<State>

/** The number of most recent slots that the stage and the tables show. */
export const MAX_SHOWN_SLOTS = 40

export const SLOT_STYLES = { accepted: 'open', chosen: 'plain', executed: 'confirmed' } as const

/** Returns the transaction that locks the group's accounts: in the leader's lock table, or according to the log. */
export function findLockingTxn({ up, leaf, context }: Node): string | undefined {
  const hasLockTable = context.kind === 'groupMember' && up !== 'down' && leaf.path === 'leader.serving'
  return (hasLockTable ? findLockHolder(context.txns) : context.shard.prepared[0]?.txn)?.name
}

function view(node: Node): NodeRoleDisplay {
  const { promised, promises, members, groups, group } = node.context
  const isCandidate = node.leaf.path === 'candidate'
  const kind = isLeader(node) ? 'leader' : isCandidate ? 'candidate' : 'follower'
  const label = `${kind === 'leader' ? 'LEADER' : kind} B${promised}`
  const common = { kind, label, epoch: promised, timer: 'election' } as const
  const votes = isCandidate && { badge: `${promises.length}/${majorityOf(members.length)}` }
  if (groups.length === 0) return { ...common, ...votes, detail: `ballot ${promised}`, isDetailEssential: true }
  return { ...common, ...votes, group, detail: `G${group}` }
}

function visuals({ context }: Node): readonly ProtocolVisual[] {
  const { log, groups, group, members, shard } = context
  if (groups.length > 0) {
    const description = `Group G${group}, which stores ${Object.keys(shard.balances).join(' and ')}`
    const accounts = Object.entries(shard.balances).map(([at, balance]) => ({ at, text: String(balance) }))
    return [
      createRowVisual('accounts', 'Accounts', accounts),
      { is: 'group', key: `group ${group}`, nodeIds: members, description },
    ]
  }
  const slots = listSlots(Math.max(1, log.length - MAX_SHOWN_SLOTS + 1), log.length)
  const items = slots.map((slot) => toLogItem(slot, getEntry(log, slot)))
  return [createRowVisual('log', 'Log', items)]
}

function toLogItem(slot: number, entry: Entry | null): CollectionItem {
  if (!entry) return { at: slot, text: '', state: 'empty', description: `Slot ${slot}: empty.` }
  const { ballot, value, status } = entry
  const text = formatValue(value)
  return {
    at: slot,
    text,
    state: SLOT_STYLES[status],
    description: `Slot ${slot}: ${text} (ballot ${ballot}); ${status}.`,
    ...(value.kind === 'write' && { op: value.id }),
  }
}

const replicaAccessors = createLogReplicaAccessors<State, Entry | null>({
  // A group's log holds no writes.
  getLog: ({ groups, log }) => (groups.length > 0 ? emptyChunkedList() : log),
  toEntry(entry) {
    if (entry?.value.kind !== 'write' || entry.hasNoEffect) return undefined
    const { key, value, id } = entry.value
    return { key, value, op: id, state: entry.status === 'executed' ? 'committed' : 'stored' }
  },
})

const createWorkload =
  ({ algorithm, groups }: Config): WorkloadGenerator['createWorkload'] =>
  ({ clients }, untilMs, rng) =>
    Array.from({ length: clients.length === 0 ? 0 : algorithm === 'multi-paxos' ? 24 : 8 }, (_, i) => {
      const { chance, integer, pick } = rng.scope(i)
      const when = { atMs: integer('at', 0, untilMs - 1), client: pick('client', clients) }
      if (algorithm === 'multi-paxos')
        return { ...when, key: 'x', ...(chance('writes', 0.7) ? { op: 'write', value: i + 1 } : { op: 'read' }) }
      const accounts = listAccounts(groups)
      const payer = pick('payer', accounts)
      const others = accounts.filter((account) => account !== payer)
      const payees = chance('all', 0.3) ? others.join() : pick('payee', others)
      return { ...when, op: 'transfer', key: `${payer}>${payees}`, value: chance('overdraws', 0.1) ? 9000 : 10 + i }
    }).toSorted((a, b) => a.atMs - b.atMs)

const servers = {
  machines: [replica, groupMember],
  select: ({ config }: NodeBootInfo<Config>) => (config.algorithm === 'multi-paxos' ? replica : groupMember),
}

/**
 * Multi-Paxos (Lamport, "Paxos Made Simple", 2001, §3), and two-phase commit between groups that each run it (Corbett et
 * al., "Spanner", 2012, §4.2.1). Every server is a proposer, an acceptor and a learner of its group's log.
 */
export const protocol = defineProtocol(spec, servers, {
  id: 'multi-paxos',
  version: 1,
  title: 'Multi-Paxos',
  positionFields: ['slot', 'nextSlot', 'prepare.from', 'serial'],
  operations: [
    {
      ...ONLY_SINGLE_LOG,
      op: 'write',
      label: 'Write',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { key: 'x', value: null },
      semantics: 'write',
    },
    {
      ...ONLY_SINGLE_LOG,
      op: 'read',
      label: 'Read',
      by: 'client',
      takes: ['key'],
      defaults: { key: 'x' },
      semantics: 'read',
    },
    {
      ...ONLY_2PC,
      op: 'transfer',
      label: 'Transfer (A>B or A>B,C)',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { value: 100 },
      template: 'transfer {value}',
    },
    {
      op: 'elect',
      label: 'Start phase 1',
      by: 'operator',
      takes: [],
      template: 'start phase 1',
      isOffered: (node: Node) => !isLeader(node),
    },
  ],
  validateSetup: ({ algorithm, groups }, { length }) =>
    algorithm === 'two-phase-commit' && length < groups
      ? { found: String(length), expected: `at least ${groups} servers, one for each group` }
      : undefined,
  assumes: () => ({ tolerates: DEFAULT_TOLERATED_FAULTS }),
  typicalCluster: (config) => ({
    sizes: config.algorithm === 'multi-paxos' ? [3, 5] : [3 * config.groups],
    clients: config.algorithm === 'multi-paxos' ? 3 : 2,
    createWorkload: createWorkload(config),
  }),
  configWarnings: ({ heartbeatMs, electionTimeoutMs: [minTimeoutMs] }) =>
    heartbeatMs < minTimeoutMs
      ? []
      : [
          `The heartbeat interval is ${heartbeatMs} ms, but a follower can time out after ${minTimeoutMs} ms, so it may replace a healthy leader.`,
        ],
  invariants,
  metrics,
  usesLink: (from) => ['leader', 'candidate'].includes(view(from).kind),
  view,
  isHarmedBySlowClock: (server) => view(server).kind === 'leader',
  visuals,
  ...replicaAccessors,
  diskSchema,
})
