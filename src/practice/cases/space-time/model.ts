import { memoizeWeak } from '#engine/lib/memoize.ts'

/** A space-time diagram as it is written, and the graph of its events. Each `line` is a line number in the text. */

export interface ParsedDiagramEvent {
  readonly name: string
  /** The number of empty columns before the event. */
  readonly gap: number
  /** Set if the event is written as `send m1` or `recv m1`. `broadcast m1` is a send. */
  readonly inline?: { readonly verb: 'send' | 'recv'; readonly message: string; readonly isBroadcast?: true }
}

export interface ParsedDiagramProcess {
  readonly name: string
  readonly line: number
  readonly events: readonly ParsedDiagramEvent[]
  /** The number of events before each checkpoint, in ascending order. */
  readonly checkpoints: readonly number[]
}

export interface ParsedDiagramMessage {
  readonly from: string
  readonly to: string
  readonly line: number
  readonly label?: string
  /** The message is written as `recv m1`, and not as an arrow. */
  readonly isInline?: true
}

export interface ParsedDiagramCut {
  readonly line: number
  readonly events: readonly string[]
  /** The cut is written as `cut 2 1`. */
  readonly isNumeric?: true
}

interface ParsedDiagramSetting {
  readonly line: number
  readonly keyword: 'start' | 'step' | 'balance'
  /** An item without a process applies to the processes that have no item of their own. */
  readonly items: readonly { readonly process?: string; readonly value: number }[]
}

/** The rules on which courses differ, by keyword. The first choice is the default. */
export const DIAGRAM_CONVENTIONS = {
  ticks: ['all', 'no-receives', 'sends'],
  'receive-rule': ['max-first', 'tick-first'],
  broadcasts: ['complete', 'all', 'none'],
  'hold-back': ['none', 'fifo', 'causal'],
} as const

export type DiagramConvention = keyof typeof DIAGRAM_CONVENTIONS

export const isDiagramConvention = (word: string): word is DiagramConvention => Object.hasOwn(DIAGRAM_CONVENTIONS, word)

export interface SpaceTimeCase {
  readonly processes: readonly ParsedDiagramProcess[]
  /** In file order. */
  readonly messages: readonly ParsedDiagramMessage[]
  readonly cuts: readonly ParsedDiagramCut[]
  /** The orders of events to compare with happened-before. */
  readonly orders: readonly { readonly line: number; readonly events: readonly string[] }[]
  readonly settings: readonly ParsedDiagramSetting[]
  readonly conventions: Readonly<Partial<Record<DiagramConvention, { readonly line: number; readonly choice: string }>>>
  /** The process that starts a snapshot whose markers are not drawn. */
  readonly initiator?: { readonly line: number; readonly process: string } | undefined
}

export const getConvention = <Keyword extends DiagramConvention>({ conventions }: SpaceTimeCase, keyword: Keyword) =>
  (conventions[keyword]?.choice ?? DIAGRAM_CONVENTIONS[keyword][0]) as (typeof DIAGRAM_CONVENTIONS)[Keyword][number]

export interface DiagramEvent extends ParsedDiagramEvent {
  readonly process: number
  readonly processName: string
  /** The number of earlier events of the same process. */
  readonly index: number
  readonly previous: DiagramEvent | undefined
  readonly incoming: DiagramMessage | undefined
  readonly outgoing: readonly DiagramMessage[]
  /** The position on the time axis, from 1. */
  readonly column: number
}

export interface DiagramMessage {
  readonly send: DiagramEvent
  readonly receive: DiagramEvent | undefined
  readonly label: string | undefined
}

interface EventGraph {
  readonly rows: readonly (readonly DiagramEvent[])[]
  /** Row by row. */
  readonly events: readonly DiagramEvent[]
  /** Each event comes after its past. Events that are on a cycle, or after one, are missing. */
  readonly causalOrder: readonly DiagramEvent[]
  readonly byName: ReadonlyMap<string, DiagramEvent>
  /** Sorted by send, and then by receive. */
  readonly messages: readonly DiagramMessage[]
}

const getSuccessors = (rows: EventGraph['rows'], { outgoing, process, index }: DiagramEvent): DiagramEvent[] =>
  [...outgoing.map(({ receive }) => receive), rows[process]?.[index + 1]].filter((event) => event !== undefined)

