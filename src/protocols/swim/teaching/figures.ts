import {
  msToMicros,
  type FigureInput,
  type MatrixData,
  type NodeId,
  type NodeState,
  type Probe,
  type ProbeHop,
  type TraceEvent,
} from '#kit'
import { getEntry, listChangedEntries, type Config, type Message, type State } from '../member.ts'

/** The most events in which a probe is searched, which covers two periods of 128 members. */
const MAX_EVENTS = 4000
/** An indirect probe stays in the figure for this many periods. */
const SHOWN_PERIODS = 4
const MAX_DESCRIBED = 8

type Send = Extract<TraceEvent, { kind: 'send' }>

const isOwnPing = (message: Message): boolean => message.type === 'ping' && message.asker === null

/** Returns the member whose probe a message belongs to, and that probe's target. */
function getProbeEnds({ messageId: { from, to }, message: sent }: Send): readonly [NodeId, NodeId] | readonly [] {
  const message = sent as Message
  if (message.type === 'ping') return [message.asker ?? from, to]
  if (message.type === 'pingReq') return [from, message.target]
  return message.type === 'ack' ? [message.asker ?? to, message.of] : []
}

/** Returns the latest probe of the selected member, else of the latest to probe indirectly, else of the first member. */
function findProbe({ trace, eventCount, world, servers, selected, nameOf }: FigureInput): Probe | undefined {
  const periodUs = msToMicros((world.config as Config).periodMs)
  const events = trace
    .slice(Math.max(0, eventCount - MAX_EVENTS), eventCount)
    .filter(({ at }) => at >= world.at - SHOWN_PERIODS * periodUs)
  const sends = events.filter((event) => event.kind === 'send')
  const running = servers.flatMap(({ id, up }) => (up === 'up' ? id : []))
  const pings = sends.filter(({ node, message }) => running.includes(node) && isOwnPing(message as Message))
  const findOwnPing = (prober: NodeId | undefined, before = Infinity) =>
    pings.findLast(({ id, node }) => node === prober && id < before)
  const request = sends.findLast(({ message }) => message.type === 'pingReq')
  const first = findOwnPing(selected) ?? findOwnPing(request?.node, request?.id) ?? findOwnPing(running[0])
  if (!first) return undefined

  const { from: prober, to: target } = first.messageId
  const again = pings.find(({ id, node, messageId }) => id > first.id && node === prober && messageId.to === target)
  const arrived = new Set(events.flatMap((event) => (event.kind === 'deliver' ? event.send : [])))
  const lost = new Set(events.flatMap((event) => (event.kind === 'undelivered' ? event.send : [])))
  const hops = sends.flatMap((send): ProbeHop | [] => {
    const ends = getProbeEnds(send)
    if (send.id < first.id || send.id >= (again?.id ?? Infinity) || ends[0] !== prober || ends[1] !== target) return []
    const { type } = send.message as Message
    const { from, to } = send.messageId
    return {
      from,
      to,
      kind: type === 'pingReq' ? 'ping-req' : type,
      hasArrived: arrived.has(send.id),
      isLost: lost.has(send.id),
    }
  })
  const verb = first === findOwnPing(prober) ? 'probes' : 'probed'
  const way = hops.some(({ kind }) => kind === 'ping-req') ? ' indirectly' : ''
  return { title: `${nameOf(prober)} ${verb} ${nameOf(target)}${way}`, hops }
}

function matrix(input: FigureInput): MatrixData {
  const { nameOf } = input
  const servers = input.servers as readonly NodeState<State>[]
  // A member that has been removed from the cluster stays in the lists of the others.
  const ids = new Set([...(servers[0]?.context.members ?? []), ...servers.map(({ id }) => id)])
  const claims: string[] = []
  for (const { id, up, context } of servers) {
    for (const { about, is } of up === 'down' ? [] : listChangedEntries(context.changedEntries)) {
      ids.add(about)
      if (is !== 'alive' && claims.length < MAX_DESCRIBED) claims.push(`${nameOf(id)} lists ${nameOf(about)} as ${is}.`)
    }
  }
  const probe = findProbe(input)
  const beliefs = claims.join(' ') || 'No member lists another as suspect or dead.'
  return {
    description: probe ? `${probe.title}. ${beliefs}` : beliefs,
    members: [...ids].map((id) => ({ id, name: nameOf(id) })),
    rows: servers.map(({ id, up, context }) => ({
      observer: id,
      name: nameOf(id),
      getBelief: up === 'down' ? undefined : (member) => getEntry(context, member),
    })),
    probe,
  }
}

export const figures = { matrix }
