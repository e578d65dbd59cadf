import type { NodeState, Protocol, Value } from '../../../core/engine/protocol.ts'
import type { NodeView } from '../../../core/engine/world.ts'
import { faceOf } from '../../scene/node-face.ts'
import type { ObservableState } from './observable-state.ts'
import type { Claim } from './claims.ts'
import { isSame, topic } from './topics.ts'

/** The first server of both runs for which something is found. */
function firstIn<T>(
  { world, run }: ObservableState,
  without: ObservableState,
  find: (now: NodeState, twin: NodeState, protocol: Protocol) => T | undefined,
): T | undefined {
  const { protocol } = run.plan
  for (const { state: now, client } of world.nodes) {
    const twin = nodeIn(without, now.id)?.state
    // Of who is down people ask what it has, only where nobody else could have it.
    const isComparable = twin && (now.up === twin.up || protocol.replicates === false)
    const found = !client && isComparable ? find(now, twin, protocol) : undefined
    if (found !== undefined) return found
  }
  return undefined
}

const nodeIn = ({ world }: ObservableState, id: string): NodeView | undefined =>
  world.nodes.find(({ state: now }) => now.id === id)

/** More than that nobody reads; and of several numbers under one key, which were added or came one after the other, nobody sees what they are. */
const FEW = 3

const isReadable = (values: readonly Value[]): boolean =>
  values.length < 2 || (values.length <= FEW && values.every((value) => typeof value === 'string'))

/** A server has something else: under one key, or more in all. */
export const holdingOf = topic(
  (run, without) =>
    firstIn(run, without, (now, twin, protocol) => {
      const [here, there] = [now, twin].map((node) => servedBy(protocol, node))
      const keys = new Set([...(here?.keys() ?? []), ...(there?.keys() ?? [])])
      const key = [...keys].find((each) => !isSame(here?.get(each), there?.get(each)))
      if (key === undefined) return undefined
      const areReadable = [here, there].every((each) => isReadable(each?.get(key) ?? []))
      return { node: now.id, ...(areReadable && { key }) }
    }),
  (account, what: { node: string; key?: string }) => heldIn(account, what),
)

export function heldIn(account: ObservableState, { node, key }: { node: string; key?: string }): Claim | undefined {
  const now = nodeIn(account, node)?.state
  const has = now && servedBy(account.run.plan.protocol, now)
  if (!has) return undefined
  if (key === undefined) return { is: 'has', node, count: [...has.values()].flat().length }
  return { is: 'holds', node, key, values: has.get(key) ?? [] }
}

/** By key: `x[3]` is the third entry of a log, and wrote x; '' for the places of one list. */
function servedBy(protocol: Protocol, node: NodeState): ReadonlyMap<string, readonly Value[]> {
  const found = new Map<string, readonly Value[]>()
  for (const { key, value, state: fate } of protocol.replica(node)) {
    const name = key.replace(/\[\d+\]$/, '')
    if (fate !== 'undone') found.set(name, [...(found.get(name) ?? []), value])
  }
  return found
}

/** What a server is in the protocol's own terms: who leads was told before, and the rest is not for people. */
const isRole = (label: string): boolean => /\b([A-Z]{3,}|[TE]\d+)\b/.test(label)

export const showingOf = topic(
  (run, without) =>
    firstIn(run, without, (now, twin, protocol) => {
      const labels = [now, twin].map((node) => faceOf(protocol, node).label)
      return now.up === 'up' && twin.up === 'up' && labels[0] !== labels[1] && !labels.some(isRole) ? now.id : undefined
    }),
  (account, node): Claim | undefined => {
    const now = nodeIn(account, node)?.state
    return now && { is: 'shows', node, label: faceOf(account.run.plan.protocol, now).label }
  },
)

/** Both were told OK for it, and running servers have it, but not as many: all that are alike with the one that fewest have. */
export const copiesOf = topic(
  (run, without) => {
    const on = (account: ObservableState, id: string): readonly string[] => account.fates.get(id)?.liveOn ?? []
    const okThere = new Set(without.world.operations.flatMap((each) => (each.outcome === 'ok' ? each.op.id : [])))
    const copied = run.world.operations.flatMap(({ client, op, outcome }) => {
      const [here, there] = [on(run, op.id), on(without, op.id)]
      const isPromised = outcome === 'ok' && okThere.has(op.id)
      const least = Math.min(here.length, there.length)
      return isPromised && least > 0 && here.length !== there.length
        ? [{ write: { client, op }, least, places: `${here.join()} ${there.join()}` }]
        : []
    })
    const [worst] = copied.toSorted((a, b) => a.least - b.least)
    return worst && copied.filter(({ places }) => places === worst.places).map(({ write }) => write)
  },
  ({ fates }, writes): Claim => ({ is: 'copies', writes, on: fates.get(writes[0]?.op.id ?? '')?.liveOn ?? [] }),
)
