import {
  chunkedAt as itemAt,
  emptyChunkedList,
  chunkedPush,
  chunkedReplace,
} from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  StepInfo,
  Invariant,
  Metric,
  Micros,
  NodeId,
  NodeState,
  Violation,
} from '../../../core/engine/protocol.ts'
import { electionSafetyInvariant } from '../../../core/protocol-kit/election-safety.ts'
import { entryAt, firstDifference, isSameEntry, spoken, termAt } from './log.ts'
import type { Entry } from './log.ts'
import type { Server } from './definitions.ts'

/** The five properties of Figure 3. Each step looks only at what the server that was touched has changed. */

type Shown = NodeState<Server>
type Verdict<H> = { readonly state: H; readonly violation?: Violation }

const leads = ({ leaf }: Shown): boolean => leaf.path === 'leader'

const tookOffice = (before: Shown, after: Shown): boolean =>
  leads(after) && (!leads(before) || before.context.currentTerm !== after.context.currentTerm)

const told = ({ term, command, members }: Entry): string =>
  members
    ? `the members ${members.join(', ')} of term ${term}`
    : command === null
      ? `the no-op of term ${term}`
      : `"${spoken(command)}" of term ${term}`

const toldAt = (entry: Entry | undefined): string => (entry ? told(entry) : 'nothing')

// ------------------------------------------------------------- election safety

const oneLeaderPerTerm = electionSafetyInvariant<Server>({
  id: 'one-leader-per-term',
  title: 'Election safety: at most one leader in a term',
  getClaimedTerm: (before, after) => (tookOffice(before, after) ? after.context.currentTerm : undefined),
  verbPhrase: 'led term',
  isResolved: ({ entries }, before, after) =>
    entries?.[0] === `term ${before.context.currentTerm}` &&
    leads(before) &&
    (!leads(after) || tookOffice(before, after)),
})

// ------------------------------------------------------------- leader append-only

const leaderAppendOnly: Invariant<null, Server> = {
  id: 'leader-append-only',
  title: 'A leader never overwrites or deletes entries of its log',
  start: () => null,
  step(h, _event, before, after) {
    const { log } = before.context
    if (log === after.context.log || !leads(before) || !leads(after)) return { state: h }
    const index = firstDifference(log, after.context.log)
    if (index > log.length) return { state: h }
    const [was, is] = [entryAt(log, index), entryAt(after.context.log, index)]
    const why = `${after.id} led and yet changed its own entry ${index} from ${toldAt(was)} to ${toldAt(is)}.`
    return { state: h, violation: { why, nodes: [after.id], entries: [`entry ${index}`] } }
  },
}

// ------------------------------------------------------------- log matching

/** The entry that it was about has been erased. */
function isErased({ entries }: Violation, before: Shown, after: Shown): boolean {
  const [old, log] = [before.context.log, after.context.log]
  if (old === log) return false
  for (let index = firstDifference(old, log); index <= old.length; index++)
    if (entries?.[0] === `entry ${index}`) return true
  return false
}

/** An entry as it was first seen, and what preceded it there. Equal indexes and terms must agree in both. */
interface Sighting {
  readonly node: NodeId
  readonly entry: Entry
  readonly prevTerm: number
}
/** For each index the entries seen there, one for each term. */
type Sightings = ChunkedList<readonly Sighting[]>

/**
 * Only the link from each entry to the one before is compared: by induction, two logs with an equal entry then agree in all that
 * precede it.
 */
function sighted(h: Sightings, { id, context: { log } }: Shown, from: number): Verdict<Sightings> {
  let sightings = h
  let violation: Violation | undefined
  for (let index = from; index <= log.length; index++) {
    const entry = entryAt(log, index)
    if (!entry) break
    const prevTerm = termAt(log, index - 1)
    const there = itemAt(sightings, index - 1) ?? []
    const known = there.find((each) => each.entry.term === entry.term)
    if (!known) {
      const seen = [...there, { node: id, entry, prevTerm }]
      sightings = index > sightings.length ? chunkedPush(sightings, seen) : chunkedReplace(sightings, index - 1, seen)
    } else if (known.prevTerm !== prevTerm || !isSameEntry(known.entry, entry)) {
      violation ??= mismatch(known, { node: id, entry, prevTerm }, index)
    }
  }
  return violation ? { state: sightings, violation } : { state: sightings }
}

function mismatch(first: Sighting, second: Sighting, index: number): Violation {
  const differ = isSameEntry(first.entry, second.entry)
    ? `but the entries before it were of terms ${first.prevTerm} and ${second.prevTerm}`
    : `but one was ${told(first.entry)} and the other ${told(second.entry)}`
  const who = first.node === second.node ? `${first.node} twice` : `${first.node} and ${second.node} both`
  return {
    why: `${who} held an entry ${index} of term ${second.entry.term}, ${differ}.`,
    nodes: [first.node, second.node],
    entries: [`entry ${index}`],
  }
}

