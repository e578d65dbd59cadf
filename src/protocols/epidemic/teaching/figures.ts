import {
  createNoteIndex,
  getDrawnServerIds,
  msToMicros,
  type CardCell,
  type CardsFigure,
  type FigureInput,
  type TraceEventOf,
} from '#kit'
import type { Config, NoteName } from '../protocol.ts'

const listPlantings = createNoteIndex<NoteName>('planted')
const listArrivals = createNoteIndex<NoteName>('planted', 'hears')
const MAX_ARRIVALS = 2000
const MIN_BARS = 7
const MAX_BARS = 16

/** Returns one bar per cycle, with the number of nodes that the rumor has reached. Cycle 0 is the one it started in. */
function countByCycle(arrivals: readonly TraceEventOf<'note'>[], { world, servers }: FigureInput): readonly CardCell[] {
  const cycleUs = msToMicros((world.config as Config).cycleMs)
  const getCycle = (at: number) => Math.floor(at / cycleUs) - Math.floor((arrivals[0]?.at ?? 0) / cycleUs)
  const present = new Set(servers.map(({ id }) => id))
  const length = Math.max(MIN_BARS, getCycle(arrivals.at(-1)?.at ?? 0) + 1)
  const first = Math.max(0, length - MAX_BARS)
  return Array.from({ length: length - first }, (_, i) => {
    const cycle = first + i
    if (arrivals.length === 0 || cycle > getCycle(world.at)) return { text: '', detail: String(cycle) }
    const { size } = new Set(
      arrivals.flatMap(({ at, node }) => (getCycle(at) <= cycle && present.has(node) ? node : [])),
    )
    return { text: String(size), detail: String(cycle), fraction: size / Math.max(1, servers.length) }
  })
}

/** Shows the newest rumor: from whom each node first heard it, and how many nodes had heard it after each cycle. */
function getCardsFigure(input: FigureInput): CardsFigure {
  const plantings = listPlantings(input, 2)
  const name = plantings.at(-1)?.values['name']
  const arrivals = listArrivals(input, MAX_ARRIVALS).filter(({ values }) => values['name'] === name)
  const title = `Nodes that have heard ${name ?? 'the rumor'}, of ${input.servers.length}`
  return {
    shape: 'graph',
    servers: getDrawnServerIds(input),
    // The tint of a node already shows whether it knows the only rumor.
    hidesRows: plantings.length < 2,
    arrows: arrivals.flatMap(({ note, node, values }) =>
      note === 'hears' ? { from: String(values['from']), to: node } : [],
    ),
    summary: [{ title, as: 'bars', cells: countByCycle(arrivals, input), note: 'cycle' }],
  }
}

export const figures = { cards: getCardsFigure }
