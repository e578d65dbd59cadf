import { Button } from '../../ui/components/Button.tsx'
import { translate } from '../../lib/i18n.ts'
import { isBugSearchRunning, toggleBugSearch, useBugSearchProgress } from './bug-search-store.ts'
import { strings } from './strings.ts'

/** Shows the progress of the bug search, and then its result if it found no bug. */
export function BugSearchStatusView({ searchKey }: { searchKey: string }) {
  const progress = useBugSearchProgress(searchKey)
  const { search, fromEvents, untilEvents, error } = progress
  const isRunning = isBugSearchRunning(progress)
  const { runs, undecidedRuns } = search
  return (
    <div className="my-1.5 flex flex-wrap items-center gap-x-4 gap-y-1 leading-snug">
      <div className="grow basis-56">
        {/* Announce the result, but not the progress. */}
        <p aria-live="polite">
          {!isRunning && (
            <>
              <strong>{strings.noBugFound({ count: runs - undecidedRuns })}</strong>{' '}
              {undecidedRuns > 0 && `${strings.searchUndecided({ count: undecidedRuns })} `}
              {error === undefined ? strings.searchIsNoProof() : strings.searchFailed({ error: translate(error) })}
            </>
          )}
        </p>
        {isRunning && (
          <>
            <p className="tabular-nums">{strings.searching({ count: runs })}</p>
            <progress
              aria-label={strings.bugSearch()}
              value={search.events - fromEvents}
              max={untilEvents - fromEvents}
            />
          </>
        )}
      </div>
      <Button variant="outline" onClick={() => toggleBugSearch(searchKey)}>
        {isRunning ? strings.stopSearching() : strings.keepSearching()}
      </Button>
    </div>
  )
}
