import type { NodeId, NodeState } from '#engine/simulator/protocol.ts'
import type { Card } from '#engine/simulator/protocol/figures/cards.ts'
import type { FigureInput } from '#engine/simulator/world.ts'

export const getDrawnServerIds = ({ servers }: FigureInput): readonly NodeId[] => servers.map(({ id }) => id)

/** Returns the cards of the figure `cards`, for the servers for which `toCard` returns one. */
export function createCards<State>(
  { servers, nameOf }: FigureInput,
  toCard: (server: NodeState<State>) => Card | undefined,
): ReadonlyMap<NodeId, Card> {
  const cards = new Map<NodeId, Card>()
  for (const server of servers) {
    const card = toCard(server as NodeState<State>)
    if (card) cards.set(server.id, { ...card, label: nameOf(server.id) })
  }
  return cards
}
