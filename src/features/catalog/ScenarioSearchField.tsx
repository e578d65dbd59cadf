import { type RefObject, useEffect, useState } from 'react'
import type { SiteSearchResults } from './search/search.ts'

interface SearchFieldProps {
  readonly inputRef: RefObject<HTMLInputElement | null>
  readonly query: string
  readonly onChange: (query: string) => void
}

export function ScenarioSearchField({ inputRef, query, onChange }: SearchFieldProps) {
  return (
    <search className="relative min-w-0 flex-1">
      <input
        ref={inputRef}
        type="search"
        aria-label="Search"
        aria-keyshortcuts="/"
        className="peer h-11 w-full rounded-pill border-[1.5px] border-border bg-bg px-4 text-16 placeholder:text-muted laptop:w-105 [&::-webkit-search-cancel-button]:grayscale"
        placeholder="Raft, 2PC, vector clock…"
        value={query}
        onChange={({ target }) => onChange(target.value)}
      />
      <kbd
        aria-hidden="true"
        className="pointer-events-none absolute inset-y-2 start-96 flex items-center rounded-cell border border-line px-2 text-14 text-muted peer-focus:hidden peer-not-placeholder-shown:hidden max-laptop:hidden"
      >
        /
      </kbd>
    </search>
  )
}

/** Returns the results for `query`, or `undefined` if it is empty. Loads the search index on first use. */
export function useSiteSearch(query: string): SiteSearchResults | undefined {
  const [result, setResult] = useState<SiteSearchResults>()
  const trimmed = query.trim()
  useEffect(() => {
    let isCurrent = true
    const runSearch = async () => {
      const search = await import('./search/search.ts')
      if (isCurrent) setResult(search.searchSite(trimmed))
    }
    if (trimmed !== '') void runSearch()
    return () => {
      isCurrent = false
    }
  }, [trimmed])
  return trimmed === '' ? undefined : result
}
