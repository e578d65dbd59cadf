import { useMemo, useState } from 'react'
import type { StateTableDefinition } from '../../core/engine/state-table-types.ts'
import { usePlayerSelector } from '../../ui/state/usePlayer.ts'
import { buildMessageCountTables } from './message-count-table.ts'
import { createStateTableSelector } from './state-table-selector.ts'
import { StateTableView } from './StateTableView.tsx'

interface MessageCountsProps {
  readonly definition: StateTableDefinition | undefined
}

/** Shows the number of messages sent by type. It starts collapsed unless the protocol has formulas to compare with. */
export function MessageCountSection({ definition }: MessageCountsProps) {
  const [isOpen, setOpen] = useState(false)
  return (
    <div className="message-counts">
      {definition?.messageCost ? (
        <CountTable definition={definition} />
      ) : (
        <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>Messages sent</summary>
          {isOpen && <CountTable definition={definition} />}
        </details>
      )}
    </div>
  )
}

function CountTable({ definition }: MessageCountsProps) {
  const [table] = usePlayerSelector(
    useMemo(() => createStateTableSelector(definition, undefined, buildMessageCountTables), [definition]),
  ).tables
  return table ? (
    <StateTableView table={table} selected={undefined} />
  ) : (
    <p className="state-footnote">The message counts are hidden while a node’s state is hidden.</p>
  )
}
