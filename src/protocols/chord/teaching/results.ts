import { msToMicros, type Config, type Micros, type NodeId, type NoteEvent, type TraceEvent } from '#kit'
import {
  because,
  describeTimeoutCause,
  explainRuleOff,
  explainToleratedMessage,
  findNoteBeforeResult,
  findOnset,
  getDriftPpm,
  getRunningServers,
  getTarget,
  type MessageReasons,
  type ObservedRun,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import { getOwnId } from '../identifier-ring.ts'
import { getLiveSuccessor, isUnsuspected, type Message, type NoteName, type State } from '../protocol.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

export const results: ResultRules<State, Config, NoteName> = {
  premises: { isStuck: { passesOver: ['node'] } },
  question: () => 'Does a lookup find the peer that is responsible for its key?',

  clocks: (context) =>
    findFalseSuspicion(context)
      ? undefined
      : 'Chord routes by IDs, and uses clocks only to time its maintenance and to give up on a silent peer',

  find(context) {
    const skips = getTrueLinks(context.run.to, context).flatMap((link) => findSkip(link, context) ?? [])
    if (context.actionIsRepair)
      return skips.length > 0 ? [...skips, findCorrectedPointer(context)] : [findWholeRing(context)]
    return [...skips, findClosedGap(context) ?? findFalseSuspicion(context)]
  },

  review({ kind, what, request }) {
    // The other states only tell which response a peer is waiting for.
    const isStuck = what.is === 'stateEntered' && what.state === 'stuck'
    return kind === 'side-effect' && !request && !isStuck ? 'dismiss' : undefined
  },

  explain(statement, context) {
    switch (statement.kind) {
      case 'violation':
        return explainLongLookup(statement, context)
      case 'rejected':
        return explainFailedLookup(statement, context)
      case 'different-result':
        return explainOtherOwner(statement, context)
      case 'delayed':
        return explainDetour(statement, context)
      case 'tolerated':
        return explainToleratedMessage(statement, context, MESSAGE_REASONS) ?? explainIntactPath(statement, context)
      default:
        return undefined
    }
  },
}

// Lookups

const MESSAGE_REASONS: MessageReasons<NoteName> = {
  lost: {
    got: () => 'the lookup itself has arrived',
    found: () => 'it only refreshes a finger, which is a shortcut that no lookup depends on',
  },
}

function explainLongLookup(statement: Statement, context: Context): Wording | undefined {
  if (statement.check !== 'halves-the-way') return undefined

  const reasons = { fingers: 'a peer without fingers can forward only to its successor' }
  const text = explainRuleOff({ ...statement, fact: 'a lookup takes too many hops' }, reasons, context)
  return text && { text, remark: statement.fact }
}

function explainFailedLookup(statement: Statement, context: Context): Wording | undefined {
  const note = findNoteBeforeResult(statement, context, 'isStuck')
  if (!note) return undefined

  const text = because(statement.fact, `${context.names(note.node)} has timed out on every peer in its successor list`)
  return { text, labels: [{ nodes: [note.node], text: 'reached no successor' }] }
}

function explainOtherOwner({ fact, what, at }: Statement, context: Context): string | undefined {
  if (what.is !== 'otherValue' || typeof what.usual !== 'string') return undefined

  const owner = what.usual
  const peers = getRunningServers(at, context)
  if (peers.every((peer) => isUnsuspected(peer.context, owner))) return undefined
  return because(fact, `${context.names(owner)} did not respond in time, so its keys pass to a later peer`)
}

/** Returns a hop of the result's own lookup that did not arrive. */
function findLostHop({ request }: Statement, { history }: Context): UndeliveredMessage | undefined {
  const isHop = (message: Message) => message.type === 'find' && message.search.of === request?.op.id
  return history.undelivered.find(({ message }) => isHop(message as Message))
}

function explainDetour(statement: Statement, context: Context): string | undefined {
  const { fact, at } = statement
  const { names } = context
  const lost = findLostHop(statement, context)
  const timeouts = lost ? getTimeouts(lost.from, lost.to, context.history) : []
  if (!lost || !timeouts.some((note) => note.at > lost.sentAt && note.at <= at)) return undefined

  return because(fact, `${names(lost.from)} timed out waiting for ${names(lost.to)} and routed around it`)
}

const explainIntactPath = (statement: Statement, context: Context): string | undefined =>
  statement.what.is === 'success' && !findLostHop(statement, context)
    ? because(statement.fact, 'a lookup needs only the peers on its path, and it reached each of them')
    : undefined

// The ring

/** `next` is the first running peer after `peer` on the ring. */
interface Link {
  readonly peer: NodeId
  readonly next: NodeId
  /** True if `peer` takes `next` for its successor. */
  readonly isKnown: boolean
}

function getTrueLinks(at: Micros, context: Context): readonly Link[] {
  const peers = getRunningServers(at, context).flatMap(({ context: peer }) => (peer.hasJoined ? peer : []))
  const ring = peers.toSorted((a, b) => getOwnId(a) - getOwnId(b))
  if (ring.length < 2) return []

  return ring.map((peer, index) => {
    const { self: next } = ring[(index + 1) % ring.length] ?? peer
    return { peer: peer.self, next, isKnown: getLiveSuccessor(peer) === next }
  })
}

const getTrueLink = (peer: NodeId, at: Micros, context: Context): Link | undefined =>
  getTrueLinks(at, context).find((link) => link.peer === peer)

const getTimeouts = (waiter: NodeId, peer: NodeId, run: ObservedRun<State, NoteName>): readonly Note[] =>
  run.notes('passesOver').filter(({ node, values }) => node === waiter && values['peer'] === peer)

function describeCause(note: Note, context: Context): string | undefined {
  // A peer owes a response only once it is asked. A slow clock makes the wait longer.
  const speed = Math.min(1, 1 + getDriftPpm(note.node, note.at, context) / 1_000_000)
  const owedSince = note.at - msToMicros(Number(note.values['waitedMs']) / speed)
  const types = ['check', 'about', 'find', 'got']
  return describeTimeoutCause({ note, peer: String(note.values['peer']), types, owedSince }, context)
}

/** Finds a peer that skips its true successor until the end, or again and again. */
function findSkip({ peer, next }: Link, context: Context): OwnFinding | undefined {
  const { run, previous, history, from, names } = context
  const isSkipping = (at: Micros) => {
    const link = getTrueLink(peer, at, context)
    return link?.next === next && !link.isKnown
  }

  const [first, ...later] = getTimeouts(peer, next, run)
  const isRepeated = first && isSkipping(first.at) && later.some((note) => note.at > (from + run.to) / 2)
  const onset = isRepeated ? first.at : findOnset(context, isSkipping)
  if (onset === undefined) return undefined

  // A skip from before the action is its result only from the time at which it would have ended.
  const usualEnd = previous.notes('turnsTo').find(({ node, values }) => node === peer && values['peer'] === next)
  const isProlonged = onset === from && getTrueLink(peer, previous.to, { ...context, run: previous })?.isKnown
  const at = isProlonged && usualEnd ? Math.min(usualEnd.at, run.to) : onset

  const isSuspected = run.serversAt(at).some((server) => server.id === peer && !isUnsuspected(server.context, next))
  const timeout = isSuspected ? getTimeouts(peer, next, history).findLast((note) => note.at <= at) : undefined
  const describe = () => {
    const skips = isRepeated ? 'keeps skipping' : 'skips'
    const fact = `the ring is inconsistent: ${names(peer)} ${skips} its true successor ${names(next)}`
    return timeout ? because(`${fact} after a timeout`, describeCause(timeout, context)) : fact
  }
  const subject = { type: 'successor', id: peer }
  const labels = [
    { nodes: [peer], text: `${isRepeated ? 'keeps skipping' : 'skips'} ${names(next)}`, detail: 'its true successor' },
  ]
  return { kind: 'diverged', at, subject, nodes: [peer, next], events: timeout && [timeout.id], describe, labels }
}

/** Finds a timeout on a running peer that does not occur without the fault. */
function findFalseSuspicion(context: Context): OwnFinding | undefined {
  const { run, previous, names } = context
  const isNew = ({ node, values }: Note) => getTimeouts(node, String(values['peer']), previous).length === 0
  const isFalse = ({ at, values }: Note) => getRunningServers(at, context).some(({ id }) => id === values['peer'])
  const note = run.notes('passesOver').find((other) => isNew(other) && isFalse(other))
  if (!note) return undefined

  const peer = String(note.values['peer'])
  return {
    kind: 'side-effect',
    at: note.at,
    subject: { type: 'suspicion', id: peer },
    nodes: [note.node, peer],
    events: [note.id],
    describe: () =>
      because(
        `${names(note.node)} timed out and wrongly suspected ${names(peer)} of a crash`,
        describeCause(note, context),
      ),
  }
}

/** Finds when the predecessor of the peer that the user has stopped gets its new successor. */
function findClosedGap(context: Context): OwnFinding | undefined {
  const { run, from, names } = context
  const old = getTrueLinks(from - 1, context).find(({ next, isKnown }) => isKnown && next === getTarget(context))
  const [timeout] = old ? getTimeouts(old.peer, old.next, run) : []
  const link = timeout && getTrueLink(timeout.node, timeout.at, context)
  if (!old || !timeout || !link?.isKnown) return undefined

  return {
    kind: 'tolerated',
    at: timeout.at,
    subject: { type: 'successor', id: link.peer },
    nodes: [link.peer, link.next],
    events: [timeout.id],
    describe: () =>
      `the ring closes around ${names(old.next)}: its predecessor ${names(link.peer)} times out and takes ${names(link.next)} from its successor list`,
  }
}

/** Finds a successor that a repair restores, while another fault keeps the ring inconsistent. */
function findCorrectedPointer(context: Context): OwnFinding | undefined {
  const { run, previous, names } = context
  const isRestored = ({ node, at, values }: Note) => {
    const link = getTrueLink(node, at, context)
    const isUsual = previous
      .notes('turnsTo')
      .some((usual) => usual.node === node && usual.values['peer'] === link?.next)
    return link?.next === values['peer'] && !isUsual
  }
  const note = run.notes('turnsTo').find(isRestored)
  if (!note) return undefined

  const next = String(note.values['peer'])
  return {
    kind: 'recovered',
    at: note.at,
    subject: { type: 'successor', id: note.node },
    nodes: [note.node, next],
    events: [note.id],
    describe: () => `stabilization pointed ${names(note.node)} at its true successor ${names(next)} again`,
  }
}

const isRestartOfInitialPeer = ({ action, run, from }: Context): boolean =>
  action.do === 'restart' && run.serversAt(from).some(({ id, context }) => id === action.node && context.hasJoined)

function findWholeRing(context: Context): OwnFinding | undefined {
  const isWhole = (links: readonly Link[]) => links.length > 0 && links.every(({ isKnown }) => isKnown)
  const isBrokenAt = (at: Micros) => !isWhole(getTrueLinks(at, context))

  // A message that was lost before the repair can still cause a timeout after it.
  const lastSkip = context.run.notes('passesOver').findLast((note) => isBrokenAt(note.at))
  const at = findOnset(context, (time) => time >= (lastSkip?.at ?? 0) && !isBrokenAt(time))
  if (at === undefined) return undefined

  const isStabilization = (event: TraceEvent) =>
    event.at === at && event.kind === 'deliver' && event.message.type === 'about'
  const describe = () => ({
    text: context.run.events.some(isStabilization)
      ? 'the ring is whole, because stabilization points each peer’s successor at the next running peer'
      : 'the ring is whole: each peer’s successor is the next running peer',
    remark: isRestartOfInitialPeer(context)
      ? 'In this version, a restarted peer still knows the initial ring, whereas in the paper it must join again'
      : undefined,
  })
  return { kind: 'recovered', at, subject: { type: 'ring' }, nodes: [], describe }
}
