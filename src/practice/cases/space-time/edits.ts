import { editNotationLines } from '../notation.ts'
import {
  getEventGraph,
  type DiagramEvent,
  type SpaceTimeCase,
  type ParsedDiagramEvent,
  type ParsedDiagramProcess,
} from './model.ts'
import { serializeSpaceTimeLines } from './serialize.ts'

/**
 * A diagram that is being edited, with the wanted column of each event. A line that is added to the notation gets a
 * fractional line number, which places it between the existing lines.
 */
export interface DiagramDraft {
  readonly diagram: SpaceTimeCase
  readonly columns: ReadonlyMap<string, number>
}

/** A place on a process line, or the event at that place. */
export interface ProcessLinePosition {
  readonly process: number
  readonly column: number
  readonly name?: string
}

export const createDiagramDraft = (diagram: SpaceTimeCase): DiagramDraft => ({
  diagram,
  columns: new Map(getEventGraph(diagram).events.map(({ name, column }) => [name, column])),
})

export const getInsertionLineNumber = (statements: readonly { readonly line: number }[]): number =>
  statements.reduce((last, { line }) => Math.max(last, line), 0) + 0.5

export const updateDiagramProcess = (
  diagram: SpaceTimeCase,
  process: number,
  getChange: (row: ParsedDiagramProcess) => Partial<ParsedDiagramProcess>,
): SpaceTimeCase => ({
  ...diagram,
  processes: diagram.processes.map((row, i) => (i === process ? { ...row, ...getChange(row) } : row)),
})

function insertEvent(
  { diagram, columns }: DiagramDraft,
  event: ParsedDiagramEvent,
  { process, column }: ProcessLinePosition,
): DiagramDraft {
  return {
    diagram: updateDiagramProcess(diagram, process, ({ events, checkpoints }) => {
      const index = events.filter(({ name }) => (columns.get(name) ?? 0) < column).length
      return { events: events.toSpliced(index, 0, event), checkpoints: checkpoints.map((n) => (n > index ? n + 1 : n)) }
    }),
    columns: new Map(columns).set(event.name, column),
  }
}

const takeOutEvent = (diagram: SpaceTimeCase, { process, index }: DiagramEvent): SpaceTimeCase =>
  updateDiagramProcess(diagram, process, ({ events, checkpoints }) => ({
    events: events.toSpliced(index, 1),
    checkpoints: [...new Set(checkpoints.map((n) => (n > index ? n - 1 : n)))],
  }))

/** Returns the event at a spot, and adds one with the first free name of a, …, z, a1, … if there is none. */
export function findOrAddDiagramEvent(draft: DiagramDraft, spot: ProcessLinePosition): readonly [DiagramDraft, string] {
  if (spot.name !== undefined) return [draft, spot.name]
  for (let i = 0; ; i++) {
    const name = `${String.fromCodePoint(97 + (i % 26))}${Math.floor(i / 26) || ''}`
    if (!draft.columns.has(name)) return [insertEvent(draft, { name, gap: 0 }, spot), name]
  }
}

export function addDiagramMessage(
  draft: DiagramDraft,
  start: ProcessLinePosition,
  end: ProcessLinePosition,
): DiagramDraft {
  const [withSend, from] = findOrAddDiagramEvent(draft, start)
  const [{ diagram, columns }, to] = findOrAddDiagramEvent(withSend, end)
  const line = getInsertionLineNumber([...diagram.processes, ...diagram.messages])
  return { diagram: { ...diagram, messages: [...diagram.messages, { from, to, line }] }, columns }
}

export function moveDiagramEvent(
  { diagram, columns }: DiagramDraft,
  event: DiagramEvent,
  column: number,
): DiagramDraft {
  const { name, gap, inline, process, index, previous } = event
  const next = getEventGraph(diagram).rows[process]?.[index + 1]?.column ?? Infinity
  if (column > (previous?.column ?? -Infinity) && column <= next)
    return { diagram, columns: new Map(columns).set(name, Math.min(column, next - 1)) }
  const draft = { diagram: takeOutEvent(diagram, event), columns }
  return insertEvent(draft, { name, gap, ...(inline && { inline }) }, { process, column })
}

