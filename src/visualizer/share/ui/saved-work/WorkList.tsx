import { use, useState } from 'react'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { Icon } from '#visualizer/base/ui/components/Icon.tsx'
import { downloadEntryJson } from './entry-file.ts'
import type { WorkEntry } from './records.ts'
import { formatTimeAgo } from './relative-time.ts'
import { WorkHandlersContext, type WorkHandler } from './work-handlers.ts'
import { deleteWork, getEntryKey, getEntryTitle } from './work-store.ts'

interface WorkListProps {
  readonly entries: readonly WorkEntry[]
  /** The number of entries to show until the user asks for all. */
  readonly limit: number
}

const unreadable: WorkHandler = { name: 'Corrupted, or from a newer version', actions: {} }

/** Lists entries of the user's work. Each can be opened, saved as a file and deleted. */
export function WorkList({ entries, limit }: WorkListProps) {
  const [showsAll, setShowsAll] = useState(false)
  const shown = showsAll ? entries : entries.slice(0, limit)
  return (
    <>
      <ul aria-label="Your work" className="border-b border-line">
        {shown.map((entry) => (
          <WorkRow key={getEntryKey(entry)} entry={entry} />
        ))}
      </ul>
      {shown.length < entries.length && (
        <Button variant="link" className="text-14" onClick={() => setShowsAll(true)}>
          {`Show all ${entries.length}`}
        </Button>
      )}
    </>
  )
}

function WorkRow({ entry }: { entry: WorkEntry }) {
  const { kinds, onError } = use(WorkHandlersContext)
  const handler = Object.entries(kinds).find(([kind]) => kind === entry.kind)?.[1] ?? unreadable
  const [now] = useState(Date.now)
  const title = getEntryTitle(entry)
  const age = entry.savedAt > 0 && formatTimeAgo(entry.savedAt, now)
  const download = async () => (handler.download ? handler.download(entry) : downloadEntryJson(entry, entry.content))
  return (
    <li className="flex flex-wrap items-center gap-x-4 gap-y-1 border-t border-line py-2">
      <div className="min-w-0 flex-1 basis-64 wrap-anywhere">
        <h3 className="leading-tight font-bold">{title}</h3>
        <p className="text-14 text-muted">{[handler.name, entry.summary, age].filter(Boolean).join(' · ')}</p>
      </div>
      <div className="flex flex-wrap gap-1 text-14">
        {Object.entries(handler.actions).map(([label, open], index) => (
          <Button
            key={label}
            variant={index === 0 ? 'outline' : 'quiet'}
            aria-label={`${label}: ${title}`}
            onClick={() => void open(entry).catch(onError)}
          >
            {label}
          </Button>
        ))}
        <Button aria-label={`Save as file: ${title}`} onClick={() => void download().catch(onError)}>
          Save as file
        </Button>
        <Button aria-label={`Delete: ${title}`} title="Delete" onClick={() => deleteWork(entry)}>
          <Icon name="trash" size={18} />
        </Button>
      </div>
    </li>
  )
}
