import { Button } from '../../ui/components/Button.tsx'
import { countWithNoun, plural } from '../../lib/format-text.ts'
import { isBugSearchRunning, toggleBugSearch, useBugSearchProgress } from './bug-search-store.ts'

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
              <strong>{`No bug found in ${countWithNoun(runs - undecidedRuns, 'run')}.`}</strong>{' '}
              {undecidedRuns > 0 &&
                `${plural(undecidedRuns, 'One more run was', `${undecidedRuns} more runs were`)} undecided, because a check could not finish or could not read its data. `}
              {error === undefined
                ? 'The search tries only a sample of all possible runs, so your program may still have a bug.'
                : `The search stopped early because of an error: ${error}`}
            </>
          )}
        </p>
        {isRunning && (
          <>
            <p className="tabular-nums">
              {`Searching for bugs with random faults: ${countWithNoun(runs, 'run')} so far…`}
            </p>
            <progress aria-label="Bug search" value={search.events - fromEvents} max={untilEvents - fromEvents} />
          </>
        )}
      </div>
      <Button variant="outline" onClick={() => toggleBugSearch(searchKey)}>
        {isRunning ? 'Stop searching' : 'Keep searching'}
      </Button>
    </div>
  )
}
