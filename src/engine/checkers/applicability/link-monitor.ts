import { isSameJsonValue } from '#engine/lib/json-equality.ts'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { msToMicros, type Message, type Micros, type NodeId } from '#engine/simulator/protocol.ts'
import { getRoundAt } from '#engine/simulator/protocol/round-schedule.ts'
import type { MessageId, TraceEvent, TraceEventOf } from '#engine/simulator/trace.ts'
import { formatMicrosAsMs } from '../verdict-text.ts'
import { getActiveFaultsAfter, NO_FAULTS } from './active-faults.ts'
import { isTraitor, tolerates, type Departure, type Horizon, type RunFacts } from './departures.ts'

type Send = TraceEventOf<'send'>

/** A message in flight, and the bound on its delay when it was sent. */
interface Flight {
  readonly send: Send
  readonly maxDelayMs: number
  /** A clause on the partition or cut link that stopped the message on its reliable link before its deadline. */
  obstacle?: string | undefined
}

const getDeadline = ({ send, maxDelayMs }: Flight): Micros => send.at + msToMicros(maxDelayMs)

/** Finds the messages that were lost, late, early, duplicated, reordered or altered, although the model rules that out. */
export class LinkMonitor {
  private readonly facts: RunFacts
  private readonly hasLink: (from: string, to: string) => boolean
  private readonly flights = new Map<number, Flight>()
  /** The content of every message as it was first sent. A duplicate can be the copy of an altered message. */
  private readonly originals = new WeakSet<Message>()
  /** For each link, the messages in flight in the order in which they were sent, without duplicates. */
  private readonly queues = new Map<string, Set<Send>>()
  /** The trace id of the latest `crash`, which loses the messages in flight to the nodes that it does not reach. */
  private crashId: number | undefined
  private usedMissingLink = false
  /** Only the partition and the cut links are tracked. */
  private faults = NO_FAULTS

  constructor(facts: RunFacts, hasLink: LinkMonitor['hasLink']) {
    this.facts = facts
    this.hasLink = hasLink
  }

  add(event: TraceEvent): void {
    switch (event.kind) {
      case 'script':
        return this.addScriptEvent(event)
      case 'stall':
        return this.addStall(event)
      case 'send':
        return this.addSend(event)
      case 'deliver':
      case 'undelivered':
        return this.endFlight(event)
    }
  }

  /** Returns the departures of the messages that are still in flight, and had to arrive by the time `until`. */
  findOverdue(until: Micros): readonly Departure[] {
    return [...this.flights.values()].flatMap((flight) =>
      getDeadline(flight) <= until ? this.toLateMessage(flight) : [],
    )
  }

  private addScriptEvent({ id, line, applied, nodes }: TraceEventOf<'script'>): void {
    const entry = this.facts.plan.script[line]
    if (entry?.do === 'crash') this.crashId = id
    if (entry && applied) this.addIntervention(entry, nodes)
  }

  /** `nodes` are the nodes that the entry names, in order. The entry itself may name roles, such as `@leader`. */
  private addIntervention(entry: Intervention, nodes: readonly NodeId[]): void {
    if (entry.do === 'heal' || entry.do === 'cut') this.faults = getActiveFaultsAfter(entry, this.faults)
    if (entry.do !== 'partition') return

    const unassigned = [...nodes]
    const sides = entry.sides.map((side) => unassigned.splice(0, side.length))
    this.faults = getActiveFaultsAfter({ ...entry, sides }, this.faults)
  }

  private addSend(send: Send): void {
    const isOriginal = send.messageId.copy === 0
    if (isOriginal) {
      this.originals.add(send.message)
      this.getQueue(send).add(send)
    }

    const { maxDelayMs = Infinity } = this.facts.model
    const isBounded = isOriginal && this.isBetweenServers(send)
    this.flights.set(send.id, { send, maxDelayMs: isBounded ? maxDelayMs : Infinity })
  }

  private endFlight(event: TraceEventOf<'deliver' | 'undelivered'>): void {
    const flight = this.flights.get(event.send)
    if (!flight) return

    this.flights.delete(event.send)
    this.getQueue(flight.send).delete(flight.send)

    if (event.at > getDeadline(flight)) this.facts.departures.push(this.toLateMessage(flight))
    if (event.kind === 'deliver') return this.checkDelivery(event, flight)

    const isLostByLink = event.why !== 'refused' && event.cause !== this.crashId
    if (isLostByLink) this.checkLoss(event, flight, this.whyLost(event))
  }

  private addStall({ at, send, messageId }: TraceEventOf<'stall'>): void {
    const flight = this.flights.get(send)
    if (flight && at <= getDeadline(flight)) flight.obstacle ??= this.describeObstacle(messageId)
  }

  private describeObstacle({ from, to, type }: MessageId): string | undefined {
    const { sides, lasting } = this.faults
    const ownSides = sides.filter((side) => side.includes(from) || side.includes(to))
    if (ownSides.length === 2) return `a partition separated ${from} from ${to}`

    const isCut = lasting.some((fault) => {
      if (fault.do !== 'cut' || (fault.type ?? type) !== type) return false
      return (fault.from === from && fault.to === to) || (!fault.oneWay && fault.from === to && fault.to === from)
    })
    return isCut ? `the link from ${from} to ${to} was cut` : undefined
  }

