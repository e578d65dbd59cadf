import type { SequentialRng } from '../../../core/engine/primitives/keyed-rng.ts'

/** Builds random space-time diagrams of three processes in which no arrow runs through an event. */

export interface DiagramSketchEvent {
  readonly process: number
  readonly column: number
  /** The event as it is written, such as `send x`. By default, events get letters from left to right. */
  readonly text?: string
}

interface SketchArrow {
  readonly from: DiagramSketchEvent
  readonly to: DiagramSketchEvent
  readonly label?: string
  /** The message may overtake others on its channel. */
  readonly isUnordered?: boolean
}

export interface DiagramSketch {
  readonly events: readonly DiagramSketchEvent[]
  readonly arrows: readonly SketchArrow[]
}

export const DIAGRAM_SKETCH_PROCESSES = [0, 1, 2] as const
export const EMPTY_DIAGRAM_SKETCH: DiagramSketch = { events: [], arrows: [] }

const PLACEMENT_ATTEMPTS = 12

export const getOtherProcesses = (process: number): number[] =>
  DIAGRAM_SKETCH_PROCESSES.filter((other) => other !== process)

function grazes({ from, to }: SketchArrow, { process, column }: DiagramSketchEvent): boolean {
  const distance = Math.abs(to.process - from.process)
  if (process !== from.process && process !== to.process)
    return distance === 2 && Math.abs(2 * column - from.column - to.column) < 2
  const isFlat = to.column - from.column >= 3 * distance
  return isFlat && column === (process === from.process ? from.column + 1 : to.column - 1)
}

const overtakes = (a: SketchArrow, b: SketchArrow): boolean =>
  !a.isUnordered &&
  a.from.process === b.from.process &&
  a.to.process === b.to.process &&
  a.from.column > b.from.column &&
  a.to.column < b.to.column

/** Adds the first of several random candidates that fits, if any. A candidate has at most one event per process. */
export function extendDiagramSketch(
  sketch: DiagramSketch | undefined,
  lastColumn: number,
  propose: () => DiagramSketch,
): DiagramSketch | undefined {
  if (!sketch) return undefined
  const { events, arrows } = sketch
  const isFree = (event: DiagramSketchEvent) =>
    event.column <= lastColumn &&
    !events.some(({ process, column }) => process === event.process && column === event.column) &&
    !arrows.some((arrow) => grazes(arrow, event))
  for (let attempt = 0; attempt < PLACEMENT_ATTEMPTS; attempt++) {
    const added = propose()
    const isClear = (arrow: SketchArrow) =>
      [events, added.events].every((list) => !list.some((event) => grazes(arrow, event))) &&
      !arrows.some((other) => overtakes(arrow, other) || overtakes(other, arrow))
    if (added.events.every(isFree) && added.arrows.every(isClear))
      return { events: events.concat(added.events), arrows: arrows.concat(added.arrows) }
  }
  return undefined
}

export function sketchRandomMessage(random: SequentialRng, lastColumn: number, label?: string): DiagramSketch {
  const from = { process: random.pick(DIAGRAM_SKETCH_PROCESSES), column: random.integer(1, lastColumn - 1) }
  const to = { process: random.pick(getOtherProcesses(from.process)), column: from.column + random.integer(1, 3) }
  return { events: [from, to], arrows: [{ from, to, ...(label && { label }) }] }
}

/** Returns the sketch in the worksheet's notation. */
export function serializeDiagramSketch({ events, arrows }: DiagramSketch): string {
  const sorted = events.toSorted((a, b) => a.column - b.column || a.process - b.process)
  const nameOf = (event: DiagramSketchEvent) => event.text ?? 'abcdefghijkmnpqrs'.charAt(sorted.indexOf(event))
  const rows = DIAGRAM_SKETCH_PROCESSES.map((process) => {
    const row = sorted.filter((event) => event.process === process)
    const items = row.map((event, i) => `${'. '.repeat(event.column - (row[i - 1]?.column ?? 0) - 1)}${nameOf(event)}`)
    return `P${process + 1}: ${items.join(' ')}`
  })
  const messages = arrows
    .filter(({ to }) => !to.text)
    .map(({ from, to, label }) => `${nameOf(from)} -> ${nameOf(to)}${label ? ` ${label}` : ''}`)
  return ['space-time', ...rows, ...messages.toSorted(), ''].join('\n')
}

/** Returns the text of a diagram with four messages and two local events, and no empty column. */
export function generateMessageDiagram(random: SequentialRng): string | undefined {
  const lastColumn = 7
  const proposeLocalEvent = () => ({
    events: [{ process: random.pick(DIAGRAM_SKETCH_PROCESSES), column: random.integer(1, lastColumn) }],
    arrows: [],
  })
  let sketch: DiagramSketch | undefined = EMPTY_DIAGRAM_SKETCH
  for (let i = 0; i < 6; i++)
    sketch = extendDiagramSketch(
      sketch,
      lastColumn,
      i < 4 ? () => sketchRandomMessage(random, lastColumn) : proposeLocalEvent,
    )
  if (!sketch) return undefined
  const { events } = sketch
  const isBalanced = DIAGRAM_SKETCH_PROCESSES.every((p) => events.filter(({ process }) => process === p).length >= 2)
  return isBalanced && new Set(events.map(({ column }) => column)).size === lastColumn
    ? serializeDiagramSketch(sketch)
    : undefined
}