/** Also removes the event's messages. `recv m1` cannot exist without `send m1`, so it is removed too. */
export function removeDiagramEvent(diagram: SpaceTimeCase, name: string): SpaceTimeCase {
  const receives = diagram.messages.filter(({ from, isInline }) => isInline && from === name).map(({ to }) => to)
  const rest = receives.reduce(removeDiagramEvent, diagram)
  const event = getEventGraph(rest).byName.get(name)
  if (!event) return rest
  return {
    ...takeOutEvent(rest, event),
    messages: rest.messages.filter(({ from, to }) => from !== name && to !== name),
    cuts: rest.cuts.map((cut) => ({
      ...cut,
      events: cut.events.flatMap((other) => (other === name ? (event.previous?.name ?? []) : other)),
    })),
    orders: rest.orders
      .map((order) => ({ ...order, events: order.events.filter((other) => other !== name) }))
      .filter(({ events }) => events.length > 0),
  }
}

export function removeDiagramProcess(diagram: SpaceTimeCase, { name, events }: ParsedDiagramProcess): SpaceTimeCase {
  const rest = events.map((event) => event.name).reduce(removeDiagramEvent, diagram)
  return {
    ...rest,
    processes: rest.processes.filter((process) => process.name !== name),
    initiator: rest.initiator?.process === name ? undefined : rest.initiator,
    settings: rest.settings
      .map((setting) => ({ ...setting, items: setting.items.filter(({ process }) => process !== name) }))
      .filter(({ items }) => items.length > 0),
  }
}

export function addDiagramProcess(diagram: SpaceTimeCase): SpaceTimeCase {
  const names = diagram.processes.map(({ name }) => name)
  const last = names.at(-1) ?? ''
  const prefix = /^(\p{L})\d+$/u.exec(last)?.[1] ?? 'P'
  let name = /^[A-Y]$/.test(last) ? String.fromCodePoint(last.charCodeAt(0) + 1) : last
  for (let number = names.length + Number(!names.includes(`${prefix}0`)); names.includes(name); number++)
    name = `${prefix}${number}`
  const process = { name, line: getInsertionLineNumber(diagram.processes), events: [], checkpoints: [] }
  return { ...diagram, processes: [...diagram.processes, process] }
}

/** Sets the dots so that each event is as near to its wanted column as its past allows. The draft has no cycle. */
function writeColumns({ diagram, columns: wanted }: DiagramDraft): SpaceTimeCase {
  const columns = new Map<DiagramEvent | undefined, number>()
  const gaps = new Map<string, number>()
  for (const event of getEventGraph(diagram).causalOrder) {
    const next = (columns.get(event.previous) ?? 0) + 1
    const least = Math.max(next, (columns.get(event.incoming?.send) ?? 0) + 1)
    const column = Math.max(least, Math.round(wanted.get(event.name) ?? 0))
    columns.set(event, column)
    gaps.set(event.name, Math.max(least, next + event.gap) === column ? event.gap : column > least ? column - next : 0)
  }
  const processes = diagram.processes.map((row) => ({
    ...row,
    events: row.events.map((event) => ({ ...event, gap: gaps.get(event.name) ?? 0 })),
  }))
  return { ...diagram, processes }
}

/** Rewrites the lines of `text` that differ between two diagrams. An edit that adds a line removes none before it. */
export function rewriteDiagramText(text: string, before: SpaceTimeCase, draft: DiagramDraft): string {
  const old = serializeSpaceTimeLines(before)
  const lines = serializeSpaceTimeLines(writeColumns(draft))
  const changed = [...old].flatMap(([line, content]) =>
    lines.get(line) === content ? [] : [[line, lines.get(line) ?? ''] as const],
  )
  const added = [...lines].find(([line]) => !old.has(line))
  if (changed.length === 0 && !added) return text
  const edited = editNotationLines(text, new Map(changed))
  return added ? edited.split('\n').toSpliced(Math.floor(added[0]), 0, added[1]).join('\n') : edited
}