  private getQueue({ messageId: { from, to } }: Send): Set<Send> {
    const queue = this.queues.get(`${from} ${to}`) ?? new Set()
    this.queues.set(`${from} ${to}`, queue)
    return queue
  }

  private isBetweenServers({ messageId: { from, to } }: Send): boolean {
    return this.facts.servers.has(from) && this.facts.servers.has(to)
  }

  private describe({ messageId: { from, to, type }, at }: Send): string {
    const name = this.facts.protocol.idLabels?.messages?.[type] ?? type
    return `the ${name} message that ${from} sent to ${to} at ${formatMicrosAsMs(at)}`
  }

  private whyLost({ why, messageId: { from, to } }: TraceEventOf<'undelivered'>): string {
    if (why !== 'blocked') return `was ${why}`
    return this.hasLink(from, to)
      ? 'was lost because the network was partitioned'
      : 'was lost because they have no link'
  }

  private toLateMessage(flight: Flight): Departure {
    const { send, maxDelayMs } = flight
    const { from, to } = send.messageId
    const at = getDeadline(flight)
    const text = flight.obstacle
      ? `${flight.obstacle}, although every message must arrive within ${maxDelayMs} ms`
      : `${this.describe(send)} took longer than ${maxDelayMs} ms`
    return {
      kind: 'late',
      at,
      step: 0,
      text,
      isExcused: (until) =>
        [from, to].some((node) => isTraitor(this.facts, node, until)) ||
        (this.facts.outages.get(to) ?? []).some((outage) => outage.at <= at && outage.endsAt > until),
    }
  }

  private checkDelivery(event: TraceEventOf<'deliver'>, flight: Flight): void {
    const { model, protocol, config } = this.facts
    const { send } = flight

    const isAltered = !this.originals.has(send.message) || !isSameJsonValue(event.message, send.message)
    if (isAltered && protocol.verifies?.(send.message, config))
      return this.checkLoss(event, flight, 'was altered, and therefore discarded')
    if (isAltered) this.reportDelivery(event, 'tamper', send, 'was altered')
    if (!this.isBetweenServers(send)) return

    if (send.messageId.copy > 0) {
      if (!tolerates(model, 'duplicate')) this.reportDelivery(event, 'duplicate', send, 'was a duplicate')
      return
    }

    this.checkMinDelay(event, send)
    if (model.fifo) this.checkOrder(event, send)
  }

  private checkMinDelay(delivery: Horizon, send: Send): void {
    const minDelayMs = this.facts.model.minDelaysMs?.[send.messageId.type] ?? 0
    const delay = delivery.at - send.at
    if (delay >= msToMicros(minDelayMs)) return

    const what = `took ${formatMicrosAsMs(delay)}, less than the minimum of ${minDelayMs} ms`
    this.reportDelivery(delivery, 'early', send, what)
  }

  /** The harm can be done before the overtaken message arrives. */
  private checkOrder(delivery: Horizon, send: Send): void {
    const [oldest] = this.getQueue(send)
    if (oldest && oldest.id < send.id)
      this.reportDelivery(delivery, 'order', oldest, 'was overtaken by a later message, so the link is not FIFO')
  }

  private reportDelivery({ at, step }: Horizon, kind: string, send: Send, what: string): void {
    const { facts } = this
    const { from, to } = send.messageId
    const isExcused = (until: Micros) => isTraitor(facts, from, until) || isTraitor(facts, to, until)
    facts.departures.push({ kind, at, step, text: `${this.describe(send)} ${what}`, isExcused })
  }

  private checkLoss({ at, step }: Horizon, flight: Flight, what: string): void {
    const { facts } = this
    const { send } = flight
    const { from, to, copy } = send.messageId
    const text = `${this.describe(send)} ${what}`
    if (!tolerates(facts.model, 'drop') && this.isBetweenServers(send) && copy === 0)
      facts.departures.push({ kind: 'loss', at, step, text, isExcused: (until) => this.isLostInCrash(flight, until) })
    else if (!this.usedMissingLink && !this.hasLink(from, to)) {
      this.usedMissingLink = true
      facts.departures.push({ kind: 'progress', at, step, text, breaks: 'progress' })
    }
  }

  /** Returns true if the message could also have been lost because one end of its link crashed by the time `until`. */
  private isLostInCrash(flight: Flight, until: Micros): boolean {
    const { facts } = this
    const { model, protocol, config, outages } = facts
    const { send } = flight
    const { from, to } = send.messageId
    if (isTraitor(facts, from, until) || isTraitor(facts, to, until)) return true
    const [ofSender = [], ofReceiver = []] = [from, to].map((node) =>
      outages.get(node)?.filter(({ at, endsAt }) => at <= until && endsAt > send.at),
    )
    // Without a bound on the delay, the message could have been in flight until the crash.
    if (model.maxDelayMs === undefined && !model.fifo) return ofSender.length + ofReceiver.length > 0
    if (ofReceiver.some(({ at }) => at <= (model.fifo ? send.arrivesAt : getDeadline(flight)))) return true
    const rounds = protocol.rounds?.(config)
    return ofSender.some(({ at, lastStep }) =>
      rounds ? getRoundAt(rounds, at) === getRoundAt(rounds, send.at) : lastStep === send.step,
    )
  }
}
