import type { NodeId, NodeState } from '../engine/protocol.ts'
import type { Card } from '../engine/protocol/figures/cards.ts'
import type { FigureInput } from '../engine/world.ts'

export const getServerIds = ({ servers }: FigureInput): readonly NodeId[] => servers.map(({ id }) => id)

/** Returns the cards of the figure `cards`, for the servers for which `toCard` returns one. */
export const createCards = <State>(
  { servers, nameOf }: FigureInput,
  toCard: (server: NodeState<State>) => Card | undefined,
): ReadonlyMap<NodeId, Card> =>
  new Map(
    servers.flatMap((server) => {
      const card = toCard(server as NodeState<State>)
      return card ? [[server.id, { ...card, label: nameOf(server.id) }] as const] : []
    }),
  )
