import type { ReactNode } from 'react'
import { describeSearchProgress } from '../../view-model/narration/search/counterexample-report.ts'
import { Button } from '../../ui/components/Button.tsx'
import { translate } from '../../lib/i18n.ts'
import type { useSearch } from './useSearch.ts'
import { strings } from './strings.ts'

interface SearchButtonProps {
  readonly search: ReturnType<typeof useSearch<unknown>>
  readonly label: string
  /** For those who hear several of them, one after the other. */
  readonly name?: string | undefined
  /** How far it is, while it goes. */
  readonly children?: ReactNode
}

/** One button that starts, stops and goes on, so that the focus stays; below it, what has come of it so far. */
export function SearchButton({ search: { state, start, stop }, label, name, children }: SearchButtonProps) {
  const isGoing = state?.is === 'going'
  const text = isGoing ? strings.stop() : state?.is === 'stopped' ? strings.goOn() : label
  return (
    <>
      <Button
        variant="outline"
        className="text-14"
        aria-label={text === label ? name : undefined}
        onClick={isGoing ? stop : start}
      >
        {text}
      </Button>
      {isGoing && (
        <div className="mt-2 text-13 text-muted tabular-nums">
          <progress aria-label={strings.searching()} className="mb-1 block w-full accent-ink" />
          {children}
        </div>
      )}
      <output className="mt-2 block text-14 empty:hidden">
        {state?.is === 'stopped' && describeSearchProgress(state, true)}
        {state?.is === 'failed' && strings.failed({ why: translate(state.why) })}
      </output>
    </>
  )
}
