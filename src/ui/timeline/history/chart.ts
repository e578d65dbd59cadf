import { partitionPoint, groupBy } from '../../../lib/lists.ts'
import type { Call, History } from '../../../core/checkers/history.ts'
import { compareNatural } from '../../browser/natural-sort.ts'
import type { Extent, Sizes, Stretch, View } from '../pane/axis.ts'

/** Where the calls of a history stand on its chart. Places are in the unit of their `when` until a scale makes pixels of them. */

interface Bar {
  readonly call: Call
  readonly from: number
  /** Where it ends, or the row has to go on with the next call; Infinity: neither. */
  readonly to: number
}

export interface Row {
  readonly name: string
  /** In the order of their starts; none reaches into the next. */
  readonly bars: readonly Bar[]
}

export const startOf = ({ when }: Call): number => when.start

/** Infinity where no answer is known. */
export function endOf({ when, outcome }: Call): number {
  if (outcome === 'unknown') return Infinity
  return when.end ?? Infinity
}

/** The answer to a client that had gone on by then. */
export type LateOf = (call: Call) => { readonly at: number; readonly text: string } | undefined

/**
 * A row for each name: a client that went on as another process after an unknown outcome keeps its row. `names`: rows that are
 * there before anyone asks.
 */
export function rowsOf(
  { calls }: History,
  nameOf: (process: string) => string,
  names: readonly string[],
  lateOf?: LateOf,
): readonly Row[] {
  const silent = names.map((name): readonly [string, readonly Call[]] => [name, []])
  return [...new Map([...silent, ...groupBy(calls, ({ process }) => nameOf(process))])]
    .toSorted(([a], [b]) => compareNatural(a, b))
    .map(([name, own]) => {
      const bars = own
        .map((call) => ({ call, from: startOf(call), to: lateOf?.(call)?.at ?? endOf(call) }))
        .toSorted((a, b) => a.from - b.from)
      return {
        name,
        bars: bars.map((bar, i) => ({ ...bar, to: Math.min(bar.to, bars[i + 1]?.from ?? Infinity) })),
      }
    })
}

/** From the first start to the last that is known, with a little air. */
export function extentOf({ calls, faults }: History): Extent {
  let [from, to] = [Infinity, -Infinity]
  const take = (...places: readonly number[]) => {
    for (const place of places.filter(Number.isFinite)) {
      from = Math.min(from, place)
      to = Math.max(to, place)
    }
  }
  for (const call of calls) take(startOf(call), endOf(call))
  for (const fault of faults) take(fault.from, fault.to)
  if (from > to) return [0, 1]
  const air = Math.max(1, (to - from) * 0.02)
  return [from - air, to + air]
}

/**
 * How often the whole must be wider than the view for each call of the fullest row to have `callPx` on average: a power of two, so
 * that it seldom changes.
 */
export function legibleZoom(rows: readonly Row[], [from, to]: Extent, width: number, callPx: number): number {
  let zoom = 1
  if (width <= 0) return zoom
  for (const { bars } of rows) {
    const [first, last] = [bars[0], bars.at(-1)]
    if (!first || !last || last.from === first.from) continue
    const perCall = (last.from - first.from) / (bars.length - 1)
    while ((perCall / (to - from)) * width * zoom < callPx) zoom *= 2
  }
  return zoom
}

export interface DrawnBar {
  readonly bar: Bar
  readonly x: number
  readonly width: number
  /** As far as its words may reach. */
  readonly room: number
}

interface Crowd {
  readonly x: number
  readonly width: number
}

const NARROWEST_PX = 6
/** Narrower than this with its gap, a bar is drawn as one with its neighbours. */
const CROWDED_PX = 4

/** The bars of a row within the window; where they are too narrow to tell apart, one strip for many, except for those to `keep`. */
export function drawn(
  { bars }: Row,
  { scale, origin, left, right }: Stretch,
  keep: (id: string) => boolean,
): { readonly bars: readonly DrawnBar[]; readonly crowds: readonly Crowd[] } {
  const x = (place: number) => (place - origin) * scale
  const shown: DrawnBar[] = []
  const crowds: { x: number; width: number }[] = []
  // The ends of one row's bars are in order.
  for (let i = partitionPoint(bars, ({ to }) => to < origin + left / scale); i < bars.length; i++) {
    const bar = bars[i]
    if (!bar || x(bar.from) > right) break
    const room = Math.min(x(bars[i + 1]?.from ?? Infinity), right) - x(bar.from)
    if (room < CROWDED_PX && !keep(bar.call.id)) {
      const crowd = crowds.at(-1)
      if (crowd && x(bar.from) - (crowd.x + crowd.width) < CROWDED_PX) crowd.width = x(bar.from) + room - crowd.x
      else crowds.push({ x: x(bar.from), width: room })
      continue
    }
    const width = Math.max(NARROWEST_PX, Math.min(x(bar.to), right) - x(bar.from))
    shown.push({ bar, x: x(bar.from), width, room })
  }
  return { bars: shown, crowds }
}

/** Where the rows stand, under so many pixels with the words of faults. */
export function layRows(
  rows: readonly Row[],
  head: number,
  { row, axis }: Pick<Sizes, 'axis'> & { readonly row: number },
) {
  const topOf = (place: number) => head + place * row
  return {
    topOf,
    height: topOf(rows.length) + axis,
    /** Those in view, with what of them is drawn. */
    drawnIn: (view: View, stretch: Stretch, keep: (id: string) => boolean) => {
      const first = Math.max(0, Math.floor((view.top - head) / row) - 2)
      return rows
        .slice(first, first + Math.ceil(view.height / row) + 8)
        .map((each, i) => ({ name: each.name, top: topOf(first + i), drawn: drawn(each, stretch, keep) }))
    },
  }
}
