import { partitionPoint, groupBy } from '../../../lib/lists.ts'
import type { Call } from '../history.ts'
import { elementsOf } from './problem.ts'
import type { Finding, Judge, Problem } from './problem.ts'

/** From when until when something can have happened. */
type Span = readonly [from: number, to: number]

/** What went through a queue. `put` and `taken` are the calls; -1: it was there at first, or it stays. */
interface Element {
  readonly put: number
  readonly taken: number
  /** Nobody saw it come out: whoever may have taken it was not answered. */
  readonly isUnseen: boolean
  readonly in: Span
  readonly out: Span
}

/** Calls that have no order. `isOpen`: unless somebody took out what nobody is known to have taken. */
interface Wrong {
  readonly wrong: readonly number[]
  readonly isOpen: boolean
}

const never: Span = [Infinity, Infinity]

/**
 * Of a queue into which nothing is put twice all that can be wrong concerns one element or two, or an answer that it was empty
 * (Henzinger, Sezgin & Vafeiadis, CONCUR 2013): no orders need be tried. null: something is put in twice.
 */
export function judgeQueue(problem: Problem): Judge | null {
  const { model, initial, calls } = problem
  const first = initial === 'any' ? [] : elementsOf(initial.value)
  const puts = calls.flatMap(({ does, input }) => (does === 'enqueue' ? [input] : []))
  if (new Set([...first, ...puts].map((each) => JSON.stringify(each))).size < first.length + puts.length) return null
  return (until): Finding => {
    const seen = calls.filter(({ start }) => start <= until)
    const spans = spansOf(seen, until)
    const elements = elementsIn(
      seen,
      spans,
      first.map((each) => JSON.stringify(each)),
    )
    const found = 'wrong' in elements ? elements : orderOf(elements, emptiesIn(seen, spans), model === 'fifo-queue')
    if (!('wrong' in found)) return { holds: true, order: found }
    const ends = found.wrong.map((place) => seen[place]?.end ?? Infinity).filter((end) => end <= until)
    return {
      holds: false,
      from: -Infinity,
      to: found.isOpen ? Infinity : Math.max(...ends),
      conflict: found.wrong,
    }
  }
}

/** Of each call, in even numbers, so that there is room between any two events. */
function spansOf(calls: readonly Call[], until: number): readonly Span[] {
  const moments = calls.flatMap(({ start, end }) => (end <= until && end !== Infinity ? [start, end] : [start]))
  const ranks = new Map(moments.toSorted((a, b) => a - b).map((moment, rank) => [moment, 2 * rank]))
  return calls.map(({ start, end }) => [ranks.get(start) ?? 0, (end <= until ? ranks.get(end) : undefined) ?? Infinity])
}

/** Dequeues that found nothing. */
const emptiesIn = (calls: readonly Call[], spans: readonly Span[]): readonly (readonly [number, Span])[] =>
  calls.flatMap(({ does, output }, place) => {
    const span = spans[place]
    return does === 'dequeue' && output === null && span && span[1] < Infinity ? [[place, span] as const] : []
  })

/** Who took out what whom put in. What nobody answered may have taken whatever stays, and takes what waits longest. */
function elementsIn(
  calls: readonly Call[],
  spans: readonly Span[],
  first: readonly string[],
): readonly Element[] | Wrong {
  const elements = new Map<string, Element>(
    first.map((name, i) => [
      name,
      { put: -1, taken: -1, isUnseen: true, in: [i - first.length, i - first.length], out: never },
    ]),
  )
  const free: number[] = []
  for (const [place, { does, input }] of calls.entries()) {
    const span = spans[place] as Span
    if (does === 'enqueue')
      elements.set(JSON.stringify(input), { put: place, taken: -1, isUnseen: true, in: span, out: never })
    else if (span[1] === Infinity) free.push(place)
  }
  for (const [place, { does, output }] of calls.entries()) {
    const span = spans[place] as Span
    if (does !== 'dequeue' || output === null || span[1] === Infinity) continue
    const name = JSON.stringify(output)
    const element = elements.get(name)
    if (!element) return { wrong: [place], isOpen: false }
    const { put, taken } = element
    if (taken >= 0 || span[1] < element.in[0])
      return { wrong: [put, taken, place].filter((each) => each >= 0), isOpen: false }
    elements.set(name, { ...element, taken: place, isUnseen: false, out: span })
  }
  const waiting = [...elements.values()]
    .filter(({ taken, in: [, to] }) => taken < 0 && to < Infinity)
    .sort((a, b) => a.in[1] - b.in[1])
  const takers = new Map(waiting.map((element, i) => [element, free[i] ?? -1]))
  return [...elements.values()]
    .filter((element) => element.taken >= 0 || takers.has(element))
    .map((element) => {
      const taken = takers.get(element) ?? element.taken
      const out: Span = element.taken < 0 && taken >= 0 ? [spans[taken]?.[0] ?? 0, Infinity] : element.out
      const [from, to] = element.in
      return { ...element, taken, in: [from, Math.min(to, out[1])], out: [Math.max(from, out[0]), out[1]] }
    })
}