export const getEventGraph = memoizeWeak((diagram: SpaceTimeCase): EventGraph => {
  const rows = diagram.processes.map(({ name: processName, events }, process) =>
    events.map(({ name, gap, inline }, index) => ({
      name,
      gap,
      process,
      processName,
      index,
      previous: undefined as DiagramEvent | undefined,
      incoming: undefined as DiagramMessage | undefined,
      outgoing: [] as DiagramMessage[],
      column: 0,
      ...(inline && { inline }),
    })),
  )
  const events = rows.flat()
  const byName = new Map(events.map((event) => [event.name, event]))
  const byReceive = new Map(diagram.messages.map((message) => [message.to, message]))
  for (const receive of events) {
    receive.previous = rows[receive.process]?.[receive.index - 1]
    const written = byReceive.get(receive.name)
    const send = written && byName.get(written.from)
    if (!send) continue
    receive.incoming = { send, receive, label: written.label }
    send.outgoing.push(receive.incoming)
  }
  for (const send of events)
    if (send.inline?.verb === 'send' && send.outgoing.length === 0)
      send.outgoing.push({ send, receive: undefined, label: send.inline.message })

  const causalOrder: DiagramEvent[] = []
  const placeIfReady = ({ name }: DiagramEvent) => {
    const event = byName.get(name)
    if (event?.column !== 0 || event.previous?.column === 0 || event.incoming?.send.column === 0) return
    event.column = 1 + Math.max((event.previous?.column ?? 0) + event.gap, event.incoming?.send.column ?? 0)
    causalOrder.push(event)
  }
  for (const [first] of rows) if (first) placeIfReady(first)
  for (const event of causalOrder) getSuccessors(rows, event).forEach(placeIfReady)
  return { rows, events, causalOrder, byName, messages: events.flatMap(({ outgoing }) => outgoing) }
})

/** Returns a shortest chain of process steps and messages, with both ends. */
export function findCausalPath(diagram: SpaceTimeCase, from: string, to: string): DiagramEvent[] | undefined {
  const { rows, byName } = getEventGraph(diagram)
  const first = byName.get(from)
  const parents = new Map<DiagramEvent, DiagramEvent | undefined>(first ? [[first, undefined]] : [])
  for (const event of parents.keys())
    for (const next of getSuccessors(rows, event)) if (!parents.has(next)) parents.set(next, event)
  const path: DiagramEvent[] = []
  for (let event = byName.get(to); event && parents.has(event); event = parents.get(event)) path.push(event)
  return path.length > 0 ? path.toReversed() : undefined
}

export function getSettingPerProcess(
  { processes, settings }: SpaceTimeCase,
  keyword: ParsedDiagramSetting['keyword'],
): number[] {
  const items = settings.flatMap((setting) => (setting.keyword === keyword ? setting.items : []))
  const values = new Map(items.map(({ process, value }) => [process, value]))
  return processes.map(({ name }) => values.get(name) ?? values.get(undefined) ?? (keyword === 'step' ? 1 : 0))
}

/** Returns how many events of each process a cut contains. */
export function countCutEventsPerProcess({ processes }: SpaceTimeCase, cut: ParsedDiagramCut): number[] {
  const names = new Set(cut.events)
  return processes.map(({ events }) => events.findLastIndex(({ name }) => names.has(name)) + 1)
}

/** Returns the last event that a cut contains on each process, where it contains any. */
export const getCutFrontier = (processes: SpaceTimeCase['processes'], counts: readonly number[]): string[] =>
  processes.flatMap(({ events }, process) => events[(counts[process] ?? 0) - 1]?.name ?? [])

export const isEventInsideCut = (counts: readonly number[], event: DiagramEvent | undefined): boolean =>
  event !== undefined && event.index < (counts[event.process] ?? 0)

/** Returns the messages that cross a cut. */
export function findCrossingMessages(diagram: SpaceTimeCase, counts: readonly number[]) {
  const { messages } = getEventGraph(diagram)
  return {
    orphans: messages.filter(
      ({ send, receive }) => isEventInsideCut(counts, receive) && !isEventInsideCut(counts, send),
    ),
    inTransit: messages.filter(
      ({ send, receive }) => isEventInsideCut(counts, send) && !isEventInsideCut(counts, receive),
    ),
  }
}

export function advancesLogicalClock(diagram: SpaceTimeCase, { incoming, outgoing }: DiagramEvent): boolean {
  const rule = getConvention(diagram, 'ticks')
  return rule === 'all' || outgoing.length > 0 || (rule === 'no-receives' && !incoming)
}

export const isMarkerMessage = ({ label }: DiagramMessage): boolean => label?.toLowerCase() === 'marker'

export const getTransferAmount = ({ label = '' }: DiagramMessage): number => (/^\d+$/.test(label) ? Number(label) : 0)

export const formatEventPath = (events: readonly { readonly name: string }[]): string =>
  events.map(({ name }) => name).join(' → ')

export const formatDiagramMessage = ({ send, receive }: DiagramMessage): string =>
  receive ? formatEventPath([send, receive]) : (send.inline?.message ?? send.name)

export const formatVectorTimestamp = (vector: readonly number[] = []): string => `[${vector.join(',')}]`
