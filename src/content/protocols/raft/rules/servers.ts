import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId } from '../../../../core/engine/protocol.ts'
import { highestReachedByMajority } from '../../../../core/protocol-kit/quorum.ts'
import { entryAt, isListedIn, membersIn } from '../log.ts'
import type { Log } from '../log.ts'
import { apply, emptyStore } from '../store.ts'
import type { Answer, Store } from '../store.ts'
import { raft } from '../definitions.ts'
import type { Config, Decision, Event, On, Rpc, Server } from '../definitions.ts'

/** Figure 2, Rules for Servers: All Servers. */

const { note, startTimer } = raft

export const electionTimer = ({ electionTimeoutMs: [min, max] }: Config): EngineEffect =>
  startTimer('election', min, max)

/**
 * A server that had a life before may have answered a leader just before it ended: it behaves as if it had heard one now, so that
 * nobody's lease is cut short by a restart.
 */
export function begin(server: Server, { mono, config }: On<'start'>): Decision {
  const { currentTerm: term, log } = server
  const isNew = term === 0 && log.length === 0
  const standing = isOutsider(server) ? [note('waitsToJoin')] : []
  if (isNew) return { patch: { startedAt: mono }, effects: [electionTimer(config), ...standing] }
  return {
    patch: { heardAt: mono, startedAt: mono },
    effects: [electionTimer(config), note('recovered', { term, entries: log.length })],
  }
}

// ------------------------------------------------------------- terms

/**
 * If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower (§5.1). A new term begins without a
 * vote and without a known leader.
 */
export function adoptTerm(server: Server, event: On<Rpc['type']>): Decision {
  if (!containsHigherTerm(server, event)) return {}
  const { type, from, message } = event
  const { term } = message
  // Of a request, whoever answers it tells.
  const isResponse = type === 'requestVoteReply' || type === 'appendEntriesReply'
  return {
    patch: { currentTerm: term, votedFor: null, leader: null, ballots: [] },
    effects: isResponse ? [note('newerTermSeen', { from, term }, 'routine')] : [],
  }
}

/** For whoever answers a request: by then the server is in the request's term, if that is the higher one. */
export const havingAdoptedTerm =
  <E extends On<Rpc['type']>>(answer: (server: Server, event: E) => Decision) =>
  (server: Server, event: E): Decision => {
    if (!containsHigherTerm(server, event)) return answer(server, event)
    const { patch } = adoptTerm(server, event)
    const answered = answer({ ...server, ...patch }, event)
    return { ...answered, patch: { ...patch, ...answered.patch } }
  }

/** With the rule off, a leader or candidate takes the term over and stays what it is. */
export const mustStepDown = (server: Server, event: On<Rpc['type']>): boolean =>
  event.config.rules['step-down-on-higher-term'] && containsHigherTerm(server, event)

export function containsHigherTerm(server: Server, event: On<Rpc['type']>): boolean {
  if (event.message.term <= server.currentTerm) return false
  switch (event.type) {
    // A pre-vote, and its grant, name a term that nobody has entered yet (thesis §9.6).
    case 'requestVote':
      return !event.message.preVote && !ignoresCandidates(server, event)
    case 'requestVoteReply':
      return !(event.message.preVote && event.message.granted)
    default:
      return true
  }
}

// ------------------------------------------------------------- the leader, as far as it is heard

/**
 * §6, thesis §4.2.3: while a leader is heard, candidates are ignored, so that a server that was cut off cannot unseat it. Leases
 * rest on it too (thesis §6.4.1).
 */
export function ignoresCandidates(server: Server, event: Event): boolean {
  const { checkQuorum, readMode } = event.config
  return (checkQuorum || readMode === 'lease') && hearsLeader(server, event)
}

/** Within the shortest election timeout, in which nobody can rightly have another leader (§6). */
export const hearsLeader = (server: Server, event: Event): boolean =>
  silence(server, event) < msToMicros(event.config.electionTimeoutMs[0])

