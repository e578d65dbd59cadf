import { downloadText } from '../../ui/browser/download.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { type Table, workspaceDb as shelf } from './database.ts'
import { tellTrouble } from './storage-errors.ts'
import { strings } from './strings.ts'

interface UnreadableProps {
  readonly table: Table
  readonly records: readonly unknown[]
  /** Looks again at what there is. */
  readonly refresh: () => Promise<void>
}

/** What this browser keeps and this program cannot read: it can be had as a file, and deleted. */
export function Unreadable({ table, records, refresh }: UnreadableProps) {
  const count = records.length
  if (count === 0) return null
  const change = async (how: (record: unknown) => unknown) => {
    try {
      for (const record of records) await shelf.change(table, idOf(record), () => how(record))
    } catch (error) {
      tellTrouble(error, true)
    }
    await refresh()
  }
  const remove = async () => {
    await change(() => undefined)
    const undo = () => void change((record) => record)
    useUi.getState().showToast({ text: strings.unreadableRemoved({ count }), undo })
  }
  return (
    <div className="mb-2 text-14 text-muted">
      <p>{strings.unreadable({ count })}</p>
      <div className="-ms-1 flex flex-wrap gap-x-3">
        <Button
          variant="link"
          onClick={() => downloadText(`faultline-${table}.json`, JSON.stringify(records, null, 2), 'application/json')}
        >
          {strings.file()}
        </Button>
        <Button variant="link" aria-label={strings.removeUnreadable({ count })} onClick={() => void remove()}>
          {strings.remove()}
        </Button>
      </div>
    </div>
  )
}

/** No record is kept without one. */
const idOf = (record: unknown): string => (record as { readonly id: string }).id
