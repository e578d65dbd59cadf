import type { NodeId, NodeState } from '#core/engine/protocol.ts'
import type { Card } from '#core/engine/protocol/figures/cards.ts'
import type { FigureInput } from '#core/engine/world.ts'

export const getDrawnServerIds = ({ servers }: FigureInput): readonly NodeId[] => servers.map(({ id }) => id)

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