const logMatching: Invariant<Sightings, Server> = {
  id: 'log-matching',
  title: 'Logs with an equal entry are equal up to it',
  start: () => emptyChunkedList(),
  step(h, { type }, before, after) {
    // A server starts with the log on its disk, which the scenario may have given to it.
    if (type === 'start') return sighted(h, after, 1)
    const [old, log] = [before.context.log, after.context.log]
    return old === log ? { state: h } : sighted(h, after, firstDifference(old, log))
  },
  isResolved: isErased,
}

// ------------------------------------------------------------- leader completeness

interface Committed {
  /** Each entry as the first server committed it, with the term of that server. */
  readonly entries: ChunkedList<{ readonly entry: Entry; readonly term: number }>
  /** Whoever led the highest term, with the log that it was elected with. */
  readonly latest: Shown | null
}

const leaderCompleteness: Invariant<Committed, Server> = {
  id: 'leader-completeness',
  title: 'What is committed is in the log of every later leader',
  start: () => ({ entries: emptyChunkedList(), latest: null }),
  step(h, _event, before, after) {
    const { state: elected, violation } = tookOffice(before, after) ? seated(h, after) : { state: h }
    const next = after.context.commitIndex > before.context.commitIndex ? committed(elected, after) : { state: elected }
    const first = violation ?? next.violation
    return first ? { state: next.state, violation: first } : { state: next.state }
  },
}

function seated(h: Committed, leader: Shown): Verdict<Committed> {
  const { currentTerm: term } = leader.context
  const latest = h.latest && h.latest.context.currentTerm > term ? h.latest : leader
  const violation = lacking(h.entries, 1, leader)
  return violation ? { state: { ...h, latest }, violation } : { state: { ...h, latest } }
}

function committed(h: Committed, { context: { log, commitIndex, currentTerm: term } }: Shown): Verdict<Committed> {
  let { entries } = h
  for (let index = entries.length + 1; index <= commitIndex; index++) {
    const entry = entryAt(log, index)
    if (entry) entries = chunkedPush(entries, { entry, term })
  }
  if (entries === h.entries) return { state: h }
  const next = { ...h, entries }
  const violation = h.latest && lacking(entries, h.entries.length + 1, h.latest)
  return violation ? { state: next, violation } : { state: next }
}

/**
 * Reports the first entry from index `from` on that was committed before the leader's term and is not in its log. Every entry is compared,
 * because Log Matching may be violated too.
 */
function lacking(
  entries: Committed['entries'],
  from: number,
  { id, context: { log, currentTerm: term } }: Shown,
): Violation | undefined {
  for (let index = from; index <= entries.length; index++) {
    const [was, is] = [itemAt(entries, index - 1), entryAt(log, index)]
    if (!was || was.term >= term || isSameEntry(was.entry, is)) continue
    return {
      why: `Entry ${index} was committed as ${told(was.entry)}, but ${id} led the later term ${term} with ${toldAt(is)} there.`,
      nodes: [id],
      entries: [`entry ${index}`],
    }
  }
  return undefined
}

// ------------------------------------------------------------- state machine safety

/** What was applied at each index first, and by whom. */
type AppliedFirst = ChunkedList<{ readonly node: NodeId; readonly entry: Entry }>

const stateMachineSafety: Invariant<AppliedFirst, Server> = {
  id: 'state-machine-safety',
  title: 'No two servers apply different entries at the same index',
  start: () => emptyChunkedList(),
  step(h, _event, before, { id, context: { log, commitIndex } }) {
    let applied = h
    // A server whose applied entries are overwritten applies the new ones in the same step.
    const changed = before.context.log === log ? Infinity : firstDifference(before.context.log, log)
    for (let index = Math.min(before.context.commitIndex + 1, changed); index <= commitIndex; index++) {
      const entry = entryAt(log, index)
      if (!entry) break
      const first = itemAt(applied, index - 1)
      if (!first) applied = chunkedPush(applied, { node: id, entry })
      else if (!isSameEntry(first.entry, entry)) {
        const why = `At index ${index}, ${first.node} applied ${told(first.entry)}, but ${id === first.node ? 'later it' : id} applied ${told(entry)}.`
        return { state: applied, violation: { why, nodes: [first.node, id], entries: [`entry ${index}`] } }
      }
    }
    return { state: applied }
  },
  isResolved: isErased,
}

export const invariants = [oneLeaderPerTerm, leaderAppendOnly, logMatching, leaderCompleteness, stateMachineSafety]

