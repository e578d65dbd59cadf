import type { View, NodeState } from '../../../core/engine/protocol.ts'
import type { Collection } from '../../../core/engine/visuals.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getHiddenNodes, isOutcomeHidden } from '../../../runtime/player/spoilers.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { getNodeView, getCollections } from '../../../view-model/scene/protocol-view-cache.ts'
import { getAtRiskWrites } from '../../../ui/state/at-risk-writes.ts'
import { translate } from '../../../lib/i18n.ts'
import { buildReplicaMatrix, type ReplicaMatrix } from './build-matrix.ts'
import { strings } from './strings.ts'

export interface ReplicaMatrices {
  readonly nodes: readonly MatrixNode[]
  /** One matrix per collection, in the protocol's order. */
  readonly matrices: readonly (ReplicaMatrix & { readonly title: string })[]
  /** The acknowledged writes that are at risk or lost, by operation id. */
  readonly atRiskWrites: Readonly<Record<string, WriteRisk>>
}

export interface MatrixNode {
  readonly id: string
  readonly name: string
  /** A label with the node's term, or "down" or "paused". */
  readonly status: string
}

export type WriteRisk = 'atRisk' | 'lost'

/** Returns the data of all servers at the playhead, aligned for comparison. */
export function getReplicaMatrices(player: Player): ReplicaMatrices {
  const run = player.run()
  const { plan } = run
  const { protocol } = plan
  const hidden = getHiddenNodes(player).nodes
  const states = player
    .world()
    .nodes.filter(({ state, client }) => !client && !hidden.has(state.id))
    .map(({ state }) => state)
  const collections = new Map<string, Collection>()
  for (const state of states)
    for (const collection of getCollections(protocol, state))
      if (collection.items.length > 0 && !collections.has(collection.key)) collections.set(collection.key, collection)
  // Only collections drawn as a `row` are replicated.
  const getNodeItems =
    ({ key, as }: Collection) =>
    (state: NodeState) => ({
      id: state.id,
      isDown: state.up === 'down',
      isLocal:
        as !== 'row' || protocol.replicates === false || protocol.isReplica?.(state, undefined, states) === false,
      items: getCollections(protocol, state).find((collection) => collection.key === key)?.items ?? [],
    })
  return {
    nodes: states.map((state) => ({
      id: state.id,
      name: getNodeName(plan, state.id),
      status: state.up === 'up' ? formatTerm(getNodeView(protocol, state)) : strings[state.up](),
    })),
    matrices: [...collections.values()].map((collection) => {
      const matrix = buildReplicaMatrix(states.map(getNodeItems(collection)))
      const columns = matrix.columns.map((column) => ({ ...column, name: getNodeName(plan, column.name) }))
      return { title: translate(collection.name), ...matrix, columns }
    }),
    atRiskWrites: isOutcomeHidden(player) ? {} : Object.fromEntries(getAtRiskWrites(run, player.getState().moment)),
  }
}

const formatTerm = ({ epoch }: View): string => (epoch === undefined ? '' : strings.term({ term: epoch }))
