import type { ReactNode } from 'react'
import { create } from 'zustand'

interface FoldProps {
  readonly id: FoldId
  readonly title: string
  readonly children: ReactNode
}

/** What few need: a line, and behind it what is only worked out while it is open. */
export function Collapsible({ id, title, children }: FoldProps) {
  const isOpen = useFolds(({ open }) => open.has(id))
  return (
    <details
      open={isOpen}
      className="border-t border-line"
      onToggle={({ currentTarget }) => fold(id, currentTarget.open)}
    >
      <summary className="min-h-11 cursor-pointer content-center text-14 font-semibold text-muted">{title}</summary>
      {isOpen && <div className="pt-1 pb-4">{children}</div>}
    </details>
  )
}

/** What can be folded away in the panel. */
type FoldId =
  | 'entries'
  | 'promises'
  | 'flights'
  | 'measures'
  | 'story'
  | 'memory'
  | 'everyNode'
  | 'stops'
  | 'lesson'
  | 'yourOwn'
  | 'anomalies'
  | 'hosts'

/** What is open stays so while another tab is looked at. */
const useFolds = create<{ readonly open: ReadonlySet<FoldId> }>()(() => ({ open: new Set() }))

export const fold = (id: FoldId, isOpen: boolean): void =>
  useFolds.setState(({ open }) => ({
    open: new Set(isOpen ? [...open, id] : [...open].filter((each) => each !== id)),
  }))
