import { Section } from '../../../ui/components/Section.tsx'
import { usePlayerSelector, usePlayer } from '../../../ui/state/usePlayer.ts'
import { replicatedAt, type Danger, type MatrixNode } from './matrices.ts'
import { useRef, useEffect, type RefObject, useState } from 'react'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { useUi, type Selection } from '../../../ui/state/ui-store.ts'
import type { Column, Matrix } from './matrix.ts'
import { useGridWalk } from './useGridWalk.ts'
import { strings } from './strings.ts'
import { type Item, getItemContent } from '../../../core/engine/visuals.ts'
import { replaceIdsWithNames } from '../../../view-model/scene/protocol-view-cache.ts'
import { translate } from '../../../lib/i18n.ts'

/** What lies on the nodes, aligned, place by place; nothing while nobody holds anything. */
export function Replicated() {
  const { places, ...common } = usePlayerSelector(replicatedAt)
  return places.map(({ title, ...matrix }) => (
    <Section key={title} title={title}>
      <Grid label={title} matrix={matrix} {...common} />
    </Section>
  ))
}

interface GridProps {
  /** The grid's accessible name. */
  readonly label: string
  readonly matrix: Matrix
  readonly nodes: readonly MatrixNode[]
  readonly dangers: Readonly<Record<string, Danger>>
}

/**
 * A matrix as a grid of the ARIA practices: one stop for Tab, arrows within, Enter and Space select what a cell is about. Along time
 * and indexes there is one direction, whatever the language reads in.
 */
function Grid({ label, matrix, nodes, dangers }: GridProps) {
  const { columns, rows, hidden, isLog } = matrix
  const { plan } = usePlayer().run()
  const nameIn = (id: string) => getNodeName(plan, id)
  const selection = useUi((ui) => ui.selection)
  const select = useUi((ui) => ui.select)
  const pane = useRef<HTMLDivElement>(null)
  const toggle = (kind: 'node' | 'op', id: string | undefined) => {
    if (id === undefined) return
    const isSelected = selection?.kind === kind && selection.id === id
    select(isSelected ? null : { kind, id })
  }
  const { from, to, abovePx, belowPx, look } = useRowWindow(pane, rows.length)
  const drawn = rows.slice(from, to)
  const { body, active, walk } = useGridWalk(
    drawn.map(({ id }) => id),
    columns.map(({ name }) => name),
    ({ row, column }) => (column < 0 ? toggle('node', drawn[row]?.id) : toggle('op', drawn[row]?.cells[column]?.op)),
    look,
  )

  // What happens to a log happens at its end.
  useBring(pane, 'thead th:last-of-type', isLog ? columns.at(-1)?.name : undefined)
  useBring(pane, 'td[aria-selected=true]', selection?.kind === 'op' ? selection.id : undefined)

  const explained = active && drawn[active.row]?.cells[active.column]
  return (
    <>
      <div
        ref={pane}
        onScroll={look}
        dir="ltr"
        className="relative -mx-2 max-h-[min(28rem,60dvh)] scroll-ps-32 scroll-pt-8 overflow-auto"
      >
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- no tag is a grid */}
        <table role="grid" aria-label={label} aria-rowcount={rows.length + 1} {...walk}>
          <thead>
            <tr className="text-13 text-muted">
              <td className="sticky start-0 top-0 z-20 bg-panel px-2 whitespace-nowrap">
                {hidden > 0 && (isLog ? strings.earlier : strings.more)({ count: hidden })}
              </td>
              {columns.map((column) => (
                <ColumnHead key={column.name} {...column} />
              ))}
            </tr>
          </thead>
          <Gap heightPx={abovePx} />
          <tbody ref={body}>
            {drawn.map(({ id, isOwn, cells }, row) => (
              <GridRow
                key={id}
                index={from + row}
                node={nodes[from + row]}
                cells={cells}
                isOwn={isOwn}
                columns={columns}
                dangers={dangers}
                nameIn={nameIn}
                selection={selection}
                active={active ? (active.row === row ? active.column : undefined) : row === 0 ? -1 : undefined}
              />
            ))}
          </tbody>
          <Gap heightPx={belowPx} />
        </table>
      </div>
      {explained && (
        <p className="mt-1 text-14">
          {strings.onNode({
            node: nodes[from + active.row]?.name ?? '',
            title: cellText(explained, dangers, nameIn),
          })}
        </p>
      )}
    </>
  )
}

function ColumnHead({ name, differs }: Column) {
  return (
    <th
      scope="col"
      title={name}
      className={`sticky top-0 z-10 h-7 max-w-32 truncate bg-panel px-1 ${differs ? 'text-ink' : 'font-normal'}`}
    >
      {name}
      {differs && (
        <>
          <span aria-hidden="true" className="ms-1">
            ≠
          </span>
          <span className="sr-only"> {strings.differs()}</span>
        </>
      )}
    </th>
  )
}

/** Where the rows would be that are not drawn. */
function Gap({ heightPx }: { heightPx: number }) {
  if (heightPx === 0) return null
  return (
    <tbody aria-hidden="true">
      <tr style={{ height: heightPx }} />
    </tbody>
  )
}

