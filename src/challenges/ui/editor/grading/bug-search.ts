import { useEffect } from 'react'
import { create } from 'zustand'
import type { CodingChallenge } from '#challenges/levels/challenge.ts'
import type { GradedRun } from '#challenges/program-tests/grade.ts'
import {
  DEFAULT_BUG_SEARCH_EVENTS,
  startBugSearch,
  type BugSearchState,
} from '#challenges/program-tests/search/bug-search.ts'
import { runInWorker } from '#visualizer/base/ui/browser/workers.ts'

/** About a tenth of a second of work, so that a worker is soon free for the test runs of an edited program. */
const SLICE_EVENTS = 1000

interface BugSearchProgress {
  readonly search: BugSearchState
  /** The event counts at which the current round of the search started and at which it ends. */
  readonly fromEvents: number
  readonly untilEvents: number
  readonly error?: string
}

const NOT_STARTED: BugSearchProgress = {
  search: startBugSearch(0),
  fromEvents: 0,
  untilEvents: DEFAULT_BUG_SEARCH_EVENTS,
}

/** The searches of this tab by challenge and program, so that no part of a search is repeated. */
const useSearches = create<Readonly<Record<string, BugSearchProgress>>>()(() => ({}))

export const getBugSearchKey = (challenge: CodingChallenge | undefined, text: string): string =>
  JSON.stringify([challenge, text])

const getProgress = (key: string) => useSearches.getState()[key] ?? NOT_STARTED

const setProgress = (key: string, progress: BugSearchProgress) => useSearches.setState({ [key]: progress })

export const useBugSearchProgress = (key: string): BugSearchProgress =>
  useSearches((searches) => searches[key] ?? NOT_STARTED)

export const isBugSearchRunning = ({ search, untilEvents, error }: BugSearchProgress): boolean =>
  !search.failure && error === undefined && search.events < untilEvents

/** Stops a running bug search, or continues a stopped one with a further budget of events. */
export function toggleBugSearch(key: string): void {
  const progress = getProgress(key)
  const { search } = progress
  const more = isBugSearchRunning(progress) ? 0 : DEFAULT_BUG_SEARCH_EVENTS
  setProgress(key, { search, fromEvents: search.events, untilEvents: search.events + more })
}

/** Searches for bugs while `isEnabled`, and returns the failing run once there is one. Progress causes no render. */
export function useBugSearch(
  challenge: CodingChallenge | undefined,
  text: string,
  key: string,
  isEnabled: boolean,
): GradedRun | undefined {
  const isRunning = useSearches((searches) => isEnabled && isBugSearchRunning(searches[key] ?? NOT_STARTED))
  useEffect(() => {
    if (!challenge || !isRunning) return undefined
    const abort = new AbortController()
    const searchInSlices = async () => {
      while (isBugSearchRunning(getProgress(key))) {
        const { search: before, untilEvents } = getProgress(key)
        const until = Math.min(untilEvents, before.events + SLICE_EVENTS)
        const search = await runInWorker(
          'challenge',
          (grader) => grader.search(challenge, text, before, until),
          abort.signal,
        )
        setProgress(key, { ...getProgress(key), search })
      }
    }
    searchInSlices().catch((error: unknown) => {
      if (!abort.signal.aborted)
        setProgress(key, { ...getProgress(key), error: error instanceof Error ? error.message : String(error) })
    })
    return () => abort.abort()
  }, [challenge, text, key, isRunning])
  return useSearches((searches) => searches[key]?.search.failure)
}
