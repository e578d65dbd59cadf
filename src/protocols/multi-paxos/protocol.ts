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
  const holder = hasLockTable ? findLockHolder(context.txns) : context.shard.prepared[0]?.txn
  return holder?.name
}

function getRole(node: Node) {
  if (isLeader(node)) return 'leader'
  return node.leaf.path === 'candidate' ? 'candidate' : 'follower'
}

function view(node: Node): NodeRoleDisplay {
  const { promised, promises, members, groups, group } = node.context
  const kind = getRole(node)
  const label = `${kind === 'leader' ? 'LEADER' : kind} B${promised}`
  const common = { kind, label, epoch: promised, timer: 'election' } as const

  const votes = kind === 'candidate' && { badge: `${promises.length}/${majorityOf(members.length)}` }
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

// The random workload of a typical cluster

const COMMAND_COUNT = 24
const WRITE_PROBABILITY = 0.7

const TRANSFER_COUNT = 8
const PAY_ALL_PROBABILITY = 0.3
const OVERDRAFT_PROBABILITY = 0.1
/** Exceeds the total of all accounts. */
const OVERDRAFT_AMOUNT = 9000

type Rng = Parameters<WorkloadGenerator['createWorkload']>[2]

function drawCommand({ chance }: Rng, i: number) {
  const isWrite = chance('writes', WRITE_PROBABILITY)
  return isWrite ? { key: 'x', op: 'write', value: i + 1 } : { key: 'x', op: 'read' }
}

function drawTransfer({ chance, pick }: Rng, i: number, groupCount: number) {
  const accounts = listAccounts(groupCount)
  const payer = pick('payer', accounts)
  const others = accounts.filter((account) => account !== payer)
  const payees = chance('all', PAY_ALL_PROBABILITY) ? others.join() : pick('payee', others)

  const value = chance('overdraws', OVERDRAFT_PROBABILITY) ? OVERDRAFT_AMOUNT : 10 + i
  return { op: 'transfer', key: `${payer}>${payees}`, value }
}

function createWorkload({ algorithm, groups }: Config): WorkloadGenerator['createWorkload'] {
  const isSingleLog = algorithm === 'multi-paxos'

  return ({ clients }, untilMs, rng) => {
    if (clients.length === 0) return []

    const requests = Array.from({ length: isSingleLog ? COMMAND_COUNT : TRANSFER_COUNT }, (_, i) => {
      const draws = rng.scope(i)
      const atMs = draws.integer('at', 0, untilMs - 1)
      const client = draws.pick('client', clients)
      const request = isSingleLog ? drawCommand(draws, i) : drawTransfer(draws, i, groups)
      return { atMs, client, ...request }
    })
    return requests.toSorted((a, b) => a.atMs - b.atMs)
  }
}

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
  noteTraits: { silence: ['abortsUnanswered'] },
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
  validateSetup({ algorithm, groups }, { length }) {
    const hasEmptyGroup = algorithm === 'two-phase-commit' && length < groups
    if (!hasEmptyGroup) return undefined
    return { found: String(length), expected: `at least ${groups} servers, one for each group` }
  },
  assumes: () => ({ tolerates: DEFAULT_TOLERATED_FAULTS }),
  typicalCluster: (config) => ({
    sizes: config.algorithm === 'multi-paxos' ? [3, 5] : [3 * config.groups],
    clients: config.algorithm === 'multi-paxos' ? 3 : 2,
    createWorkload: createWorkload(config),
  }),
  configWarnings({ heartbeatMs, electionTimeoutMs: [minTimeoutMs] }) {
    if (heartbeatMs < minTimeoutMs) return []
    return [
      `The heartbeat interval is ${heartbeatMs} ms, but a follower can time out after ${minTimeoutMs} ms, so it may replace a healthy leader.`,
    ]
  },
  invariants,
  progress: { needs: 'majority', probe: { op: 'write', key: 'x', value: 1 } },
  metrics,
  usesLink: (from) => ['leader', 'candidate'].includes(view(from).kind),
  view,
  isHarmedBySlowClock: (server) => view(server).kind === 'leader',
  visuals,
  ...replicaAccessors,
  diskSchema,
})