/** Thesis §6.2: a leader that is cut off from a majority steps down. */
export const lostTouchWithMajority = (server: Server, event: Event): boolean =>
  event.config.checkQuorum && silence(server, event) > msToMicros(event.config.electionTimeoutMs[1])

/** As it is told: at most since the server has been up, and has not led itself. */
export function silenceMs(server: Server, event: Event): number {
  const { startedAt, ledUntil } = server
  return Math.round(microsToMs(Math.min(silence(server, event), event.mono - Math.max(startedAt, ledUntil))))
}

/** How long ago a leader was heard; a leader asks itself since when a majority follows it. Infinity: never. */
function silence(server: Server, { mono }: Event): Micros {
  const leads = server.answeredAt.length > 0
  const at = leads ? followedAt(server) : (server.heardAt ?? -Infinity)
  return Math.max(0, mono - at)
}

/** At this time of its own clock a leader was still followed by a majority: it sent what that majority has answered. */
export const followedAt = ({ answeredAt }: Server): Micros => highestReachedByMajority(answeredAt)

// ------------------------------------------------------------- members

/** §4.1: a server uses the latest configuration in its log, committed or not. Entries before `from` are as they were. */
export function configured({ self, members, present }: Server, log: Log, from: number): Partial<Server> {
  const latest = membersIn(log, from) ?? (from === 1 ? present : members)
  return latest === members ? {} : { members: latest, place: latest.indexOf(self) }
}

/** A server that is to join later waits until the log names it. A leader never removes itself, so no outsider is needed (§4.2.2). */
export const isOutsider = ({ place }: Server): boolean => place < 0

export const wasTakenOut = ({ members, present, log }: Server, id: NodeId): boolean =>
  !members.includes(id) && (present.includes(id) || isListedIn(log, id))

export const waitToJoin = (_server: Server, { config }: Event): Decision => ({
  effects: [electionTimer(config)],
})

// ------------------------------------------------------------- applying

/** How far a server has committed and applied by now, and what follows from it. */
export interface Applied {
  readonly commitIndex: number
  readonly store: Store
  readonly effects: readonly EngineEffect[]
  /** What a leader tells its clients, in the order of the log. */
  readonly answers: readonly ToTell[]
}

interface ToTell {
  readonly client: NodeId
  readonly id: string
  readonly answer: Answer
}

const NONE: readonly never[] = []

/** If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine (§5.3). */
export function applyUpTo(server: Server, log: Log, index: number, { rules }: Config): Applied {
  const { commitIndex } = server
  let { store } = server
  if (index <= commitIndex) return { commitIndex, store, effects: NONE, answers: NONE }
  const once = rules['apply-once']
  const answers: ToTell[] = []
  const effects: EngineEffect[] = []
  for (let next = commitIndex + 1; next <= index; next++) {
    const command = entryAt(log, next)?.command
    if (!command) continue
    const { client, id } = command
    const { store: after, answer, again } = apply(store, next, command, once)
    store = after
    if (client === null) continue
    if (again) effects.push(tellRepetition(server, client, next, once))
    if (answer) answers.push({ client, id, answer })
  }
  return { commitIndex: index, store, effects, answers }
}

/** What a leader erases after it was applied, which takes a rule that is off, leaves the state machine too: that follows from the log alone. */
export function withoutErased(server: Server, kept: Log, config: Config): Server {
  if (server.commitIndex <= kept.length) return server
  const anew = { ...server, commitIndex: 0, store: emptyStore }
  const { commitIndex, store } = applyUpTo(anew, kept, kept.length, config)
  return { ...server, commitIndex, store }
}

/** Each server meets it; the leader tells it. */
function tellRepetition({ self, leader }: Server, client: NodeId, index: number, once: boolean): EngineEffect {
  if (leader !== self) return note(once ? 'appliedOnce' : 'appliedAgain', { client, index }, 'routine')
  return once ? note('appliedOnce', { client, index }) : note('appliedAgain', { client, index }, 'surprising')
}
