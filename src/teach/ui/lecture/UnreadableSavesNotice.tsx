import { plural } from '#engine/lib/format-text.ts'
import { downloadText } from '#visualizer/base/ui/browser/download.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { workspaceDb } from '#visualizer/share/ui/saved-work/database.ts'
import { refreshLectures, useLectureStore } from './lecture-store.ts'
import { trackSave } from '#visualizer/player/ui/state/work-storage.ts'

export function UnreadableSavesNotice() {
  const records = useLectureStore((state) => state.unreadable)
  const count = records.length
  if (count === 0) return null
  const updateAll = async (update: (record: { readonly id: string }) => Promise<void>) => {
    for (const record of records) await trackSave('lectures', record.id, update(record))
    await refreshLectures()
  }
  const remove = async () => {
    await updateAll(({ id }) => workspaceDb.delete('lectures', id))
    const undo = () => void updateAll((record) => workspaceDb.put('lectures', record))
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
          onClick={() => downloadText('faultline-lectures.json', JSON.stringify(records, null, 2), 'application/json')}
        >
          Save as file
        </Button>
        <Button variant="link" aria-label={`Delete unreadable items (${count})`} onClick={() => void remove()}>
          Delete
        </Button>
      </div>
    </div>
  )
}
