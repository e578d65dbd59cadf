import { create } from 'zustand'
import type { NodeId } from '../../core/engine/protocol.ts'
import { useUi, type MenuAnchor } from '../../ui/state/ui-store.ts'
import type { At } from './edits/listed.ts'

/** What there is to point at: a node, a link, or a place where there is nothing. */
export type Pointed =
  | { readonly kind: 'node'; readonly id: NodeId }
  | { readonly kind: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'ground'; readonly at: At }

interface Building {
  readonly tab: 'hand' | 'text'
  readonly selected: NodeId | null
  readonly menu: { readonly place: Pointed; readonly anchor: MenuAnchor; readonly isLinking: boolean } | null
  /** What was just done, for those who do not see it. */
  readonly said: string
}

/** What the builder shows of the draft, never the draft itself. */
export const useBuilding = create<Building>()(() => ({
  tab: 'hand',
  selected: null,
  menu: null,
  said: '',
}))

/** Why something cannot be done; it stays until it is read, or something else is done. */
export const refuse = (text: string): void => useUi.getState().setNotice({ text, actions: [] })

export function done(said = ''): void {
  useBuilding.setState({ said, menu: null })
  useUi.setState(({ notice }) => ({ notice: notice?.actions.length === 0 ? null : notice }))
}
