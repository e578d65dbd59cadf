import type { NodeId } from '../../protocol.ts'

/** A tree that grows from left to right, such as the blocks of all miners. */
export interface Tree {
  /** A vertex's first child continues its row, so the main branch should come first. */
  readonly vertices: readonly TreeVertex[]
  /** The depths to keep if not all fit, the most important first. The deepest ones fill the remaining room. */
  readonly keyDepths?: readonly number[]
  readonly owners?: TreeOwners
}

export interface TreeVertex {
  readonly id: string
  /** May name a vertex that is too old to be listed. */
  readonly parent: string | undefined
  readonly depth: number
  readonly text: string
  readonly owner?: NodeId | undefined
  /** `main` vertices are joined by a band, `tentative` ones are dashed, and `discarded` ones are pale. */
  readonly status?: 'main' | 'tentative' | 'discarded' | undefined
  /** Names the branch that ends here. */
  readonly branchName?: string | undefined
  /** Short lines about the vertex's contents. */
  readonly notes?: readonly { readonly text: string; readonly isViolation?: boolean }[]
  /** Sentences for screen readers. */
  readonly description: string
}

/** The nodes that add vertices. */
export interface TreeOwners {
  /** The heading of the shares, such as `Hash power`. */
  readonly title: string
  /** The caption of the markers at the tips, such as `mining here`. */
  readonly tipLabel: string
  readonly list: readonly {
    readonly id: NodeId
    readonly name: string
    readonly initial: string
    readonly sharePct: number
    readonly detail?: string | undefined
    /** The vertex that the node tries to extend. */
    readonly tip: string | undefined
    readonly isSelected: boolean
  }[]
}