/** Scrolls the pane sideways, and nothing else, until a cell is seen: whenever `why` is another, unless someone walks in the pane. */
function useBring(pane: RefObject<HTMLElement | null>, selector: string, why: string | undefined): void {
  useEffect(() => {
    const cell = pane.current?.querySelector(selector)
    if (why === undefined || !pane.current || !cell || pane.current.contains(document.activeElement)) return
    const { left, right } = pane.current.getBoundingClientRect()
    const box = cell.getBoundingClientRect()
    const start = left + parseFloat(getComputedStyle(pane.current).scrollPaddingInlineStart)
    if (box.right > right) pane.current.scrollBy({ left: box.right - right })
    else if (box.left < start) pane.current.scrollBy({ left: box.left - start })
  }, [pane, selector, why])
}

const ROW_PX = 44
/** The pane is 10 rows high; 3 before and 3 after them are there already when they are scrolled or walked to. */
const MOST = 16
const BEFORE = 3

/** Of many rows only those that are seen are drawn: fifty nodes whose logs move on would take a frame, eight times a second. */
function useRowWindow(pane: RefObject<HTMLElement | null>, rows: number) {
  const [first, setFirst] = useState(0)
  const from = Math.max(0, Math.min(first, rows - MOST))
  const to = Math.min(rows, from + MOST)
  return {
    from,
    to,
    abovePx: from * ROW_PX,
    belowPx: (rows - to) * ROW_PX,
    look: () => setFirst(Math.floor((pane.current?.scrollTop ?? 0) / ROW_PX) - BEFORE),
  }
}

interface GridRowProps {
  /** Among all rows; the head of the grid is the first of them. */
  readonly index: number
  readonly node: MatrixNode | undefined
  readonly cells: readonly (Item | null)[]
  /** It lacks nothing that others have. */
  readonly isOwn: boolean
  readonly columns: readonly Column[]
  readonly dangers: Readonly<Record<string, Danger>>
  readonly nameIn: (id: string) => string
  readonly selection: Selection | null
  /** The column that Tab comes to, −1 for the name; undefined where it comes to another row. */
  readonly active: number | undefined
}

/** A node and what it holds. */
function GridRow(props: GridRowProps) {
  const { index, node, cells, isOwn, columns, dangers, nameIn, selection, active } = props
  if (!node) return null
  const isSelected = selection?.kind === 'node' && selection.id === node.id
  const chosen = selection?.kind === 'op' ? selection.id : undefined
  const tabIndexOf = (column: number) => (active === column ? 0 : -1)
  return (
    <tr aria-rowindex={index + 2} className={isSelected ? 'bg-line' : ''}>
      <th
        scope="row"
        tabIndex={tabIndexOf(-1)}
        aria-selected={isSelected}
        className={`sticky start-0 z-10 h-11 cursor-pointer px-2 text-start whitespace-nowrap -outline-offset-2 ${isSelected ? 'bg-line' : 'bg-panel'}`}
      >
        {node.name}
        <span className="ms-2.5 inline-block min-w-7 text-14 font-normal text-muted">{node.standing}</span>
      </th>
      {columns.map(({ name, isHeld }, column) => {
        const cell = cells[column]
        const isChosen = chosen !== undefined && cell?.op === chosen
        return (
          <td
            key={name}
            tabIndex={tabIndexOf(column)}
            aria-label={
              cell ? cellText(cell, dangers, nameIn) : isHeld && !isOwn ? strings.nothingYet() : strings.nothing()
            }
            title={cell ? cellText(cell, dangers, nameIn) : undefined}
            aria-selected={cell?.op === undefined ? undefined : isChosen}
            className={`h-11 min-w-11 px-[3px] text-center -outline-offset-2 ${cell?.op === undefined ? '' : 'cursor-pointer'}`}
          >
            {cell ? (
              <span className={boxLook(cell, dangers, isChosen)}>
                <span>{cellBrief(cell, nameIn) || '–'}</span>
              </span>
            ) : (
              isHeld && !isOwn && <span className="inline-block w-4 border-t-[1.5px] border-border align-middle" />
            )}
          </td>
        )
      })}
    </tr>
  )
}

function boxLook({ state = 'plain', op }: Item, dangers: GridRowProps['dangers'], isChosen: boolean): string {
  const isEndangered = op !== undefined && dangers[op] !== undefined
  const ring = isChosen ? 'outline-2 outline-offset-1 outline-ink' : ''
  return `cell cell-${state} ${isEndangered ? 'cell-endangered' : ''} ${ring} inline-flex w-full items-center justify-center`
}

/** A cell in words, and what has become of the promise that its client was given. */
export function cellText(
  { description: whole, text, op }: Item,
  dangers: Readonly<Record<string, Danger>>,
  nameIn: (id: string) => string,
): string {
  const danger = op === undefined ? undefined : dangers[op]
  const title = replaceIdsWithNames(translate(whole ?? text), nameIn)
  return danger ? strings[danger]({ title }) : title
}

const LONGEST = 14

/** What was added last stands at the end. */
const fitted = (text: string): string => (text.length > LONGEST ? `…${text.slice(1 - LONGEST)}` : text)

/** What a cell shows: of a long list its end, and its version only where no column says it. */
export function cellBrief({ version, ...cell }: Item, nameIn: (id: string) => string): string {
  const text = fitted(replaceIdsWithNames(cell.text, nameIn))
  if (typeof cell.at === 'number' || version === undefined) return text
  return getItemContent({ ...cell, text, version: replaceIdsWithNames(version, nameIn) })
}
