import type { ReactNode } from 'react'
import { create } from 'zustand'

interface CollapsibleProps {
  readonly id: CollapsibleId
  readonly title: string
  readonly children: ReactNode
}

/** A collapsible section whose children are rendered only while it is open. */
export function Collapsible({ id, title, children }: CollapsibleProps) {
  const isOpen = useOpenSections(({ open }) => open.has(id))
  return (
    <details
      open={isOpen}
      className="border-t border-line"
      onToggle={({ currentTarget }) => setCollapsibleOpen(id, currentTarget.open)}
    >
      <summary className="min-h-11 cursor-pointer content-center text-14 font-semibold text-muted">{title}</summary>
      {isOpen && <div className="pt-1 pb-4">{children}</div>}
    </details>
  )
}

type CollapsibleId =
  | 'entries'
  | 'guarantees'
  | 'runDetails'
  | 'everyNode'
  | 'stops'
  | 'lesson'
  | 'faults'
  | 'settings'
  | 'cluster'
  | 'network'
  | 'requests'
  | 'rules'
  | 'simulation'
  | 'drafts'
  | 'anomalies'
  | 'hosts'
  | 'embed'
  | 'image'
  | 'download'
  | 'openLink'
  | 'gestures'
  | 'shortcuts'
  | 'appearance'

/** Ids of the open sections. Global, so that they stay open when the user switches tabs. */
const useOpenSections = create<{ readonly open: ReadonlySet<CollapsibleId> }>()(() => ({ open: new Set(['faults']) }))

export const setCollapsibleOpen = (id: CollapsibleId, isOpen: boolean): void =>
  useOpenSections.setState(({ open }) => ({
    open: new Set(isOpen ? [...open, id] : [...open].filter((other) => other !== id)),
  }))
