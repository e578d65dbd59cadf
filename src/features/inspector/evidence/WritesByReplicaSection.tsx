import { useUiStore } from '../../../ui/state/ui-store.ts'
import { TitledSection } from '../../../ui/components/TitledSection.tsx'
import { useLazyTableRowCount } from '../../../ui/hooks/useLazyTableRowCount.ts'
import { openNodeInInspector } from '../../../ui/state/inspector-actions.ts'
import { usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import {
  getWritesByReplica,
  type ReplicaWriteStatesRow,
  type WritesByReplicaTableData,
  type WritesGroupedByReplicas,
} from './replica-writes.ts'
import { strings } from './strings.ts'

/** Shows which server stores which writes. Writes that are on the same servers share a column. */
export function WritesByReplicaSection() {
  const writes = usePlayerSelector(getWritesByReplica)
  if (!writes || writes.spans.length === 0) return null
  return (
    <TitledSection title="Replicas">
      <SpanTable {...writes} />
    </TitledSection>
  )
}

function SpanTable({ spans, replicas }: WritesByReplicaTableData) {
  const total = spans.reduce((sum, { ops }) => sum + ops.length, 0)
  const { isLong, rowLimit, onScroll } = useLazyTableRowCount(replicas.length)
  return (
    <div dir="ltr" className={`relative -mx-1 overflow-x-auto ${isLong ? 'max-h-80' : ''}`} onScroll={onScroll}>
      <table aria-rowcount={replicas.length} className="w-full border-separate border-spacing-1">
        <caption className="sr-only">Replicas</caption>
        <colgroup>
          <col />
          {spans.map(({ ops }) => (
            <col key={ops[0]} style={{ width: `${(100 * ops.length) / total}%` }} />
          ))}
        </colgroup>
        <tbody>
          {replicas.slice(0, rowLimit).map((replica) => (
            <tr key={replica.id}>
              <th scope="row" className="text-start font-semibold whitespace-nowrap">
                <button
                  type="button"
                  className="-my-1.5 min-h-11 min-w-11 pe-2 text-start"
                  onClick={() => openNodeInInspector(replica.id)}
                >
                  {replica.name}
                  {replica.isDown && <span className="font-normal text-muted"> crashed</span>}
                </button>
              </th>
              {spans.map((span, index) => (
                <td key={span.ops[0]}>
                  <SpanCell span={span} replica={replica} state={replica.states[index]} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function SpanCell({
  span,
  replica,
  state,
}: {
  span: WritesGroupedByReplicas
  replica: ReplicaWriteStatesRow
  state: ReplicaWriteStatesRow['states'][number]
}) {
  const { op, ops, text, status } = span
  const isSelected = useUiStore(({ selection }) => selection?.kind === 'op' && ops.includes(selection.id))
  const select = useUiStore((ui) => ui.select)
  const values = { node: replica.name, what: text }
  if (state === undefined) {
    return (
      <span className="block h-8 rounded-cell border border-dashed border-border opacity-60">
        <span className="sr-only">{strings.lacksWrite(values)}</span>
      </span>
    )
  }
  const isBad = status === 'atRisk' || status === 'lost'
  const describe =
    state === 'out'
      ? strings.setAside
      : replica.isDown
        ? strings.hasWriteOnDisk
        : isBad
          ? strings.hasAtRiskWrite
          : strings.hasWrite
  return (
    <button
      type="button"
      aria-pressed={isSelected}
      aria-label={describe(values)}
      onClick={() => select(isSelected ? null : { kind: 'op', id: op })}
      className={`cell cell-${state} ${isBad ? 'cell-at-risk' : ''} flex w-full items-center justify-start aria-pressed:outline-2 aria-pressed:outline-ink`}
    >
      <span>{text}</span>
    </button>
  )
}
