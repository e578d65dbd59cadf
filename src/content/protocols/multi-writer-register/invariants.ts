import type { StepInfo, Invariant, Metric, NodeId, NodeState, Violation } from '../../../core/engine/protocol.ts'
import type { ClientContext } from '../../../core/protocol-kit/client.ts'
import { conditionalInvariant } from '../../../core/protocol-kit/conditional-invariant.ts'
import { vectorOf } from './causality.ts'
import type { Memory } from './client.ts'
import { compareStamps, later, stampText } from './stamps.ts'
import type { Stamp } from './stamps.ts'
import { DEFAULT_KEY, isLogical } from './definitions.ts'
import type { Config, Disk, RegisterMessage, RegisterResponse, Server } from './definitions.ts'
import { hasSeen, isSameVersion, orderText, pastOf, valueText } from './versions.ts'
import type { Version } from './versions.ts'

const isServer = (node: NodeState): node is NodeState<Server> => node.role === 'server'

/** Each looks at one step of one server. */
function ofServers(
  id: string,
  title: string,
  look: (event: StepInfo, before: NodeState<Server>, after: NodeState<Server>, config: Config) => string | undefined,
): Invariant<null> {
  return {
    id,
    title,
    start: () => null,
    step(h, event, before, after, config) {
      if (!isServer(before) || !isServer(after) || before.context === after.context) return { state: h }
      return violated(look(event, before, after, config as unknown as Config), after)
    },
  }
}

const violated = (why: string | undefined, { id }: NodeState): { state: null; violation?: Violation } =>
  why === undefined ? { state: null } : { state: null, violation: { why, nodes: [id] } }

interface Changed {
  readonly key: string
  readonly was: readonly Version[]
  readonly is: readonly Version[]
}

function changedKeys(before: NodeState<Server>, after: NodeState<Server>): readonly Changed[] {
  const [old, now] = [before.context.disk.store, after.context.disk.store]
  if (old === now) return []
  return Object.keys({ ...old, ...now })
    .map((key) => ({ key, was: old[key] ?? [], is: now[key] ?? [] }))
    .filter(({ was, is }) => was !== is)
}

const spoken = (key: string, version: Version): string => `${key} = ${valueText(version.value)} (${orderText(version)})`

const onlyNewerReplaces = ofServers(
  'only-newer-replaces',
  'By its stamp, what a server drops is older than what it has instead',
  ({ type }, before, after, config) => {
    const isCovered = (old: Version, by: Version): boolean =>
      isSameVersion(old, by) ||
      (config.order === 'version vector' ? hasSeen(by, old) : compareStamps(by.stamp, old.stamp) >= 0)
    for (const { key, was, is } of changedKeys(before, after)) {
      const gone = was.find((old) => !is.some((version) => isCovered(old, version)))
      if (!gone) continue
      if (type === 'crash') return `${after.id} lost ${spoken(key, gone)} when it crashed.`
      if (type === 'wipe') return `${after.id} lost ${spoken(key, gone)} when its disk was wiped.`
      const instead = is.map((version) => spoken(key, version)).join(' and ')
      return `${after.id} let go of ${spoken(key, gone)} for ${instead || 'nothing'}, which is not newer.`
    }
    return undefined
  },
)

const siblingsAreConcurrent = ofServers(
  'siblings-are-concurrent',
  'Of versions kept side by side, none has seen another',
  (_event, before, after, config) => {
    for (const { key, is } of changedKeys(before, after)) {
      const [first, second] = is
      if (config.order !== 'version vector' && first && second) {
        return `${after.id} held both ${spoken(key, first)} and ${spoken(key, second)}, though stamps put them in order.`
      }
      for (const version of is) {
        const ancestor = is.find((other) => other !== version && hasSeen(version, other))
        if (ancestor) return `${after.id} still held ${spoken(key, ancestor)} beside ${spoken(key, version)}.`
      }
    }
    return undefined
  },
)

/** The stamp that a server gave in this step. */
const givenIn = ({ type }: StepInfo, before: NodeState<Server>, after: NodeState<Server>): Stamp | undefined =>
  (type === 'request' || type === 'tell') && after.context.disk.last !== before.context.disk.last
    ? (after.context.disk.last ?? undefined)
    : undefined

/** The key of the write that this step is about. */
function keyOf({ message }: StepInfo, { context }: NodeState<Server>): string {
  const sent = message as RegisterMessage | undefined
  if (sent?.type === 'request') return sent.key ?? DEFAULT_KEY
  const asked = context.asking.find(({ request }) => sent?.type === 'tell' && request.id === sent.id)
  return asked?.request.key ?? DEFAULT_KEY
}

