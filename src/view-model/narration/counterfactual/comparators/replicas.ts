import type { NodeState, Protocol, Value } from '#core/engine/protocol.ts'
import type { NodeSnapshot } from '#core/engine/world.ts'
import { getNodeRoleDisplay } from '#view-model/scene/protocol-view-cache.ts'
import type { VisibleState } from '../../visible-state.ts'
import type { CounterfactualClaim } from '../claims.ts'
import { createRunComparator } from './comparator.ts'
import { hasSameJsonText } from '#core/engine/scenario/user-edits.ts'

/** Calls `find` for each server that exists in both runs, and returns the first defined result. */
function findInServers<T>(
  { world, run }: VisibleState,
  without: VisibleState,
  find: (now: NodeState, counterpart: NodeState, protocol: Protocol) => T | undefined,
): T | undefined {
  const { protocol } = run.plan
  for (const { state, client } of world.nodes) {
    const counterpart = findNode(without, state.id)?.state
    // Compare a crashed server with a running one only if the protocol does not replicate data.
    const isComparable = counterpart && (state.up === counterpart.up || protocol.replicates === false)
    const found = !client && isComparable ? find(state, counterpart, protocol) : undefined
    if (found !== undefined) return found
  }
  return undefined
}

const findNode = ({ world }: VisibleState, id: string): NodeSnapshot | undefined =>
  world.nodes.find(({ state }) => state.id === id)

/** The most stored values that a sentence lists. With more, it gives only their count. */
const MAX_LISTED_VALUES = 3

const isReadable = (values: readonly Value[]): boolean =>
  values.length < 2 || (values.length <= MAX_LISTED_VALUES && values.every((value) => typeof value === 'string'))

/** Finds a server whose stored values differ between the runs, for one key or in total number. */
export const findStoredDataDiff = createRunComparator(
  (run, without) =>
    findInServers(run, without, (now, counterpart, protocol) => {
      const [inRun, inOther] = [now, counterpart].map((node) => getValuesByKey(protocol, node))
      const keys = new Set([...(inRun?.keys() ?? []), ...(inOther?.keys() ?? [])])
      const key = [...keys].find((name) => !hasSameJsonText(inRun?.get(name), inOther?.get(name)))
      if (key === undefined) return undefined
      const areReadable = [inRun, inOther].every((values) => isReadable(values?.get(key) ?? []))
      return { node: now.id, ...(areReadable && { key }) }
    }),
  getStoredDataClaim,
)

export function getStoredDataClaim(
  state: VisibleState,
  { node, key }: { node: string; key?: string },
): CounterfactualClaim | undefined {
  const now = findNode(state, node)?.state
  const stored = now && getValuesByKey(state.run.plan.protocol, now)
  if (!stored) return undefined
  if (key === undefined) return { is: 'writeCount', node, count: [...stored.values()].flat().length }
  return { is: 'storedValues', node, key, values: stored.get(key) ?? [] }
}

/** Groups a replica's values by key, ignoring log indexes: `x[3]` counts as `x`, and `[3]` as `''`. */
function getValuesByKey(protocol: Protocol, node: NodeState): ReadonlyMap<string, readonly Value[]> {
  const byKey = new Map<string, readonly Value[]>()
  for (const { key, value, state } of protocol.replica(node)) {
    const name = key.replace(/\[\d+\]$/, '')
    if (state !== 'undone') byKey.set(name, [...(byKey.get(name) ?? []), value])
  }
  return byKey
}

/** Returns true if a node's status label names a role, term, epoch or view, such as `LEADER T4`. */
const isRoleLabel = (label: string): boolean => /\b([A-Z]{3,}|[TEV]\d+)\b/.test(label)

export const findNodeLabelDiff = createRunComparator(
  (run, without) =>
    findInServers(run, without, (now, counterpart, protocol) => {
      const labels = [now, counterpart].map((node) => getNodeRoleDisplay(protocol, node).label)
      const areUp = now.up === 'up' && counterpart.up === 'up'
      return areUp && labels[0] !== labels[1] && !labels.some(isRoleLabel) ? now.id : undefined
    }),
  (state, node): CounterfactualClaim | undefined => {
    const now = findNode(state, node)?.state
    return now && { is: 'label', node, label: getNodeRoleDisplay(state.run.plan.protocol, now).label }
  },
)

/** Finds acknowledged writes that are on more servers in one run than in the other. Picks the least replicated. */
export const findReplicationDiff = createRunComparator(
  (run, without) => {
    const liveReplicas = (state: VisibleState, id: string): readonly string[] =>
      state.writeStatuses.get(id)?.liveOn ?? []
    const ackedInOther = new Set(
      without.world.operations.flatMap((record) => (record.outcome === 'ok' ? record.op.id : [])),
    )
    const copied = run.world.operations.flatMap(({ client, op, outcome }) => {
      const inRun = liveReplicas(run, op.id)
      const inOther = liveReplicas(without, op.id)
      const isAckedInBoth = outcome === 'ok' && ackedInOther.has(op.id)
      const minCopies = Math.min(inRun.length, inOther.length)
      return isAckedInBoth && minCopies > 0 && inRun.length !== inOther.length
        ? [{ write: { client, op }, minCopies, placement: `${inRun.join()} ${inOther.join()}` }]
        : []
    })
    const [worst] = copied.toSorted((a, b) => a.minCopies - b.minCopies)
    return worst && copied.filter(({ placement }) => placement === worst.placement).map(({ write }) => write)
  },
  ({ writeStatuses }, writes): CounterfactualClaim => ({
    is: 'copies',
    writes,
    on: writeStatuses.get(writes[0]?.op.id ?? '')?.liveOn ?? [],
  }),
)
