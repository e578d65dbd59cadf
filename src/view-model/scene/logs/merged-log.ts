import type { Micros, NodeId, Op } from '../../../core/engine/protocol.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { LogOrder } from '../../../core/engine/scenario.ts'
import type { Moment, Timeline } from '../../../core/engine/timeline.ts'
import type { TraceEvent } from '../../../core/engine/trace.ts'
import { Clocks } from '../spacetime/clocks.ts'
import type { Relation } from '../spacetime/causal-cone.ts'
import { futureOf, Order, pastOf } from '../spacetime/happens-before.ts'
import { nameOf } from '../display-names.ts'
import { narrate, pillText, type Story } from '../narrate.ts'
import { requestText } from '../requests.ts'
import { strings } from './strings.ts'

/** What a server has written down, and all that is left of the run for those who come later. */
export interface LogLine {
  /** That of its event. */
  readonly id: number
  readonly node: NodeId
  /** What the clock of its writer showed. */
  readonly wall: Micros
  /** The request that it is about; left out: about none. */
  readonly request?: Op
}

/** The logs of all servers of a run. It learns as the run is played, and looks at each event once. */
export class LogBook {
  private readonly timeline: Timeline
  private readonly order: Order
  private readonly clocks: Clocks
  private readonly clients: ReadonlySet<NodeId>
  private readonly lines: LogLine[] = []
  /** By the id of an event: what was asked and has led to it. */
  private readonly requests: (Op | undefined)[] = []

  constructor(timeline: Timeline) {
    const { plan } = timeline
    this.timeline = timeline
    this.order = new Order(plan.script)
    this.clocks = new Clocks(plan)
    this.clients = new Set(plan.nodes.flatMap(({ id, client }) => (client ? [id] : [])))
  }

  /** All that had been written at a moment. */
  linesAt(moment: Moment, by: LogOrder): readonly LogLine[] {
    const { trace } = this.timeline
    const count = this.timeline.traceCount(moment)
    for (let id = this.order.size; id < count; id++) {
      const event = trace[id]
      if (event) this.learn(event)
    }
    return sorted(
      this.lines.filter(({ id }) => id < count),
      by,
    )
  }

  /** Of lines, by their ids, how each stands to one of them: whether one can have heard of the other. */
  around(line: number): (other: number) => Exclude<Relation, 'itself'> {
    const { trace } = this.timeline
    const stepOf = (id: number) => trace[id]?.step ?? -1
    const stepsOf = (events: ReadonlySet<number>) => new Set([...events].map(stepOf))
    // What a server does in one step it does at once: what it says then is no earlier than what it notes.
    let first = line
    while (first > 0 && stepOf(first - 1) === stepOf(line)) first--
    const past = stepsOf(pastOf(this.order, line))
    const future = stepsOf(futureOf(this.order, first))
    return (other) => {
      if (stepOf(other) === stepOf(line)) return this.isAbove(other, line) ? 'before' : 'after'
      return past.has(stepOf(other)) ? 'before' : future.has(stepOf(other)) ? 'after' : 'concurrent'
    }
  }

  private learn(event: TraceEvent): void {
    this.order.add(event)
    this.clocks.add(event)
    const request = this.requestOf(event)
    this.requests.push(request)
    if (!('node' in event) || !this.isWritten(event)) return
    const { id, node, at } = event
    const wall = at + this.clocks.offsetAt(node, at)
    const { trace } = this.timeline
    const above = this.lines.findLastIndex((line) => trace[line.id]?.step !== event.step || this.isAbove(line.id, id))
    this.lines.splice(above + 1, 0, { id, node, wall, ...(request && { request }) })
  }

  /** Of two lines of one step: what a server notes is why it answers as it does, though it may have answered first. */
  private isAbove(one: number, other: number): boolean {
    const answers = (id: number) => this.timeline.trace[id]?.kind === 'send'
    return answers(one) === answers(other) ? one < other : answers(other)
  }

  /** What a timer does, it does for nobody. */
  private requestOf(event: TraceEvent): Op | undefined {
    if (event.kind === 'call') return event.op
    return event.kind === 'timer' ? undefined : this.requests[event.cause]
  }

  /** Servers note what they decide and what they answer. Nobody notes that it has died, or what never reached it. */
  private isWritten(event: TraceEvent): boolean {
    switch (event.kind) {
      case 'note':
        return !this.clients.has(event.node)
      case 'start':
        return event.again && !this.clients.has(event.node)
      case 'send':
        return !this.clients.has(event.node) && this.clients.has(event.birth.to)
      default:
        return false
    }
  }
}

/**
 * By the times in the lines; or those of one request together, in the order in which each began, and last what is about none; or so
 * that all that has led to a line stands above it.
 */
function sorted(lines: readonly LogLine[], by: LogOrder): readonly LogLine[] {
  if (by === 'cause') return lines
  if (by === 'clock') return lines.toSorted((a, b) => a.wall - b.wall)
  const places = new Map<string, number>()
  for (const { request } of lines) if (request && !places.has(request.id)) places.set(request.id, places.size)
  const placeOf = ({ request }: LogLine) => places.get(request?.id ?? '') ?? places.size
  return lines.toSorted((a, b) => placeOf(a) - placeOf(b))
}

/** Of a run there is one. */
export const logBookOf = memoizeWeak((timeline: Timeline) => new LogBook(timeline))

/** A line in words: an answer with the request that it answers, everything else as the run tells it. */
export function lineText({ id, node, request }: LogLine, story: Story): string {
  const { plan, trace } = story
  const event = trace[id]
  if (event?.kind !== 'send' || !request) return event ? narrate(event, story) : ''
  return strings.answers({
    server: nameOf(plan, node),
    client: nameOf(plan, event.birth.to),
    request: requestText(request, plan),
    answer: pillText(event.message, plan),
  })
}