/** Lamport 1978: if a happened before b, then C(a) < C(b). */
const causesComeFirst = ofServers(
  'causes-come-first',
  'By a logical clock, a write is stamped above every one that its server holds',
  (event, before, after, config) => {
    const stamp = isLogical(config) ? givenIn(event, before, after) : undefined
    if (!stamp) return undefined
    const key = keyOf(event, before)
    const above = (before.context.disk.store[key] ?? []).find((held) => compareStamps(held.stamp, stamp) >= 0)
    if (!above) return undefined
    return `${after.id} held ${spoken(key, above)}, and yet stamped a write that comes after it ${stampText(stamp)}.`
  },
)

const lastOf = ({ context }: NodeState): Stamp | null =>
  (context as ClientContext & { readonly memory: Memory }).memory.last

/** Remembers the last stamp of each server. `disk.last` is no substitute: it also holds stamps of other servers, and can be lost. */
const stampsRise: Invariant<Readonly<Record<NodeId, Stamp>>> = {
  id: 'stamps-rise',
  title: 'Stamps from one source never go back',
  start: () => ({}),
  step(known, event, before, after) {
    const given = isServer(before) && isServer(after) ? givenIn(event, before, after) : undefined
    const h = given ? { ...known, [after.id]: given } : known
    const isByClient = !isServer(after) && event.type === 'op' && lastOf(before) !== lastOf(after)
    const [was, is] = isByClient ? [lastOf(before), lastOf(after)] : [known[after.id], given]
    if (!was || !is || was.kind !== is.kind || compareStamps(is, was) > 0) return { state: h }
    const why = `${after.id} stamped a write ${stampText(is)}, having stamped an earlier one ${stampText(was)}.`
    return { state: h, violation: { why, nodes: [after.id] } }
  },
}

const causesComeFirstByLogicalClocks = conditionalInvariant(
  causesComeFirst,
  () => 'No write has been stamped by a logical clock.',
  (_h, event, before, after, config) =>
    isLogical(config as unknown as Config) &&
    isServer(before) &&
    isServer(after) &&
    givenIn(event, before, after) !== undefined,
)

export const invariants = [onlyNewerReplaces, siblingsAreConcurrent, causesComeFirstByLogicalClocks, stampsRise]

// ---------------------------------------------------------------- which of two writes is there in the end

interface Acked {
  readonly op: string
  readonly stamp: Stamp
}

/** The last two acknowledged writes of each key, and what each server holds. */
interface Ledger {
  readonly acked: Readonly<Record<string, readonly Acked[]>>
  readonly stores: Readonly<Record<NodeId, Disk['store']>>
}

const noLedger = (): Ledger => ({ acked: {}, stores: {} })

function record(h: Ledger, before: NodeState, after: NodeState, response: RegisterResponse | undefined): Ledger {
  if (isServer(after)) {
    const { store } = after.context.disk
    return h.stores[after.id] === store ? h : { ...h, stores: { ...h.stores, [after.id]: store } }
  }
  const op = (before.context as ClientContext).pending?.op
  const stamp = response?.seen?.stamp
  if (op?.op !== 'write' || op.id !== response?.id || !stamp) return h
  const { key = DEFAULT_KEY } = op
  const acked = [...(h.acked[key] ?? []), { op: op.id, stamp }].slice(-2)
  return { ...h, acked: { ...h.acked, [key]: acked } }
}

interface Pair {
  readonly key: string
  readonly first: Acked
  readonly last: Acked
  /** The versions of the key, server by server. */
  readonly held: readonly (readonly Version[])[]
}

const pairsOf = ({ acked, stores }: Ledger): readonly Pair[] =>
  Object.entries(acked).flatMap(([key, [first, last]]) =>
    first && last ? [{ key, first, last, held: Object.values(stores).map((store) => store[key] ?? []) }] : [],
  )

const holdsLast = ({ last }: Pair, held: readonly Version[]): boolean => held.some(({ op }) => op === last.op)

const isLost = (pair: Pair): boolean => !pair.held.some((versions) => holdsLast(pair, versions))

function ofPairs(
  id: string,
  title: string,
  unit: string,
  value: (pairs: readonly Pair[]) => number | null,
): Metric<Ledger> {
  return {
    id,
    title,
    unit,
    start: noLedger,
    step: (h, event, before, after) => record(h, before, after, responseIn(event.message as RegisterMessage)),
    value: (h) => value(pairsOf(h)),
  }
}

