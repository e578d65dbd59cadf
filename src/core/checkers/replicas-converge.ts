import { groupBy } from '../../lib/lists.ts'
import type { ReplicaEntry, Reducer, NodeId, NodeState, Protocol } from '../engine/protocol.ts'
import type { Checker, CheckInput } from './checker.ts'
import { lastDiscards } from './reducers/discards.ts'
import type { Discards } from './reducers/discards.ts'
import { isLive } from './reducers/replica.ts'
import { whyNotQuiescent, withoutIdle } from './quiescence.ts'
import type { Evidence } from './verdict.ts'
import { atMs, counted, listed, operationText, valueText } from './strings.ts'

/**
 * At the end of a run that has come to rest, in a network that is whole, every running server holds the same live copies, key by key and in the same order. How
 * far a copy has come (stored, committed) may differ: the others learn of it with the next message.
 */
export function replicasConverge(discards: Reducer<Discards>): Checker {
  return {
    id: 'replicas-converge',
    title: 'The replicas agree',
    judge(facts) {
      const memory = facts.recall(discards)
      const running = facts.nodes.filter(({ up }) => up === 'up').length
      const unrest =
        whyNotQuiescent(isSettled(facts) ? withoutIdle(facts) : facts, memory) ??
        (running > 1 ? whyDivided(facts) : undefined)
      if (unrest !== undefined) return { holds: null, why: unrest }
      const replicas = runningReplicas(facts)
      const at = facts.endsAt
      const gaps = allSame(replicas) ? [] : gapsIn(replicas, facts.protocol)
      const [first] = gaps
      const due = gaps.map((gap) => whyNotYet(gap, facts, memory)).find((why) => why !== undefined)
      if (due !== undefined) return { holds: null, why: due }
      if (first !== undefined) {
        const why = gapText(first, gaps.length, facts)
        return { holds: false, at, why, evidence: evidenceOf(gaps, facts, memory) }
      }
      const unordered = keyInTwoOrders(replicas)
      if (unordered !== undefined) {
        const { key, nodes } = unordered
        const why = `${listed(nodes)} hold the same writes to ${key}, in different orders.`
        return { holds: false, at, why, evidence: { nodes, entries: [key] } }
      }
      const why = agreement(replicas)
      return { holds: true, at, why }
    },
  }
}

const isSettled = (facts: CheckInput): boolean => facts.at >= facts.endsAt && allSame(runningReplicas(facts))

/** Whoever holds what others lack may have been about to tell them all along. */
function whyNotYet(
  { holders, lacking }: Gap,
  { nodes, protocol, timers }: CheckInput,
  { changedAt }: Discards,
): string | undefined {
  const what = 'The run did not come to rest:'
  for (const node of nodes) {
    const due = node.up === 'up' ? protocol.pendingPeers?.(node).find((other) => lacking.includes(other)) : undefined
    if (due !== undefined) return `${what} ${node.id} still had something to tell ${due}.`
  }
  const timer = timers.find(({ node, startedAt }) => holders.includes(node) && startedAt <= changedAt)
  return timer && `${what} what ${timer.node} set itself to do at ${atMs(timer.dueAt)} was still to come.`
}

/** Who cannot be reached cannot agree: that shows once the network is whole again. */
const whyDivided = ({ dividedAt }: CheckInput): string | undefined =>
  dividedAt === undefined ? undefined : `Since ${atMs(dividedAt)} some servers cannot reach each other.`

function agreement(running: readonly Replica[]): string {
  const [only] = running
  if (only === undefined) return 'No server runs.'
  if (running.length === 1) return `Only ${only.node.id} runs: there is nobody to differ from.`
  return allSame(running)
    ? `All ${running.length} running servers hold the same.`
    : `Each of the ${running.length} running servers holds all that it is there to keep.`
}

interface Replica {
  readonly node: NodeState
  readonly copies: readonly ReplicaEntry[]
}

function runningReplicas({ nodes, protocol }: CheckInput): readonly Replica[] {
  return nodes
    .filter(({ up }) => up === 'up')
    .map((node) => ({
      node,
      copies: protocol.replica(node).filter((copy) => isLive(node, copy)),
    }))
}

