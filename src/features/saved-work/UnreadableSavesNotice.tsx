import { plural } from '../../lib/format-text.ts'
import { downloadText } from '../../ui/browser/download.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { type IndexedDbStoreName, workspaceDb } from './database.ts'
import { reportStorageError } from './storage-errors.ts'

interface UnreadableRecordsProps {
  readonly storeName: IndexedDbStoreName
  readonly records: readonly unknown[]
  readonly refresh: () => Promise<void>
}

export function UnreadableSavesNotice({ storeName, records, refresh }: UnreadableRecordsProps) {
  const count = records.length
  if (count === 0) return null
  const updateAll = async (updater: (record: unknown) => unknown) => {
    try {
      for (const record of records) await workspaceDb.update(storeName, idOf(record), () => updater(record))
    } catch (error) {
      reportStorageError(error, true)
    }
    await refresh()
  }
  const remove = async () => {
    await updateAll(() => undefined)
    const undo = () => void updateAll((record) => record)
    useUiStore.getState().showToast({
      text: plural(count, `Deleted ${count} unreadable item.`, `Deleted ${count} unreadable items.`),
      undo,
    })
  }
  return (
    <div className="mb-2 text-14 text-muted">
      <p>
        {plural(
          count,
          `${count} more saved item cannot be read. It is corrupted or was saved by a newer version of Faultline.`,
          `${count} more saved items cannot be read. They are corrupted or were saved by a newer version of Faultline.`,
        )}
      </p>
      <div className="-ms-1 flex flex-wrap gap-x-3">
        <Button
          variant="link"
          onClick={() =>
            downloadText(`faultline-${storeName}.json`, JSON.stringify(records, null, 2), 'application/json')
          }
        >
          Save as file
        </Button>
        <Button
          variant="link"
          aria-label={plural(count, `Delete unreadable items (${count})`, `Delete unreadable items (${count})`)}
          onClick={() => void remove()}
        >
          Delete
        </Button>
      </div>
    </div>
  )
}

/** Returns an IndexedDB record's `id`. Even a corrupt record has one, because it is the store's key. */
const idOf = (record: unknown): string => (record as { readonly id: string }).id
