import { hashId } from '#core/engine/primitives/random.ts'
import {
  MAX_FIGURE_SIZE,
  OMITTED_FIGURE,
  type Figure,
  type FigureShape,
  type FigureTone,
} from '#practice/figure/figure.ts'
import type { WorksheetDisplayOptions, WorksheetViewState } from '../case-kind.ts'
import {
  findCrossingMessages,
  formatDiagramMessage,
  formatVectorTimestamp,
  countCutEventsPerProcess,
  getEventGraph,
} from './model.ts'
import type { DiagramEvent, SpaceTimeCase } from './model.ts'
import {
  drawSpaceTimeDiagram,
  getProcessLineBox,
  getProcessNameBox,
  DIAGRAM_START_COLUMN,
  toRectShape,
} from './draw-diagram.ts'
import type { DiagramCutLine } from './draw-diagram.ts'
import { growBox, routeArrow, type DiagramEventOutline } from './geometry.ts'
import { createSpaceTimeGrid, getDiagramCutColumns, type SpaceTimeGrid } from './grid.ts'
import { serializeSpaceTimeCase } from './serialize.ts'
import { getDiagramSelection, getEventShapeId, getMessageShapeId } from './selection.ts'
import type { SpaceTimeSolution } from './solve.ts'

const RELATIONS = ['past', 'future', 'concurrent'] as const

/** Returns the columns of a cut's handles. The view remembers where the user left them between two events. */
export function getCutHandleColumns(
  diagram: SpaceTimeCase,
  grid: SpaceTimeGrid,
  view: WorksheetViewState,
  cut: number,
) {
  const written = diagram.cuts[cut]
  const preferred = view[`handles ${cut}`]?.split(' ').map(Number)
  return written ? getDiagramCutColumns(diagram, grid, countCutEventsPerProcess(diagram, written), preferred) : []
}

/** Identifies the diagram in which an edit was rejected as cyclic, so that the error disappears after a change. */
export const hashSpaceTimeCase = (diagram: SpaceTimeCase): string => String(hashId(serializeSpaceTimeCase(diagram)))

/** The view's `cycle` is the refusal key, followed by `column,process` for each event of the cycle. */
function drawRefusedCycle(diagram: SpaceTimeCase, grid: SpaceTimeGrid, view: WorksheetViewState): FigureShape[] {
  const [key, ...places] = view['cycle']?.split(' ') ?? []
  if (!key || key !== hashSpaceTimeCase(diagram)) return []
  const radius = grid.eventRadius + 2
  const stops = places.map((text) => {
    const [column = 0, process = 0] = text.split(',').map(Number)
    const outline: DiagramEventOutline = { center: grid.place(column, process), half: [radius, radius], isRound: true }
    return { column, process, outline }
  })
  return stops.flatMap((from, i): FigureShape[] => {
    const to = stops[(i + 1) % stops.length] ?? from
    const isBackwards = to.column <= from.column
    const { points } = routeArrow(
      from.outline,
      to.outline,
      [],
      isBackwards && (stops.length === 2 || to.process === from.process),
    )
    return [
      { type: 'line', points, hasArrow: true, isBold: true, isDashed: isBackwards, tone: 'wrong' },
      { type: 'circle', center: from.outline.center, radius, fill: 'none', isBold: true, tone: 'wrong' },
    ]
  })
}

function drawProcessTargets(diagram: SpaceTimeCase, grid: SpaceTimeGrid, view: WorksheetViewState): FigureShape[] {
  return diagram.processes.flatMap(({ name }, process): FigureShape[] => {
    const center = grid.place((DIAGRAM_START_COLUMN + grid.endColumn) / 2, process)
    const along = ((grid.endColumn - DIAGRAM_START_COLUMN) * grid.columnStep) / 2
    const line = getProcessLineBox(grid, center, along, grid.isTimeDownwards ? 15 : 11)
    const nameBox = growBox(getProcessNameBox(grid, name, process), 3)
    const isPressed = view['selected'] === `process ${process}`
    const half = grid.isTimeDownwards ? ([Math.max(15, nameBox.half[0]), 15] as const) : nameBox.half
    return [
      ...(isPressed ? [{ ...toRectShape(nameBox), fill: 'none', tone: 'selected' } as const] : []),
      {
        ...toRectShape({ ...nameBox, half }),
        fill: 'invisible',
        target: { id: `process ${process}`, label: `Process ${name}`, isPressed },
      },
      {
        ...toRectShape(line),
        fill: 'invisible',
        target: { id: `line ${process}`, label: `Add an event to ${name}`, isDraggable: true },
      },
    ]
  })
}

function drawCutHandles(
  diagram: SpaceTimeCase,
  grid: SpaceTimeGrid,
  view: WorksheetViewState,
  cuts: readonly DiagramCutLine[],
) {
  const { rows } = getEventGraph(diagram)
  return cuts.flatMap(({ columns, tone, name }, cut) =>
    columns.flatMap((column, process): FigureShape[] => {
      const center = grid.place(column, process)
      const id = `cut ${cut} ${process}`
      const last = rows[process]?.findLast((event) => event.column < column)
      const label = `Cut${name ? ` ${name}` : ''} on ${diagram.processes[process]?.name}, ${last ? `after ${last.name}` : 'at its start'}`
      const isPressed = view['selected'] === id
      const [along, across] = grid.isTimeDownwards ? [15, 24] : [8, 16]
      return [
        {
          ...toRectShape(getProcessLineBox(grid, center, 3.5, 10)),
          fill: 'ink',
          tone: isPressed ? 'selected' : (tone ?? 'muted'),
        },
        {
          ...toRectShape(getProcessLineBox(grid, center, along, across)),
          fill: 'invisible',
          target: { id, label, isPressed, isDraggable: true },
        },
      ]
    }),
  )
}

