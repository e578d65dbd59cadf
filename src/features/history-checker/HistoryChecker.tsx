import type { OperationHistory } from '../../core/checkers/history.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { LongTaskProgress } from '../../ui/components/LongTaskProgress.tsx'
import { FullPageDialog } from '../../ui/components/FullPageDialog.tsx'
import { NoticeBar } from '../../ui/notifications/NoticeBar.tsx'
import { HistoryResult } from './HistoryResult.tsx'
import { FilePickerButton } from '../../ui/components/FilePickerButton.tsx'
import { HistoryVerdictList } from './HistoryVerdictList.tsx'
import { closeHistoryChecker, joinFileNames, useHistoryCheckerStore } from './store.ts'
import { strings } from './strings.ts'

/** The full-page dialog that shows the check results for history files. */
export function HistoryChecker() {
  const opened = useHistoryCheckerStore((state) => state.opened)
  if (!opened) return null
  const { files, entries, skipped, checked } = opened
  const entry = checked && entries[checked.index]
  return (
    <FullPageDialog
      label={strings.checkOf({ file: joinFileNames(files) })}
      title={joinFileNames(files)}
      subtitle={checked ? formatHistorySize(checked.history) : ''}
      onClose={closeHistoryChecker}
      actions={
        <>
          <FilePickerButton className="text-14 max-tablet:hidden">{strings.anotherFile()}</FilePickerButton>
          <Button variant="filled" className="text-14" aria-keyshortcuts="Escape" onClick={closeHistoryChecker}>
            {strings.backToRun()}
          </Button>
        </>
      }
    >
      {skipped.length > 0 && (
        <details className="shrink-0 border-b border-line px-4 text-14 [overflow-wrap:anywhere] laptop:px-6">
          <summary className="min-h-11 cursor-pointer content-center font-semibold">
            {strings.skipped({ count: skipped.length, files: skipped.map(({ name }) => name).join(', ') })}
          </summary>
          {skipped.map(({ why }) => (
            <p key={why} className="pb-2 text-muted">
              {translate(why)}
            </p>
          ))}
        </details>
      )}
      <div className="flex flex-1 flex-col max-laptop:flex-none laptop:min-h-0 laptop:flex-row">
        {entries.length > 1 && <HistoryVerdictList opened={opened} />}
        <div className="flex min-w-0 flex-1 flex-col laptop:min-h-0">
          {entry && (
            <HistoryResult
              key={checked.requestId}
              checked={checked}
              entry={entry}
              showId={entries.length + skipped.length > 1}
            />
          )}
        </div>
      </div>
      <LongTaskProgress />
      <NoticeBar />
    </FullPageDialog>
  )
}

function formatHistorySize({ calls }: OperationHistory): string {
  const processes = new Set(calls.map((call) => call.process)).size
  const count = calls.length
  return processes === 1 ? strings.callsOfOneProcess({ count }) : strings.callsOfProcesses({ count, processes })
}