/** What some of the running servers hold, or hold more often, and others do not. */
interface Gap {
  readonly copy: ReplicaEntry
  readonly holders: readonly NodeId[]
  readonly lacking: readonly NodeId[]
}

/** At a glance, which in most runs settles it. */
function allSame([first, ...others]: readonly Replica[]): boolean {
  return others.every(
    ({ copies }) =>
      copies.length === first?.copies.length &&
      copies.every((copy, place) => isSame(copy, first.copies[place] as ReplicaEntry)),
  )
}

const isSame = (a: ReplicaEntry, b: ReplicaEntry): boolean => a.op === b.op && a.key === b.key && a.value === b.value

const nameOf = ({ key, value, op }: ReplicaEntry): string => JSON.stringify([key, value, op ?? null])

function gapsIn(replicas: readonly Replica[], protocol: Protocol): readonly Gap[] {
  const servers = replicas.map(({ node }) => node)
  const copies = new Map<string, ReplicaEntry>()
  const counts = replicas.map((replica) => {
    const count = new Map<string, number>()
    for (const copy of replica.copies) {
      const name = nameOf(copy)
      copies.set(name, copy)
      count.set(name, (count.get(name) ?? 0) + 1)
    }
    return count
  })
  return [...copies].flatMap(([name, copy]) => {
    const most = Math.max(...counts.map((count) => count.get(name) ?? 0))
    const isWhole = (place: number): boolean => (counts[place]?.get(name) ?? 0) === most
    const holders = replicas.filter((_, place) => isWhole(place)).map(({ node }) => node.id)
    const lacking = replicas
      .filter(({ node }, place) => !isWhole(place) && (protocol.isReplica?.(node, copy.key, servers) ?? true))
      .map(({ node }) => node.id)
    return lacking.length === 0 ? [] : [{ copy, holders, lacking }]
  })
}

function gapText({ copy, holders, lacking }: Gap, count: number, { operations }: CheckInput): string {
  const record = operations.find(({ op }) => op.id === copy.op)
  const what = record ? operationText(record) : `${copy.key} = ${valueText(copy.value)}`
  const others = count > 1 ? `; ${counted(count - 1, 'other difference')}` : ''
  const lack = lacking.length === 1 ? 'lacks' : 'lack'
  const hold = holders.length === 1 ? 'holds' : 'hold'
  return `${listed(lacking)} ${lack} ${what}, which ${listed(holders)} ${hold}${others}.`
}

function evidenceOf(gaps: readonly Gap[], { operations }: CheckInput, memory: Discards): Evidence {
  const ops = [...new Set(gaps.flatMap(({ copy }) => copy.op ?? []))]
  const records = operations.filter(({ op }) => ops.includes(op.id))
  const [first] = records
  const nodes = [...new Set(gaps.flatMap(({ lacking }) => lacking))]
  const discard = first && lastDiscards(memory, [first.op.id]).get(first.op.id)
  // Who lacks it let go of it then; or it was never copied.
  const isLetGo = discard !== undefined && nodes.includes(discard.node)
  const trace = isLetGo ? discard.traceId : (first?.returnId ?? first?.callId)
  return {
    ...(records.length > 0 && { operations: records.map(({ op }) => op.id) }),
    nodes,
    entries: gaps.map(({ copy }) => `${copy.key} = ${valueText(copy.value)}`),
    ...(trace !== undefined && { trace }),
  }
}

/** Everyone holds the same copies here, each of what it keeps, so only their order can differ. */
function keyInTwoOrders(
  replicas: readonly Replica[],
): { readonly key: string; readonly nodes: readonly NodeId[] } | undefined {
  const known = new Map<string, { readonly node: NodeId; readonly order: string }>()
  for (const { node, copies } of replicas) {
    for (const [key, order] of ordersOf(copies)) {
      const first = known.get(key)
      if (first && first.order !== order) return { key, nodes: [first.node, node.id] }
      known.set(key, first ?? { node: node.id, order })
    }
  }
  return undefined
}

const ordersOf = (copies: readonly ReplicaEntry[]): ReadonlyMap<string, string> =>
  new Map([...groupBy(copies, ({ key }) => key)].map(([key, own]) => [key, own.map(nameOf).join()]))
