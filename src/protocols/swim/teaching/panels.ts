import {
  defineMessageCards,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  type NodeId,
  type NodeState,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { getEntry, type Config, type Message, type NoteName, type On, type State, type Update } from '../member.ts'

/** Follows §3.1 and §4 of the SWIM paper. */
const text = `
# Failure detector
every protocol period                        @ on:periodTimeout routine
  if the last ping got no ack                @ line:unacked
    if its target is listed as alive, mark it suspect   @ note:suspects rule:suspect-first
    if its target is listed as alive, mark it dead   @ note:buries only:!suspect-first
  ping the next member, round-robin          @ send:ping show:nextTarget routine
    (a round includes one dead member, unlike in the paper)   @ line:deadTarget only:!deathIsFinal
on ping, send an ack                         @ on:ping routine
on ping timeout                              @ do:sendPingReqs routine
  send ping-req(target) to k members         @ send:pingReq show:helpers only:helpers
on ping-req(target), ping the target         @ on:pingReq send:ping show:requestedTarget
on ack                                       @ on:ack routine
  from the target: the probe succeeds        @ line:directAck routine
  relayed by a helper: it succeeds too       @ line:relayedAck show:relayedAck
  for a ping-req: relay the ack              @ send:ack show:asker
on suspicion timeout                         @ note:gaveUp
  mark the suspect dead                      @ show:confirmed

# Dissemination
piggyback the least-sent updates on every message   @ line:piggyback show:piggybacked routine
on an update about another member            @ line:update routine
  if its incarnation is higher, or equal and dead > suspect > alive   @ line:overrides only:!deathIsFinal
    store the update, and gossip it
    (in the paper, dead is final)            @ line:revives
  if it overrides the entry: dead is final, then the higher incarnation wins, then suspect > alive   @ line:overrides only:deathIsFinal
    store the update, and gossip it
on a new accusation against this member      @ line:accusation
  incarnation := the accused one + 1; gossip alive   @ show:refuted

## Joining
on start, list the initial members as alive  @ on:start routine
on hearing of a new member, add it           @ note:joins | note:heardOfNew
on joining, copy another member’s list       @ set:hasList only:listOnJoin

## Sparse networks (not in the paper)
probe, ask and time out only neighbors       @ line:neighbors show:neighbors routine
ignore a ping-req for a non-neighbor         @ on:pingReq !send:ping show:unreachableTarget
with each ack, send all changed entries      @ line:sendsChanges routine

## Requests
on Suspect, treat a neighbor as if its probe had failed   @ note:accuses show:accused
on a client request, count the members       @ on:request
`

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>

const values = {
  nextTarget: ({ after }: Step) => `the target is ${after.target}`,
  helpers(step: Step) {
    const helpers = getMessagesSentInStep(step, 'pingReq').map(({ to }) => to)
    return `target ${step.before.target}; sent to ${helpers.join(', ')}`
  },
  requestedTarget: ({ event }: Step<'pingReq'>) => `${event.from} asks about ${event.message.target}`,
  relayedAck: ({ event: { from, message } }: Step<'ack'>) => `${from} reached ${message.of}`,
  asker: ({ event: { message } }: Step<'ack'>) => `from ${message.of} to ${message.asker}`,
  confirmed: (step: Step) =>
    getNotesEmittedInStep(step, 'gaveUp')
      .map(({ peer, waitedMs }) => `no refutation from ${peer} for ${waitedMs} ms`)
      .join('; '),
  piggybacked({ effects }: Step) {
    const [first] = effects.flatMap(({ type, params }) => (type === 'send' ? [params.message as Message] : []))
    return first?.news.map(({ about, is }) => `${about} ${is}`).join(', ') || undefined
  },
  refuted: ({ before, after }: Step) => `incarnation goes from ${before.incarnation} to ${after.incarnation}`,
  neighbors: ({ before }: Step) => `neighbors: ${before.neighbors?.filter((id) => getEntry(before, id)).length}`,
  unreachableTarget: ({ node, event }: Step<'pingReq'>) => `${node} has no link to ${event.message.target}`,
  accused: (step: Step) =>
    getNotesEmittedInStep(step, 'accuses')
      .map(({ peer, what }) => `${peer} is now ${what}`)
      .join(),
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ deathIsFinal }: Config) => ({
    timing: 'asynchronous, so a live member can be declared dead',
    links: 'may lose, duplicate and reorder messages',
    failures: deathIsFinal ? 'crash-stop' : 'crash-recovery',
  }),
  text,
  values,
}

const MAX_COLUMNS = 6
const CELL_STATUS = { alive: 'plain', suspect: 'uncertain', dead: 'out' } as const

/** Returns the members to show as columns. In a large group, prefers those whose entries changed most recently. */
function getColumnMembers(servers: readonly NodeState<State>[]): readonly NodeId[] {
  const changedAt = new Map(servers.map(({ id }) => [id, -1]))
  for (const { context } of servers) {
    for (const [about, { since }] of Object.entries(context.changedEntries)) {
      changedAt.set(about, Math.max(changedAt.get(about) ?? 0, since))
    }
  }
  const shown = new Set(
    [...changedAt]
      .toSorted(([, a], [, b]) => b - a)
      .slice(0, MAX_COLUMNS)
      .map(([id]) => id),
  )
  return [...changedAt.keys()].filter((id) => shown.has(id))
}

function getEntryCell({ id, up, context }: NodeState<State>, about: NodeId): StateTableCell | null {
  if (up === 'down') return null
  if (about === id) return { text: 'self', detail: `inc ${context.incarnation}` }
  const entry = getEntry(context, about)
  if (!entry) return null
  const description = `${id} lists ${about} as ${entry.is}, with incarnation number ${entry.life}.`
  return { text: entry.is, detail: `inc ${entry.life}`, status: CELL_STATUS[entry.is], description }
}

function getMembershipTable({ servers }: StateTableInput<State>): StateTable {
  const members = getColumnMembers(servers)
  const isSparse = servers.some(({ context }) => context.neighbors)
  return {
    title:
      members.length < servers.length
        ? `Membership lists (${members.length} of ${servers.length} entries)`
        : 'Membership lists',
    columns: members.map((label) => ({ label })),
    rows: servers.map((server) => ({ label: server.id, cells: members.map((about) => getEntryCell(server, about)) })),
    footnote: isSparse
      ? 'Each row is one member’s list. Only neighbors are probed, so an unreachable member can stay “alive”.'
      : 'Each row is one member’s list. “inc” is the incarnation number.',
  }
}

function formatUpdates(updates: readonly Update[]): string {
  if (updates.length > 5) return `${updates.length} entries`
  return updates.map(({ about, is, life }) => `${is}(${about}, inc ${life})`).join(', ') || 'none'
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<State>) => [getMembershipTable(input)],
  messageFields: defineMessageCards<Message>({
    ping: ({ asker, news }) => ({ ...(asker !== null && { 'requested by': asker }), piggybacked: formatUpdates(news) }),
    pingReq: ({ target, news }) => ({ target, piggybacked: formatUpdates(news) }),
    ack: ({ of, asker, news, changes, list }) => ({
      target: of,
      ...(asker !== null && { 'requested by': asker }),
      piggybacked: formatUpdates(news),
      ...(changes && { 'changed entries': formatUpdates(changes) }),
      ...(list && { 'membership list': formatUpdates(list) }),
    }),
  }),
}
