import type { SendParams } from './protocol.ts'
import { ScheduledEvent, type SimulationState, type Held, type Envelope, type NodeRuntime } from './simulation-state.ts'
import { flowOf } from './links.ts'
import type { Link } from './links.ts'
import { isCut, isDuplicated, isLost, slownessOf, travelTime, wireTime, type BirthKey } from './network.ts'
import type { MessageId, Loss } from './trace.ts'

const BYTES = 200

/** Messages: sent, under way, delivered or gone. */

/** Puts a message on its way, and says what became of it; null if nobody has that name, which the sender never learns. */
export function send(core: SimulationState, shell: NodeRuntime, params: SendParams, cause: number): Envelope | null {
  const { message, bytes = BYTES } = params
  const to = core.index.get(params.to)
  if (to === undefined) return null
  core.messagesSent++
  core.bytesSent += bytes
  const link = core.links.get(shell.index, to, core.nodes)
  const flow = flowOf(link, message.type, core.plan.seed, shell.planned, core.nodeAt(to).planned)
  const key = flow.next(core.at)
  const doom = doomOf(core, link, shell.index, to, key, message.type)
  const parcel: Envelope = { from: shell.index, to, message, key, copy: 0, send: core.traced, doom }
  const leavesAt = departure(core, link, bytes)
  const arrivesAt = arrival(link, parcel, leavesAt)
  post(core, parcel, doom ? halfWay(core.at, arrivesAt) : arrivesAt, arrivesAt, cause)
  if (!doom && isDuplicated(link.params, key)) postCopy(core, parcel, 1, leavesAt, cause)
  return parcel
}

/** One more of the same, with a journey of its own from `leavesAt` on. */
export function postCopy(
  core: SimulationState,
  original: Envelope,
  copy: number,
  leavesAt: number,
  cause: number,
): void {
  const link = core.links.get(original.from, original.to, core.nodes)
  const parcel: Envelope = { ...original, copy, send: core.traced, doom: null }
  const arrivesAt = Math.max(core.at, arrival(link, parcel, leavesAt))
  post(core, parcel, arrivesAt, arrivesAt, cause)
}

function post(core: SimulationState, parcel: Envelope, endsAt: number, arrivesAt: number, cause: number): void {
  core.trace?.push({
    id: core.traced,
    at: core.at,
    step: core.steps,
    cause,
    kind: 'send',
    node: core.nodeAt(parcel.from).planned.id,
    birth: newBirth(core, parcel),
    message: parcel.message,
    arrivesAt,
  })
  core.traced++
  core.agenda.push(new ScheduledEvent(endsAt, core.seq++, 'message', parcel.to, parcel.send, parcel))
}

/** A cut is met half way, at the crack; chance strikes there too. The sender learns of neither. */
function doomOf(core: SimulationState, link: Link, from: number, to: number, key: BirthKey, type: string): Loss | null {
  if (!link.params.exists || isParted(core, from, to) || isCut(link.fault, type)) return 'blocked'
  return isLost(link.params, link.fault, key, 0, type) ? 'lost' : null
}

function isParted({ partition }: SimulationState, from: number, to: number): boolean {
  if (!partition) return false
  const a = partition.sideOf.get(from)
  const b = partition.sideOf.get(to)
  return a !== undefined && b !== undefined && a !== b
}

const halfWay = (from: number, to: number): number => from + Math.floor((to - from) / 2)

/** When all of it is on the wire. */
function departure(core: SimulationState, link: Link, bytes: number): number {
  const kbps = link.fault?.kbps ?? link.params.kbps
  if (kbps === undefined) return core.at
  link.wireFreeAt = Math.max(core.at, link.wireFreeAt) + wireTime(bytes, kbps)
  return link.wireFreeAt
}

function arrival(link: Link, { key, copy, message }: Envelope, leavesAt: number): number {
  const arrivesAt = leavesAt + travelTime(link.params, key, copy) + slownessOf(link.fault, message.type)
  if (!link.params.fifo) return arrivesAt
  link.lastArrival = Math.max(arrivesAt, link.lastArrival)
  return link.lastArrival
}

/** A recorded message has one birth for all that is recorded of it. */
export function birthOf(core: SimulationState, parcel: Envelope): MessageId {
  const sent = core.trace?.[parcel.send]
  return sent?.kind === 'send' ? sent.birth : newBirth(core, parcel)
}

const newBirth = (core: SimulationState, { from, to, message, key: { sentAt, k }, copy }: Envelope): MessageId => ({
  from: core.nodeAt(from).planned.id,
  to: core.nodeAt(to).planned.id,
  type: message.type,
  sentAt,
  k,
  copy,
})

export function gone(core: SimulationState, parcel: Envelope, why: Loss, progress: number, cause: number): void {
  core.trace?.push({
    id: core.traced,
    at: core.at,
    step: core.steps,
    cause,
    kind: 'gone',
    node: core.nodeAt(parcel.to).planned.id,
    birth: birthOf(core, parcel),
    message: parcel.message,
    send: parcel.send,
    why,
    progress,
  })
  core.traced++
}

export const progressOf = (core: SimulationState, due: ScheduledEvent): number => {
  const sentAt = due.parcel?.key.sentAt ?? core.at
  const end = due.parcel?.doom ? 0.5 : 1
  return due.at > sentAt ? Math.min(end, (end * (core.at - sentAt)) / (due.at - sentAt)) : end
}

/** A new cut stops what is under way; a message that is held is under way, one that waits at a slow node is not. */
export function stopBlocked(core: SimulationState, cause: number): void {
  const stopped = ({ parcel, slowed }: ScheduledEvent): boolean =>
    parcel !== null &&
    parcel.doom === null &&
    !slowed &&
    (isParted(core, parcel.from, parcel.to) ||
      isCut(core.links.get(parcel.from, parcel.to, core.nodes).fault, parcel.message.type))
  for (const due of core.agenda.remove((each) => each.kind === 'message' && stopped(each))) {
    if (due.parcel) gone(core, due.parcel, 'blocked', progressOf(core, due), cause)
  }
  const blocked = core.held.filter((held) => stopped(held.due))
  if (blocked.length === 0) return
  core.held = core.held.filter((held) => !stopped(held.due))
  for (const held of blocked) if (held.due.parcel) gone(core, held.due.parcel, 'blocked', heldProgress(held), cause)
}

export const heldProgress = ({ due, at, left }: Held): number => {
  const sentAt = due.parcel?.key.sentAt ?? at
  return at + left > sentAt ? (at - sentAt) / (at - sentAt + left) : 0
}
