import { chunkedPush } from '../../../../core/engine/chunked-list.ts'
import type { NodeId } from '../../../../core/engine/protocol.ts'
import { membersIn, termAt } from '../log.ts'
import { raft } from '../definitions.ts'
import type { Decision, Event, On, Server } from '../definitions.ts'
import { advanceCommitIndex, replicate, withOwn } from './committing.ts'

/** Cluster membership changes: Ongaro's thesis, chapter 4. */

const { note } = raft

/** An operator names all who shall be members: ids, as a list or with spaces between. */
export function reconfigure(server: Server, event: On<'op'>): Decision {
  const wanted = idsIn(event.op.value)
  if (!wanted.includes(server.self)) return { effects: [note('leaderMustStay')] }
  const asked = { patch: { wanted }, effects: [note('reconfigureAsked', { members: wanted.join(', ') })] }
  return goOnChanging(server, asked, event)
}

export const refuseReconfigure = (): Decision => ({ effects: [note('reconfigureRefused')] })

const idsIn = (value: unknown): readonly NodeId[] => {
  const text = Array.isArray(value) ? value.join(' ') : typeof value === 'string' ? value : ''
  return [...new Set(text.split(/[\s,]+/).filter((id) => id !== ''))]
}

/** After what was `made` of an event: the next change, if there is one to make and its time has come. */
export function goOnChanging(before: Server, made: Required<Decision>, event: Event): Required<Decision> {
  const server = { ...before, ...made.patch }
  const isCareful = event.config.rules['one-at-a-time']
  const members = isCareful ? oneStep(server) : server.wanted
  if (isSameSet(members, server.members)) return { ...made, patch: { ...made.patch, wanted: [] } }
  if (isCareful && !mayChange(server)) return made
  const { patch, effects } = change(server, members, event)
  return { patch: { ...made.patch, ...patch }, effects: [...made.effects, ...effects] }
}

/** §4.1: one server joins, or else one leaves. Any majority before then meets any majority after. */
function oneStep({ members, wanted }: Server): readonly NodeId[] {
  const joins = wanted.find((id) => !members.includes(id))
  if (joins !== undefined) return [...members, joins]
  const leaves = members.find((id) => !wanted.includes(id))
  return members.filter((id) => id !== leaves)
}

const isSameSet = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id))

/**
 * Not before the last change is committed (§4.1), nor before an entry of the leader's own term is: a change that an earlier leader left
 * behind could still come back (Ongaro, "Bug in single-server membership changes", 2015).
 */
const mayChange = ({ log, commitIndex, currentTerm }: Server): boolean =>
  termAt(log, commitIndex) === currentTerm && membersIn(log, commitIndex + 1) === undefined

/** The new configuration counts as soon as it is in the leader's log, also for its own entry. */
function change(server: Server, members: readonly NodeId[], { mono, config }: Event): Required<Decision> {
  const { currentTerm: term } = server
  const log = chunkedPush(server.log, { term, command: null, members })
  const carry = (values: readonly number[], ofNew: number) =>
    members.map((id) => values[server.members.indexOf(id)] ?? ofNew)
  const now = {
    log,
    members,
    place: members.indexOf(server.self),
    // A new server lacks everything.
    nextIndex: carry(server.nextIndex, 1),
    answeredAt: carry(server.answeredAt, mono),
  }
  const changed = { ...server, ...now }
  const matchIndex = withOwn(changed, carry(server.matchIndex, 0), log.length)
  const { commitIndex, store, effects } = advanceCommitIndex(changed, log, matchIndex, config)
  const patch = { ...now, matchIndex, commitIndex, store }
  const told = note('membersChanged', {
    index: log.length,
    members: members.join(', '),
    size: members.length,
  })
  return { patch, effects: [...replicate({ ...server, ...patch }, mono), told, ...effects] }
}
