import { msToMicros, type Micros, type NodeId, type Protocol } from '#engine/simulator/protocol.ts'
import type { LaneBarSpec } from '#engine/simulator/protocol/visuals.ts'
import type { TraceEvent, TraceEventOf } from '#engine/simulator/trace.ts'

/** An interval of one node, such as being in doubt or holding a lease. It has no `end` while it lasts. */
export interface LaneBar {
  readonly spec: LaneBarSpec
  readonly node: NodeId
  readonly start: TraceEvent
  /** The event that ends the bar, or only a time if its length was known at its start. */
  end?: { readonly id: number; readonly at: Micros }
}

/** Collects the intervals that a protocol declares in `laneBars`. */
export class LaneBarIndex {
  readonly all: LaneBar[] = []
  /** The notes that would have started a bar that was already open. */
  readonly repeats = new Set<number>()
  private open: LaneBar[] = []
  private readonly specs: readonly LaneBarSpec[]

  constructor({ laneBars = [] }: Protocol) {
    this.specs = laneBars
  }

  add(event: TraceEvent): void {
    if (event.kind !== 'note' && event.kind !== 'state' && event.kind !== 'start') return
    if (event.kind === 'note') this.addFinishedBars(event)

    for (const bar of this.open) if (bar.node === event.node && isEnd(bar, event)) bar.end = event
    this.open = this.open.filter(({ end }) => !end)

    for (const spec of this.specs) if (isStart(spec, event)) this.startBar(spec, event.node, event)
  }

  private startBar(spec: LaneBarSpec, node: NodeId, start: TraceEvent): void {
    const isRepeat = this.open.some((bar) => bar.spec === spec && bar.node === node && isAboutSame(bar, start))
    if (isRepeat) {
      this.repeats.add(start.id)
      return
    }

    const bar: LaneBar = { spec, node, start }
    const lengthMs = 'lastsMs' in spec && getNoteValue(start, spec.lastsMs)
    if (typeof lengthMs === 'number') bar.end = { id: -1, at: start.at + msToMicros(lengthMs) }
    else this.open.push(bar)
    this.all.push(bar)
  }

  private addFinishedBars(end: TraceEventOf<'note'>): void {
    for (const spec of this.specs) {
      const lengthMs = 'endsWith' in spec && spec.endsWith.includes(end.note) && end.values[spec.lastedMs]
      if (typeof lengthMs !== 'number') continue
      this.all.push({ spec, node: end.node, start: { ...end, id: -1, at: end.at - msToMicros(lengthMs) }, end })
    }
  }
}

const isWithin = (path: string, state: string): boolean => path === state || path.startsWith(`${state}.`)

const getNoteValue = (event: TraceEvent, name = '') => (event.kind === 'note' ? event.values[name] : undefined)

function isStart(spec: LaneBarSpec, event: TraceEvent): boolean {
  if (!('state' in spec)) return 'from' in spec && event.kind === 'note' && spec.from.includes(event.note)
  return event.kind === 'state' && isWithin(event.to, spec.state) && !isWithin(event.from, spec.state)
}

const isAboutSame = ({ spec, start }: LaneBar, event: TraceEvent): boolean =>
  'until' in spec && getNoteValue(event, spec.by) === getNoteValue(start, spec.by)

function isEnd(bar: LaneBar, event: TraceEvent): boolean {
  const { spec } = bar
  if (event.kind === 'start') return true
  if ('state' in spec) return event.kind === 'state' && !isWithin(event.to, spec.state)
  return 'until' in spec && event.kind === 'note' && spec.until.includes(event.note) && isAboutSame(bar, event)
}