/** Returns a line through the recorded states of the snapshot, or else through the checkpoints of the recovery line. */
export function getSnapshotOrRecoveryLine(
  diagram: SpaceTimeCase,
  grid: SpaceTimeGrid,
  { snapshot, recovery }: SpaceTimeSolution['fields'],
): DiagramCutLine | undefined {
  const counts = (snapshot ?? recovery?.line)?.counts
  if (!counts) return undefined
  const preferred = counts.map(() => (snapshot ? Infinity : -Infinity))
  const name = snapshot ? 'snapshot' : 'recovery line'
  return { columns: getDiagramCutColumns(diagram, grid, counts, preferred), tone: 'right', name }
}

export function drawSpaceTimeCase(
  diagram: SpaceTimeCase,
  solution: SpaceTimeSolution | undefined,
  { layout, view }: WorksheetDisplayOptions,
): Figure {
  // Every cut crosses every process, so a short text can ask for very many shapes.
  if (diagram.cuts.length * diagram.processes.length > MAX_FIGURE_SIZE) return OMITTED_FIGURE
  const isEditable = layout !== 'print'
  const grid = createSpaceTimeGrid(diagram, layout, { isEditable })
  const fields = solution?.fields
  const screenView = isEditable ? view : {}
  const { event: selected, compared, path, message: selectedMessage } = getDiagramSelection(diagram, screenView)
  const relations = new Map(
    RELATIONS.flatMap((relation) =>
      ((selected && fields?.[relation][selected.name]) ?? []).map((name) => [name, relation] as const),
    ),
  )
  const toneOf = (event: DiagramEvent | undefined): FigureTone | undefined =>
    event && (event === selected ? 'selected' : relations.get(event.name))
  const steps = new Map((fields && path ? path : []).map((event, i) => [event, path?.[i - 1]]))
  /** Returns the tone of a message or a process step that lies in the past or the future of the selected event. */
  const getLinkTone = (from: DiagramEvent, to: DiagramEvent | undefined): FigureTone | undefined =>
    RELATIONS.slice(0, 2).find((tone) => [from, to].every((end) => end && (end === selected || toneOf(end) === tone)))

  const cuts = diagram.cuts.map((_, i): DiagramCutLine => ({
    columns: getCutHandleColumns(diagram, grid, screenView, i),
    tone: fields && (fields.cuts[i]?.consistent ? 'right' : 'wrong'),
    name: diagram.cuts.length > 1 ? `C${i + 1}` : undefined,
  }))
  const answerLine = isEditable && cuts.length === 0 && fields && getSnapshotOrRecoveryLine(diagram, grid, fields)
  const crossings = fields?.cuts.map(({ counts }) => findCrossingMessages(diagram, counts)) ?? []
  const orphans = new Set(crossings.flatMap((crossing) => crossing.orphans))
  const inTransit = new Set(crossings.flatMap((crossing) => crossing.inTransit))

  const segments = getEventGraph(diagram).events.flatMap((event): FigureShape[] => {
    const { previous } = event
    const tone = previous && getLinkTone(previous, event)
    if (!previous || !tone) return []
    const points = [previous, event].map(({ column, process }) => grid.place(column, process))
    return [{ type: 'line', points, tone, isBold: steps.get(event) === previous }]
  })

  return drawSpaceTimeDiagram(diagram, grid, layout, {
    cuts: answerLine ? [answerLine] : cuts,
    belowMessages: isEditable ? [...segments, ...drawProcessTargets(diagram, grid, view)] : [],
    belowEvents: isEditable
      ? [...drawCutHandles(diagram, grid, view, cuts), ...drawRefusedCycle(diagram, grid, view)]
      : [],
    styleEvent(event) {
      const { name, processName } = event
      const tone = toneOf(event)
      const text = view['clock'] === 'vector' ? formatVectorTimestamp(fields?.vector[name]) : `${fields?.lamport[name]}`
      return {
        tone,
        isSolid: event === selected,
        isDashed: tone === 'concurrent',
        isBold: event === compared || steps.has(event),
        note: fields && view['clock'] !== 'none' ? { text, ...(tone && { tone }) } : undefined,
        target: {
          id: getEventShapeId(event),
          label: `Event ${name} on ${processName}`,
          isPressed: event === selected,
          isDraggable: true,
        },
      }
    },
    styleMessage(message) {
      const { send, receive } = message
      const isOrphan = orphans.has(message)
      const isInTransit = inTransit.has(message)
      const crossing = [isOrphan && 'orphan', isInTransit && 'in transit'].filter(Boolean).join(', ')
      const crossingTone = isOrphan ? 'wrong' : 'concurrent'
      const isOnPath = receive !== undefined && steps.get(receive) === send
      const isPressed = message === selectedMessage
      const tone = isPressed ? 'selected' : crossing && !selected ? crossingTone : getLinkTone(send, receive)
      return {
        tone,
        isBold: isPressed || isOnPath || (isOrphan && !selected),
        note: crossing ? { text: crossing, tone: crossingTone } : undefined,
        target: { id: getMessageShapeId(message), label: `Message ${formatDiagramMessage(message)}`, isPressed },
      }
    },
  })
}
