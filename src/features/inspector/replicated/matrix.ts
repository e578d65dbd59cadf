import { getItemContent, type Item } from '../../../core/engine/visuals.ts'
import { compareNatural } from '../../../ui/browser/natural-sort.ts'

/** What all nodes hold, aligned: a row a node, in each column what is to be the same. Knows neither React nor the run. */

/** More columns than this are left out. */
const MOST = 24

/** A node, and what it has in one place. */
export interface Holder {
  readonly id: string
  /** It serves nobody, so it disagrees with nobody. */
  readonly isDown: boolean
  /** What it has is no copy of what others have: it neither disagrees nor lacks anything. */
  readonly isOwn: boolean
  readonly things: readonly Item[]
}

export interface Column {
  readonly name: string
  readonly differs: boolean
  /** Some node has something here that is served: where a copy of it has nothing, that is a hole. */
  readonly isHeld: boolean
}

interface Row {
  readonly id: string
  readonly isOwn: boolean
  /** As many as there are columns; null where the node has none. */
  readonly cells: readonly (Item | null)[]
}

export interface Matrix {
  readonly columns: readonly Column[]
  /** How many columns are left out: of a log the first ones, of a table some in which all agree, while there are any. */
  readonly hidden: number
  readonly rows: readonly Row[]
  /** Its columns are in the order of time. */
  readonly isLog: boolean
}

/** By how many-eth each thing is, or by the names of the columns. */
export const matrixOf = (holders: readonly Holder[]): Matrix =>
  holders.some(({ things }) => things.some(({ at }) => typeof at === 'number'))
    ? logMatrix(holders)
    : tableMatrix(holders)

/** Logs by their indexes. One that is shorter than another is behind, and does not disagree. */
function logMatrix(holders: readonly Holder[]): Matrix {
  // Each row's last things are enough for the last columns; logs grow long.
  const recent = holders.map(({ things, ...holder }) => ({ ...holder, things: things.slice(-MOST) }))
  const indexes = new Set(recent.flatMap(({ things }) => things.map(indexOf)))
  const shown = [...indexes].toSorted((a, b) => a - b).slice(-MOST)
  const first = shown[0] ?? 0
  const earlier = holders.map(({ things }) => things.findLastIndex((thing) => indexOf(thing) < first) + 1)
  const { columns, rows } = align(shown, recent, indexOf, differ)
  return { columns, rows, hidden: Math.max(0, ...earlier), isLog: true }
}

const indexOf = ({ at }: Item): number => Number(at)
const columnOf = ({ at, text }: Item): string => String(at ?? text)

/** Tables by their columns' names. What one node has and another has not is a disagreement too. */
function tableMatrix(holders: readonly Holder[]): Matrix {
  const all = new Set(holders.flatMap(({ things }) => things.map(columnOf)))
  const names = [...all].toSorted(compareNatural)
  const { columns, rows } = align(names, holders, columnOf, differOrLack)
  const hidden = Math.max(0, columns.length - MOST)
  if (hidden === 0) return { columns, rows, hidden, isLog: false }
  const places = columns.map((_, place) => place)
  const [split, agreed] = [true, false].map((isSplit) =>
    places.filter((place) => columns[place]?.differs === isSplit),
  ) as [number[], number[]]
  const kept = new Set([...split, ...agreed].slice(0, MOST))
  const keep = <T>(list: readonly T[]): T[] => list.filter((_, place) => kept.has(place))
  return {
    columns: keep(columns),
    rows: rows.map((row) => ({ ...row, cells: keep(row.cells) })),
    hidden,
    isLog: false,
  }
}

/** What the nodes that are up hold in a column; undefined where one has nothing. */
type Disagreement = (contents: readonly (string | undefined)[]) => boolean

const differOrLack: Disagreement = (contents) => new Set(contents).size > 1
const differ: Disagreement = (contents) => differOrLack(contents.filter((content) => content !== undefined))

function align<At extends number | string>(
  places: readonly At[],
  holders: readonly Holder[],
  placeOf: (thing: Item) => At,
  disagree: Disagreement,
): Pick<Matrix, 'columns' | 'rows'> {
  const rows = holders.map(({ things, ...holder }) => {
    const held = new Map(things.map((thing) => [placeOf(thing), thing]))
    return { ...holder, cells: places.map((place) => held.get(place) ?? null) }
  })
  const columns = places.map((place, i): Column => {
    const served = rows.map(({ isDown, isOwn, cells }) => {
      const thing = cells[i]
      return {
        isDown,
        isOwn,
        content: thing && (isOwn || thing.state !== 'out') ? getItemContent(thing) : undefined,
      }
    })
    return {
      name: String(place),
      isHeld: served.some(({ content }) => content !== undefined),
      differs: disagree(served.filter(({ isDown, isOwn }) => !isDown && !isOwn).map(({ content }) => content)),
    }
  })
  return { columns, rows: rows.map(({ id, isOwn, cells }) => ({ id, isOwn, cells })) }
}
