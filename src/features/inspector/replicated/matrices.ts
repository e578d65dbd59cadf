import type { View, NodeState } from '../../../core/engine/protocol.ts'
import type { Collection } from '../../../core/engine/visuals.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getHiddenNodes, isOutcomeHidden } from '../../../runtime/player/spoilers.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { getNodeView, getCollections } from '../../../view-model/scene/protocol-view-cache.ts'
import { getAtRiskWrites } from '../../../ui/state/at-risk-writes.ts'
import { translate } from '../../../lib/i18n.ts'
import { matrixOf, type Matrix } from './matrix.ts'
import { strings } from './strings.ts'

export interface Replicated {
  readonly nodes: readonly MatrixNode[]
  /** One a place, in the order in which the protocol gives them. */
  readonly places: readonly (Matrix & { readonly title: string })[]
  /** Operations whose promise is in danger or broken. */
  readonly dangers: Readonly<Record<string, Danger>>
}

export interface MatrixNode {
  readonly id: string
  readonly name: string
  /** Its term, or that it is down. */
  readonly standing: string
}

export type Danger = 'atRisk' | 'lost'

/** What every server holds at the playhead. */
export function replicatedAt(player: Player): Replicated {
  const run = player.run()
  const { plan } = run
  const { protocol } = plan
  const hidden = getHiddenNodes(player).nodes
  const states = player
    .world()
    .nodes.filter(({ state: now, client }) => !client && !hidden.has(now.id))
    .map(({ state: now }) => now)
  const held = new Map<string, Collection>()
  for (const state of states)
    for (const place of getCollections(protocol, state))
      if (place.items.length > 0 && !held.has(place.key)) held.set(place.key, place)
  // Only rows are copies of each other.
  const holderOf =
    ({ key, as }: Collection) =>
    (state: NodeState) => ({
      id: state.id,
      isDown: state.up === 'down',
      isOwn: as !== 'row' || protocol.replicates === false || protocol.isReplica?.(state, undefined, states) === false,
      things: getCollections(protocol, state).find((place) => place.key === key)?.items ?? [],
    })
  return {
    nodes: states.map((state) => ({
      id: state.id,
      name: getNodeName(plan, state.id),
      standing: state.up === 'up' ? termIn(getNodeView(protocol, state)) : strings[state.up](),
    })),
    places: [...held.values()].map((place) => {
      const matrix = matrixOf(states.map(holderOf(place)))
      const columns = matrix.columns.map((column) => ({ ...column, name: getNodeName(plan, column.name) }))
      return { title: translate(place.name), ...matrix, columns }
    }),
    dangers: isOutcomeHidden(player) ? {} : Object.fromEntries(getAtRiskWrites(run, player.getState().moment)),
  }
}

const termIn = ({ epoch }: View): string => (epoch === undefined ? '' : strings.term({ term: epoch }))
