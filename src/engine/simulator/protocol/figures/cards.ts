import type { Micros, NodeId } from '../../protocol.ts'

/** The graph with a card beside each server, and a summary of the run. Node ids in texts must already be names. */
export interface CardsFigure {
  /** A `star` has the server with a card above the others. `graph` keeps the graph's layout without a figure. */
  readonly shape: 'polygon' | 'ring' | 'star' | 'graph'
  readonly servers: readonly NodeId[]
  /** The cards of some or all servers. They replace the servers' rows of cells. */
  readonly cards?: ReadonlyMap<NodeId, Card>
  /** True if the cards list the stored values. A lost write then stays on its server's card. */
  readonly listsValues?: boolean
  /** True if the rows of cells add nothing, although no cards replace them. */
  readonly hidesRows?: boolean
  /** Cards about the whole run. They are in the middle of a ring, or else at the edge of the figure. */
  readonly summary?: readonly Card[]
  /** One sentence below the summary. */
  readonly footnote?: string
  /** Messages that their senders hold back. Each is drawn on its link, near the sender. */
  readonly parked?: readonly (Hop & Pick<CardCell, 'text' | 'detail'> & { readonly description: string })[]
  /** Earlier messages that stay visible, such as those that first told a node a rumor. */
  readonly arrows?: readonly Hop[]
  /** How far values have traveled around a ring. The first one is highlighted. */
  readonly trips?: readonly { readonly text: string; readonly hops: readonly Hop[] }[]
}

export interface Hop {
  readonly from: NodeId
  readonly to: NodeId
}

/** A title and one row of cells. The cells shrink to fit. On a slide, they wrap instead. */
export interface Card {
  /** The name of the card's server, for screen readers. */
  readonly label?: string
  /** A function is for a title that changes between steps, such as a clock. */
  readonly title: string | ((at: Micros) => string)
  /** `tall` cells have room for a `detail`. Default: cells of one line. */
  readonly as?: 'tall' | 'bars'
  readonly cells: readonly CardCell[]
  /** The text that is shown if there are no cells. */
  readonly empty?: string
  /** A line below the cells. Pass an empty string while there is nothing to say, so that the card keeps its size. */
  readonly note?: string
}

export interface CardCell {
  readonly text: string
  readonly detail?: string
  /** `open` is still awaited, `out` was discarded, and `bare` has no box, as for an operator. Default: a plain box. */
  readonly style?: 'open' | 'confirmed' | 'changed' | 'out' | 'bare' | undefined
  /** The id of the request that wrote a discarded value. */
  readonly write?: string | undefined
  /** The height of a bar, from 0 to 1. */
  readonly fraction?: number
}
