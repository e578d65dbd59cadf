import { useUi } from '../../../ui/state/ui-store.ts'
import { Section } from '../../../ui/components/Section.tsx'
import { inspectNode } from '../../../ui/state/inspector-actions.ts'
import { usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { Collapsible } from '../../../ui/components/Collapsible.tsx'
import { holdingsAt, type Holder, type Holdings, type Span } from './holdings.ts'
import { Replicated } from '../replicated/Replicated.tsx'
import { strings } from './strings.ts'

/** Which server has which writes: those that are on the same ones are one span, in its place for all. */
export function Replicas() {
  const holdings = usePlayerSelector(holdingsAt)
  if (!holdings) return <Replicated />
  if (holdings.spans.length === 0) return null
  return (
    <Section title={strings.whoHas()}>
      <Bars {...holdings} />
      <Collapsible id="entries" title={strings.entries()}>
        <Replicated />
      </Collapsible>
    </Section>
  )
}

function Bars({ spans, holders }: Holdings) {
  const total = spans.reduce((sum, { ops }) => sum + ops.length, 0)
  return (
    <div dir="ltr" className="relative -mx-1 overflow-x-auto">
      <table className="w-full border-separate border-spacing-1">
        <caption className="sr-only">{strings.whoHas()}</caption>
        <colgroup>
          <col />
          {spans.map(({ ops }) => (
            <col key={ops[0]} style={{ width: `${(100 * ops.length) / total}%` }} />
          ))}
        </colgroup>
        <tbody>
          {holders.map((holder) => (
            <tr key={holder.id}>
              <th scope="row" className="text-start font-semibold whitespace-nowrap">
                <button
                  type="button"
                  className="-my-1.5 min-h-11 min-w-11 pe-2 text-start"
                  onClick={() => inspectNode(holder.id)}
                >
                  {holder.name}
                  {holder.isDown && <span className="font-normal text-muted"> {strings.down()}</span>}
                </button>
              </th>
              {spans.map((span, place) => (
                <td key={span.ops[0]}>
                  <Bar span={span} holder={holder} has={holder.has[place]} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function Bar({ span, holder, has }: { span: Span; holder: Holder; has: Holder['has'][number] }) {
  const { op, ops, text, fate } = span
  const isSelected = useUi(({ selection }) => selection?.kind === 'op' && ops.includes(selection.id))
  const select = useUi((ui) => ui.select)
  const values = { node: holder.name, what: text }
  if (has === undefined) {
    return (
      <span className="block h-8 rounded-cell border border-dashed border-border opacity-60">
        <span className="sr-only">{strings.nothingOf(values)}</span>
      </span>
    )
  }
  const isBad = fate === 'atRisk' || fate === 'lost'
  const words =
    has === 'out' ? strings.setAside : holder.isDown ? strings.hasItOnDisk : isBad ? strings.hasItAlone : strings.hasIt
  return (
    <button
      type="button"
      aria-pressed={isSelected}
      aria-label={words(values)}
      onClick={() => select(isSelected ? null : { kind: 'op', id: op })}
      className={`cell cell-${has} ${isBad ? 'cell-endangered' : ''} flex w-full items-center justify-start aria-pressed:outline-2 aria-pressed:outline-ink`}
    >
      <span>{text}</span>
    </button>
  )
}