/** An order of all calls: between two moments at which the queue was empty, element by element. */
function orderOf(
  elements: readonly Element[],
  empties: readonly (readonly [place: number, span: Span])[],
  isOrdered: boolean,
): readonly number[] | Wrong {
  const full = fullIn(elements)
  const points: Point[] = []
  let stretch = 0
  for (const [place, [from, to]] of empties) {
    while ((full[stretch + 1]?.[0] ?? Infinity) <= from) stretch++
    const [begin, end] = full[stretch] ?? never
    const at = (begin <= from && end > from ? end : from) + 1
    if (at > to) return { wrong: [place, ...covering(elements, [from, to])], isOpen: true }
    points.push({ at, kind: 0, turn: 0, place })
  }
  const moments = [...new Set(points.map(({ at }) => at))].sort((a, b) => a - b)
  const epochs = groupBy(elements, ({ in: [from], out: [since] }) =>
    since === Infinity ? moments.length : partitionPoint(moments, (each) => each < Math.max(from, since)),
  )
  let turn = 0
  for (const [epoch, own] of epochs) {
    const [begin, end] = [moments[epoch - 1] ?? -Infinity, moments[epoch] ?? Infinity]
    const within = ([from, to]: Span): Span => [Math.max(from, begin), Math.min(to, end)]
    const clipped = own.map((each) => ({
      ...each,
      in: within(each.in),
      out: each.taken < 0 ? never : within(each.out),
    }))
    const lined = isOrdered ? inLine(clipped) : clipped
    if ('wrong' in lined) return lined
    let [put, taken] = [begin, begin]
    for (const element of lined) {
      turn++
      put = Math.max(isOrdered ? put : begin, element.in[0])
      // Whatever comes out unseen is what must be gone in the end.
      taken = element.isUnseen && !isOrdered ? end - 0.5 : Math.max(isOrdered ? taken : begin, element.out[0], put)
      if (element.put >= 0) points.push({ at: put, kind: 1, turn, place: element.put })
      if (element.taken >= 0 && taken < Infinity) points.push({ at: taken, kind: 2, turn, place: element.taken })
    }
  }
  return points.sort((a, b) => a.at - b.at || a.kind - b.kind || a.turn - b.turn).map(({ place }) => place)
}

/** When a call takes effect. At one moment nothing was there before something was put in, and that before it was taken out. */
interface Point {
  readonly at: number
  readonly kind: 0 | 1 | 2
  readonly turn: number
  readonly place: number
}

/** Stretches of time in which there was certainly something in it, in their order. */
function fullIn(elements: readonly Element[]): readonly Span[] {
  const stretches: [number, number][] = []
  const sure = elements.filter(({ in: [, put], out: [taken] }) => put < taken)
  for (const {
    in: [, put],
    out: [taken],
  } of sure.sort((a, b) => a.in[1] - b.in[1])) {
    const last = stretches.at(-1)
    if (last && put < last[1]) last[1] = Math.max(last[1], taken)
    else stretches.push([put, taken])
  }
  return stretches
}

/** Elements of which one or another was there all the time: the calls that tell it. */
function covering(elements: readonly Element[], [from, to]: Span): readonly number[] {
  const calls: number[] = []
  for (let at = from + 1; at < to;) {
    const there = elements.filter(({ in: [, put], out: [taken] }) => put < at && taken > at)
    const longest = there.reduce((a, b) => (b.out[0] > a.out[0] ? b : a))
    calls.push(...[longest.put, longest.taken].filter((call) => call >= 0))
    at = longest.out[0] + 1
  }
  return calls
}

/** In the order in which they went through: none was put in, or taken out, after one that follows it. */
function inLine(elements: readonly Element[]): readonly Element[] | Wrong {
  const byIn = elements.toSorted((a, b) => a.in[1] - b.in[1])
  const byOut = elements.toSorted((a, b) => a.out[1] - b.out[1])
  const passed = new Set<Element>()
  const line: Element[] = []
  let [nextIn, nextOut] = [0, 0]
  while (line.length < elements.length) {
    while (passed.has(byIn[nextIn] as Element)) nextIn++
    while (passed.has(byOut[nextOut] as Element)) nextOut++
    const [early, soon] = [byIn[nextIn] as Element, byOut[nextOut] as Element]
    const next = early.out[0] <= soon.out[1] ? early : soon.in[0] <= early.in[1] ? soon : undefined
    if (!next) return { wrong: stuckBefore(soon, byIn), isOpen: early.isUnseen }
    passed.add(next)
    line.push(next)
  }
  return line
}

/** What should have come out before this: one more than nobody may have seen. */
function stuckBefore(late: Element, byIn: readonly Element[]): readonly number[] {
  const unseen = byIn.filter(({ isUnseen, taken }) => isUnseen && taken >= 0).length
  const stuck = byIn.filter((each) => each.in[1] < late.in[0] && (each.isUnseen || each.out[0] > late.out[1]))
  return [late, ...stuck.slice(0, unseen + 1)]
    .flatMap(({ put, taken, isUnseen }) => [put, isUnseen ? -1 : taken])
    .filter((call) => call >= 0)
}