// ------------------------------------------------------------- elections

const termsSeen: Metric<number, Server> = {
  id: 'termsSeen',
  title: 'Terms',
  unit: 'terms',
  start: () => 0,
  step: (highest, _event, _before, after) => Math.max(highest, after.context.currentTerm),
  value: (highest) => highest,
}

/** Terms in which somebody stood for election and nobody won; the present one counts once a later one has begun. */
interface Elections {
  readonly term: number
  readonly won: boolean
  readonly splits: number
  /** Terms that this election has taken so far, and that the last one took until somebody led. */
  readonly rounds: number
  readonly decidedAfter: number
}

function electionStep(h: Elections, _event: StepInfo, before: Shown, after: Shown): Elections {
  const wins = leads(after) && !leads(before)
  if (!wins && after.leaf.path !== 'candidate') return h
  const { currentTerm: term } = after.context
  const stood = term > h.term ? nextTerm(h, term) : h
  return wins ? { ...stood, won: stood.won || term === stood.term, rounds: 0, decidedAfter: stood.rounds } : stood
}

const nextTerm = (h: Elections, term: number): Elections => ({
  ...h,
  term,
  won: false,
  splits: h.won || h.term === 0 ? h.splits : h.splits + 1,
  rounds: h.rounds + 1,
})

const noElections: Elections = { term: 0, won: false, splits: 0, rounds: 0, decidedAfter: 0 }

const splitVotes: Metric<Elections, Server> = {
  id: 'splitVotes',
  unit: 'terms',
  start: () => noElections,
  step: electionStep,
  value: ({ splits }) => splits,
}

/** Of the election under way, or else of the last one. */
const electionRounds: Metric<Elections, Server> = {
  id: 'electionRounds',
  title: 'Terms that an election took',
  unit: 'terms',
  start: () => noElections,
  step: electionStep,
  value: ({ rounds, decidedAfter }) => (rounds > 0 ? rounds : decidedAfter),
  lowerBound: ({ rounds }) => (rounds > 0 ? rounds : null),
}

// ------------------------------------------------------------- replication

/** Answers that made a leader go back by one entry (§5.3). */
const rejections: Metric<number, Server> = {
  id: 'rejections',
  title: 'Refusals that sent the leader back an entry',
  unit: 'answers',
  start: () => 0,
  step: (count, { type }, before, after) =>
    type === 'appendEntriesReply' && leads(before) && leads(after) && wentBack(before.context, after.context)
      ? count + 1
      : count,
  value: (count) => count,
}

const wentBack = (before: Server, after: Server): boolean =>
  before.nextIndex !== after.nextIndex && after.nextIndex.some((next, member) => next < (before.nextIndex[member] ?? 0))

/** What leaders appended that no client asked for: their no-ops, and lists of members. */
const entriesWithoutClient: Metric<number, Server> = {
  id: 'entriesWithoutClient',
  title: 'Entries that no client asked for',
  unit: 'entries',
  start: () => 0,
  step(count, _event, before, after) {
    const { log } = after.context
    if (log === before.context.log || !leads(after)) return count
    return entryAt(log, log.length)?.command === null ? count + 1 : count
  },
  value: (count) => count,
}

/** From taking office until the entries that the new leader found uncommitted in its log are committed; of the last such leader. */
interface OldEntries {
  readonly waiting: { readonly node: NodeId; readonly index: number; readonly since: Micros } | null
  readonly took: Micros | null
}

function oldEntriesStep(h: OldEntries, { at }: StepInfo, before: Shown, after: Shown): OldEntries {
  const { log, commitIndex } = before.context
  if (leads(after) && !leads(before) && commitIndex < log.length) {
    return settled({ ...h, waiting: { node: after.id, index: log.length, since: at } }, after, at)
  }
  if (h.waiting?.node !== after.id) return h
  return leads(after) ? settled(h, after, at) : { ...h, waiting: null }
}

function settled(h: OldEntries, { context }: Shown, at: Micros): OldEntries {
  if (!h.waiting || context.commitIndex < h.waiting.index) return h
  return { waiting: null, took: at - h.waiting.since }
}

const oldEntryCommitMs: Metric<OldEntries, Server> = {
  id: 'oldEntryCommitMs',
  title: 'Time until an old entry was committed',
  unit: 'ms',
  start: () => ({ waiting: null, took: null }),
  step: oldEntriesStep,
  value: ({ took }) => (took === null ? null : microsToMs(took)),
  lowerBound: ({ waiting }, at) => waiting && microsToMs(at - waiting.since),
}

export const measures = [termsSeen, splitVotes, electionRounds, rejections, entriesWithoutClient, oldEntryCommitMs]