const responseIn = (message: RegisterMessage | undefined): RegisterResponse | undefined =>
  message?.type === 'response' ? message : undefined

/** Of the keys that were written twice, the share whose last write no server holds. */
const laterWriteLosesShare = ofPairs(
  'laterWriteLosesShare',
  'Share of keys whose last write is lost',
  'of keys',
  (pairs) => (pairs.length === 0 ? null : pairs.filter(isLost).length / pairs.length),
)

/** Keys whose last two writes bear the same stamp, and whose last one all servers hold. */
const tiesWonByLater = ofPairs(
  'tiesWonByLater',
  'Ties that the later write won',
  'keys',
  (pairs) =>
    pairs.filter(
      (pair) =>
        compareStamps(pair.first.stamp, pair.last.stamp) === 0 &&
        pair.held.every((versions) => holdsLast(pair, versions)),
    ).length,
)

/** By how much the stamp of a lost last write was too low: of the keys where that is so, the most. */
const lostByMs = ofPairs('lostByMs', 'A lost last write was stamped too low by', 'ms', (pairs) => {
  const gaps = pairs.filter(isLost).flatMap(({ last, held }) => {
    const winner = held.flat().reduce<Stamp | null>((top, { stamp }) => later(top, stamp), null)
    return winner?.kind === 'clock' && last.stamp.kind === 'clock' ? [winner.time - last.stamp.time] : []
  })
  return gaps.length === 0 ? null : Math.max(...gaps)
})

// ---------------------------------------------------------------- what is kept besides the values

const versionsOf = (node: NodeState): readonly (readonly Version[])[] =>
  isServer(node) ? Object.values(node.context.disk.store) : []

/** A number a server, of which the largest counts. */
function largest(
  id: string,
  title: string,
  unit: string,
  of: (held: readonly (readonly Version[])[]) => number,
): Metric<Readonly<Record<NodeId, number>>> {
  return {
    id,
    title,
    unit,
    start: () => ({}),
    step(h, _event, before, after) {
      if (!isServer(before) || !isServer(after) || before.context.disk === after.context.disk) return h
      const value = of(versionsOf(after))
      return h[after.id] === value ? h : { ...h, [after.id]: value }
    },
    value: (h) => Math.max(0, ...Object.values(h)),
  }
}

/** The most versions of a key that stand side by side now. */
const siblings = largest('siblings', 'Versions side by side, at most', 'versions', (held) =>
  Math.max(0, ...held.map(({ length }) => length)),
)

/** The most numbers by which one version is ordered: one stamp, or the entries of its vector. */
const entriesPerValue = largest('entriesPerValue', 'Entries in one stamp', 'entries', (held) =>
  Math.max(0, ...held.flat().map(entriesOf)),
)

const entriesOf = (version: Version): number =>
  version.stamp.kind === 'vector' ? Object.keys(vectorOf(pastOf(version))).length : 1

/** The most versions that a read was answered with. */
const siblingsPerRead: Metric<number | null> = {
  id: 'siblingsPerRead',
  title: 'Versions in one answer, at most',
  unit: 'versions',
  start: () => null,
  step(h, { message }, before) {
    const sent = message as RegisterMessage | undefined
    if (!isServer(before) || sent?.type !== 'request' || sent.op !== 'read') return h
    const count = before.context.disk.store[sent.key ?? DEFAULT_KEY]?.length ?? 0
    return count === 0 ? h : Math.max(h ?? 0, count)
  },
  value: (h) => h,
}

/** What clients must remember from one request to the next: their own last stamp, and what they have seen of each key. */
const rememberedByClients: Metric<Readonly<Record<NodeId, number>>> = {
  id: 'rememberedByClients',
  title: 'Numbers that clients remember',
  unit: 'numbers',
  start: () => ({}),
  step(h, _event, _before, after) {
    if (isServer(after)) return h
    const count = numbersIn((after.context as ClientContext & { readonly memory: Memory }).memory)
    return (h[after.id] ?? 0) === count ? h : { ...h, [after.id]: count }
  },
  value: (h) => Object.values(h).reduce((sum, count) => sum + count, 0),
}

const numbersIn = ({ last, seen }: Memory): number =>
  Object.values(seen).reduce(
    (sum, { history }) => sum + Math.max(1, Object.keys(history.vector).length + history.dots.length),
    last === null ? 0 : 1,
  )

export const measures = [
  laterWriteLosesShare,
  tiesWonByLater,
  lostByMs,
  siblingsPerRead,
  siblings,
  entriesPerValue,
  rememberedByClients,
]
