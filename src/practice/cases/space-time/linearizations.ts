import { MAX_LISTED_SOLUTIONS } from '../case-kind.ts'
import { getEventGraph, isEventInsideCut, type DiagramEvent, type SpaceTimeCase } from './model.ts'

/** The orders of all events that respect happened-before. Each is a path through the consistent cuts. */

const MAX_COUNTING_STEPS = 1e6
const MAX_LISTED_EVENTS = 100

export interface Linearizations {
  /** `null` if there are too many to count. There are then `moreThan` that number. */
  readonly count: number | null
  readonly moreThan: number | null
  /** The first orders, if an event of an earlier row comes first. Empty for a very large diagram. */
  readonly list: readonly (readonly string[])[]
}

type Rows = readonly (readonly DiagramEvent[])[]

const getNextEvents = (rows: Rows, cut: readonly number[]): DiagramEvent[] =>
  rows
    .flatMap((row, process) => row[cut[process] ?? 0] ?? [])
    .filter(({ incoming }) => !incoming || isEventInsideCut(cut, incoming.send))

const addEvent = (cut: readonly number[], { process, index }: DiagramEvent): number[] => cut.with(process, index + 1)

function* iterateOrders(rows: Rows, cut: readonly number[], order: readonly string[]): Generator<readonly string[]> {
  const next = getNextEvents(rows, cut)
  if (next.length === 0) yield order
  for (const event of next) yield* iterateOrders(rows, addEvent(cut, event), [...order, event.name])
}

/** Adds one event at a time. Every beginning of an order can be completed, so their number is a lower bound. */
function countOrders(rows: Rows, eventCount: number): Omit<Linearizations, 'list'> {
  let layer = [{ cut: rows.map(() => 0), paths: 1 }]
  let count = 1
  let steps = 0
  for (let length = 0; length < eventCount; length++) {
    const next = new Map<string, (typeof layer)[number]>()
    let total = 0
    for (const { cut, paths } of layer)
      for (const event of getNextEvents(rows, cut)) {
        steps += rows.length
        total += paths
        if (steps > MAX_COUNTING_STEPS || !Number.isSafeInteger(total))
          return { count: null, moreThan: count > 1 ? Number('1'.padEnd(String(count - 1).length, '0')) : 0 }
        const larger = addEvent(cut, event)
        next.set(larger.join(), { cut: larger, paths: paths + (next.get(larger.join())?.paths ?? 0) })
      }
    layer = [...next.values()]
    count = total
  }
  return { count, moreThan: null }
}

export function findLinearizations(diagram: SpaceTimeCase): Linearizations {
  const { rows, events } = getEventGraph(diagram)
  const list: (readonly string[])[] = []
  const start = rows.map(() => 0)
  for (const order of events.length <= MAX_LISTED_EVENTS ? iterateOrders(rows, start, []) : [])
    if (list.push(order) === MAX_LISTED_SOLUTIONS) break
  return { ...countOrders(rows, events.length), list }
}
