import type { LinearizabilityResult, LinearizabilityViolation } from '#core/checkers/linearizability/result.ts'
import type { MaelstromCheckResult } from '#core/checkers/maelstrom/result.ts'
import { formatHistoryOp } from '#view-model/scene/text/requests.ts'
import { ViolationIcon, Icon } from '#ui/components/Icon.tsx'
import { TitledSection } from '#ui/components/TitledSection.tsx'
import type { DisplayedHistoryCheck } from './store.ts'
import { formatProcessName, formatCallTimeSpan, capitalizeExplanation } from './labels.ts'
import { useState, type ReactNode } from 'react'
import type { HistoryCall } from '#core/checkers/history/history.ts'
import { countWithNoun, plural } from '#lib/format-text.ts'
import { Button } from '#ui/components/Button.tsx'

type EvidenceProps = CallSelectionProps & {
  readonly checked: DisplayedHistoryCheck
  readonly result: LinearizabilityResult
}

/** Shows a valid linearization, or the calls that prove that none exists. */
export function LinearizabilityEvidence({ result, checked, ...selection }: EvidenceProps) {
  if (result.holds === null) {
    return (
      <p className="text-14 text-muted">
        The checker could neither prove nor disprove that this history is linearizable.
      </p>
    )
  }
  if (result.holds) {
    return (
      <TitledSection title="A valid linearization">
        <Linearization ids={result.order} {...selection} />
      </TitledSection>
    )
  }
  const { part, culprit, order, places } = result
  return (
    <>
      <TitledSection title={`Counterexample: ${part.length} of ${countWithNoun(selection.calls.size, 'operation')}`}>
        <ExpandableTail ids={part} initialCount={12}>
          {(ids) => <HistoryCallRows ids={ids} checked={checked} culprit={culprit} {...selection} />}
        </ExpandableTail>
      </TitledSection>
      <TitledSection title="The longest valid ordering of operations, and why the failing operation cannot be added to it">
        <PartialLinearizationView order={order} places={places} {...selection} />
      </TitledSection>
    </>
  )
}

export function MaelstromViolationView({
  result,
  ...rest
}: Omit<EvidenceProps, 'result'> & { readonly result: MaelstromCheckResult }) {
  return (
    <>
      <p className="mb-6 text-14">{result.rule}</p>
      {result.operations.length > 0 && (
        <TitledSection title="Operations involved">
          <ExpandableTail ids={result.operations} initialCount={12}>
            {(ids) => <HistoryCallRows ids={ids} {...rest} />}
          </ExpandableTail>
        </TitledSection>
      )}
    </>
  )
}

interface CallRowsProps extends CallSelectionProps {
  readonly ids: readonly string[]
  readonly checked: DisplayedHistoryCheck
  readonly culprit?: string
}

/** Lists calls as selectable rows, each with its process and time span. */
export const HistoryCallRows = ({ ids, checked, culprit, calls, selected, onSelect }: CallRowsProps) => (
  <ol>
    {ids
      .flatMap((id) => calls.get(id) ?? [])
      .map((call) => {
        const isCulprit = call.id === culprit
        const text = formatHistoryOp(call)
        return (
          <li key={call.id}>
            <button
              type="button"
              aria-pressed={call.id === selected}
              onClick={() => onSelect(call.id)}
              className={`flex min-h-11 w-full flex-wrap items-center gap-x-2 border-b px-2 py-1 text-start text-14 aria-pressed:outline-2 aria-pressed:-outline-offset-2 aria-pressed:outline-ink ${isCulprit ? 'border-b-2 border-lost bg-lost-soft' : 'border-line hover:bg-bg'}`}
            >
              {isCulprit && <ViolationIcon size={16} />}
              {call.kind === 'txn' && <span className="font-bold">{call.id}</span>}
              <span translate="no" className="me-auto font-mono font-semibold">
                <span aria-hidden={isCulprit}>{text}</span>
                {isCulprit && <span className="sr-only">{`${text}, the failing operation`}</span>}
              </span>
              <span className="text-13 text-muted">
                {`${formatProcessName(call.process)}, ${formatCallTimeSpan(call, checked)}`}
              </span>
            </button>
          </li>
        )
      })}
  </ol>
)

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
function ExpandableTail({ ids, initialCount = PAGE_SIZE, children }: ExpandableTailProps) {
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

const Linearization = ({ calls, selected, onSelect, ...tailProps }: OrderProps) => (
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
