import type { LinearizabilityResult, LinearizabilityViolation } from '../../core/checkers/linearizability/result.ts'
import type { WorkloadResult } from '../../core/checkers/maelstrom/result.ts'
import { formatHistoryOp } from '../../view-model/scene/format-requests.ts'
import { ViolationIcon, Icon } from '../../ui/components/Icon.tsx'
import { Section } from '../../ui/components/Section.tsx'
import type { Case } from './store.ts'
import { strings } from './texts.ts'
import { processText, spanText, sentence } from './strings.ts'
import { useState, type ReactNode } from 'react'
import type { Call } from '../../core/checkers/history.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'

type WhyProps = Choosing & { readonly shown: Case; readonly result: LinearizabilityResult }

/** The evidence: an order where there is one, what stands against every order where there is none. */
export function Why({ result, shown, ...choosing }: WhyProps) {
  if (result.holds === null) {
    return <p className="text-14 text-muted">{strings.noProof()}</p>
  }
  if (result.holds) {
    return (
      <Section title={strings.anOrder()}>
        <Order ids={result.order} {...choosing} />
      </Section>
    )
  }
  const { part, culprit, order, places } = result
  return (
    <>
      <Section title={strings.part({ part: part.length, count: choosing.calls.size })}>
        <Last ids={part} atFirst={12}>
          {(ids) => <CallRows ids={ids} shown={shown} culprit={culprit} {...choosing} />}
        </Last>
      </Section>
      <Section title={strings.longestOrder()}>
        <OrderWithPlaces order={order} places={places} {...choosing} />
      </Section>
    </>
  )
}

/** Maelstrom's rule, and the calls that violate it. */
export function WorkloadEvidence({ result, ...rest }: Omit<WhyProps, 'result'> & { readonly result: WorkloadResult }) {
  return (
    <>
      <p className="mb-6 text-14">{translate(result.rule)}</p>
      {result.operations.length > 0 && (
        <Section title={strings.involved()}>
          <Last ids={result.operations} atFirst={12}>
            {(ids) => <CallRows ids={ids} {...rest} />}
          </Last>
        </Section>
      )}
    </>
  )
}

interface CallRowsProps extends Choosing {
  readonly ids: readonly string[]
  readonly shown: Case
  readonly culprit?: string
}

/** Calls that contradict each other, one below the other, each with whose it is and when it was. */
export const CallRows = ({ ids, shown, culprit, calls, selected, onSelect }: CallRowsProps) => (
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
              {call.does === 'txn' && <span className="font-bold">{call.id}</span>}
              <span className="me-auto font-mono font-semibold">
                <span aria-hidden={isCulprit}>{text}</span>
                {isCulprit && <span className="sr-only">{strings.theCulprit({ call: text })}</span>}
              </span>
              <span className="text-13 text-muted">
                {strings.byAndWhen({ process: processText(call.process), when: spanText(call, shown) })}
              </span>
            </button>
          </li>
        )
      })}
  </ol>
)

export interface Choosing {
  readonly calls: ReadonlyMap<string, Call>
  readonly selected: string | undefined
  readonly onSelect: (id: string) => void
}

/** More are shown when asked for, these many at a time. */
const more = 60

interface LastProps {
  readonly ids: readonly string[]
  readonly atFirst?: number
  readonly children: (ids: readonly string[]) => ReactNode
}

/** The last of many calls, and those before when asked for. */
function Last({ ids, atFirst = more, children }: LastProps) {
  const [count, setCount] = useState(atFirst)
  const hidden = Math.max(0, ids.length - count)
  return (
    <>
      {hidden > 0 && (
        <Button variant="link" className="text-14" onClick={() => setCount(count + more)}>
          {strings.callsBefore({ count: hidden })}
        </Button>
      )}
      {children(ids.slice(hidden))}
    </>
  )
}

type OrderProps = Choosing & Pick<LastProps, 'ids' | 'atFirst'>

/** Calls in the order in which they may have happened. */
const Order = ({ calls, selected, onSelect, ...all }: OrderProps) => (
  <Last {...all}>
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
  </Last>
)

type Tried = Pick<LinearizabilityViolation, 'order' | 'places'>

/** The order, and at each place in it that was tried for the culprit, why it is none. */
export const OrderWithPlaces = ({ order, places, ...choosing }: Choosing & Tried) => (
  <ol>
    {stretchesOf({ order, places }).map(({ ids, why }) => (
      <li key={ids.at(-1)}>
        <Order ids={ids} atFirst={2} {...choosing} />
        {why !== undefined && (
          <p className="my-1.5 flex items-start gap-2 border-s-[3px] border-lost bg-lost-soft px-2 py-1 text-14">
            <span className="mt-0.5 text-lost">
              <Icon name="close" size={14} />
            </span>
            <span>{ids.length === 0 ? strings.beforeAll({ why: translate(why) }) : sentence(why)}</span>
          </p>
        )}
      </li>
    ))}
  </ol>
)

/** Calls of the order up to a place that was tried. */
interface Stretch {
  readonly ids: readonly string[]
  readonly why?: string
}

/** The order, cut at the places that were tried. */
export function stretchesOf({ order, places }: Tried): readonly Stretch[] {
  const stretches: Stretch[] = []
  let from = 0
  for (const { after, why } of places) {
    const to = after === null ? from : Math.max(from, order.indexOf(after) + 1)
    stretches.push({ ids: order.slice(from, to), why })
    from = to
  }
  return from < order.length ? [...stretches, { ids: order.slice(from) }] : stretches
}
