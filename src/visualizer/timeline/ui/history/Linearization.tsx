import { useState, type ReactNode } from 'react'
import type { HistoryCall } from '#engine/checkers/history/history.ts'
import type { LinearizabilityViolation } from '#engine/checkers/linearizability/result.ts'
import { capitalize, plural } from '#engine/lib/format-text.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { Icon } from '#visualizer/base/ui/components/Icon.tsx'
import { formatHistoryOp } from '#visualizer/scene/text/requests.ts'

export interface CallSelectionProps {
  readonly calls: ReadonlyMap<string, HistoryCall>
  readonly selected: string | undefined
  readonly onSelect: (id: string) => void
}

const PAGE_SIZE = 60

interface ExpandableTailProps {
  readonly ids: readonly string[]
  readonly initialCount?: number
  readonly children: (ids: readonly string[]) => ReactNode
}

/** Renders the end of a long list of calls, with a button that reveals earlier ones. */
export function ExpandableTail({ ids, initialCount = PAGE_SIZE, children }: ExpandableTailProps) {
  const [count, setCount] = useState(initialCount)
  const hidden = Math.max(0, ids.length - count)
  return (
    <>
      {hidden > 0 && (
        <Button variant="link" className="text-14" onClick={() => setCount(count + PAGE_SIZE)}>
          {plural(hidden, `Show ${hidden} earlier operation`, `Show earlier operations (${hidden})`)}
        </Button>
      )}
      {children(ids.slice(hidden))}
    </>
  )
}

type OrderProps = CallSelectionProps & Pick<ExpandableTailProps, 'ids' | 'initialCount'>

export const Linearization = ({ calls, selected, onSelect, ...tailProps }: OrderProps) => (
  <ExpandableTail {...tailProps}>
    {(ids) => (
      <ol className="flex flex-wrap gap-1">
        {ids
          .flatMap((id) => calls.get(id) ?? [])
          .map((call) => (
            <li key={call.id}>
              <button
                type="button"
                aria-pressed={call.id === selected}
                onClick={() => onSelect(call.id)}
                className="min-h-11 min-w-11 rounded-cell border-[1.5px] border-committed bg-committed-soft px-2 font-mono text-13 font-semibold aria-pressed:outline-2 aria-pressed:outline-ink"
              >
                {formatHistoryOp(call)}
              </button>
            </li>
          ))}
      </ol>
    )}
  </ExpandableTail>
)

type LongestOrder = Pick<LinearizabilityViolation, 'order' | 'places'>

/** Shows the longest valid order of operations, and why the offending operation fits nowhere in it. */
export const PartialLinearizationView = ({ order, places, ...selection }: CallSelectionProps & LongestOrder) => (
  <ol>
    {splitPartialLinearization({ order, places }).map(({ ids, why }) => (
      <li key={ids.at(-1)}>
        <Linearization ids={ids} initialCount={2} {...selection} />
        {why !== undefined && (
          <p className="my-1.5 flex items-start gap-2 border-s-[3px] border-lost bg-lost-soft px-2 py-1 text-14">
            <span className="mt-0.5 text-lost">
              <Icon name="close" size={14} />
            </span>
            <span>{ids.length === 0 ? `If placed first: ${why}` : capitalizeExplanation(why)}</span>
          </p>
        )}
      </li>
    ))}
  </ol>
)

interface OrderSegment {
  readonly ids: readonly string[]
  readonly why?: string
}

/** Splits the longest valid order at each position where the checker tried to insert the violating operation. */
export function splitPartialLinearization({ order, places }: LongestOrder): readonly OrderSegment[] {
  const segments: OrderSegment[] = []
  let from = 0
  for (const { after, why } of places) {
    const to = after === null ? from : Math.max(from, order.indexOf(after) + 1)
    segments.push({ ids: order.slice(from, to), why })
    from = to
  }
  return from < order.length ? [...segments, { ids: order.slice(from) }] : segments
}

/** Capitalizes a checker's explanation if it begins with "before", "it", "process" or "then". */
export const capitalizeExplanation = (text: string): string => text.replace(/^(before|it|process|then) /, capitalize)
