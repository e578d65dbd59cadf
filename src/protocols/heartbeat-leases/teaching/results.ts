import { msToMicros, type NodeId, type NodeState, type NoteEvent, type TraceEventOf } from '#kit'
import {
  aboutEvent,
  because,
  definePremises,
  describeStopped,
  describeTimeoutCause,
  describeTiming,
  explainRuleOff,
  findNextArrival,
  findNoteBeforeResult,
  getDropped,
  getNextActionTime,
  getNotesUntil,
  getPeer,
  getPeers,
  getRunningServers,
  isClockFault,
  type ObservedRun,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Statement,
} from '#result-kit'
import type { State } from '../server.ts'
import type { Config, NoteName } from '../spec.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

const CLOCK_USE =
  'clocks time the heartbeats, the timeout and the leases, and this fault gets no further node declared dead'
const DECLARATIONS: readonly NoteName[] = ['dropped', 'droppedAfterProbe']

export const results: ResultRules<State, Config, NoteName> = {
  premises: definePremises({
    wrong: { takesTask: ['node'] },
    takesTask: { handsOver: ['task', 'next=node'] },
    handsOver: { 'dropped|droppedAfterProbe': ['peer=old'] },
  }),
  question: () => 'Does the failure detector judge every node correctly?',

  clocks: (context) => ((findStoppedMonitor(context) ?? findDeclaration(context)) ? undefined : CLOCK_USE),

  find(context) {
    const harm = [findDeclaration(context), findHandover(context) ?? findExpiry(context)]
    const outage = harm.some(Boolean) ? undefined : findStoppedMonitor(context)
    if (context.actionIsRepair) return [...harm, outage, findRecovery(context)]
    if (outage) return [outage]

    return harm.some(Boolean)
      ? harm
      : [findIndirectProbe(context) ?? findNextSignal(context) ?? findNoSuspicion(context)]
  },

  // The times of heartbeats and the amount of work differ after any fault.
  review: ({ what }) => (what.is === 'otherData' ? 'dismiss' : undefined),

  explain(statement, context) {
    if (statement.check === 'one-owner-per-task')
      return explainRuleOff(statement, RULE_REASONS, context) ?? explainOverlappingLeases(statement, context)
    return statement.kind === 'rejected' ? explainRefusal(statement, context) : undefined
  },
}

const RULE_REASONS = {
  leases: 'no lease made the old owner stop',
  'count-from-request': 'the old owner counted its lease from the late grant',
  'look-before-work': 'the old owner did not check its lease before it worked',
}

function explainOverlappingLeases({ fact, at, nodes }: Statement, context: Context): string | undefined {
  const monitor = getMonitor(context)
  if (!monitor || !context.config.rules.leases || !hasOverlappingLeases(context.history)) return undefined

  const timing = describeTiming({ nodes: [monitor, ...nodes], at, occursIn: hasOverlappingLeases }, context)
  return timing && because(fact, `${timing}, so their leases overlapped`)
}

function hasOverlappingLeases(run: ObservedRun<State, NoteName>): boolean {
  const holds = ({ up, context }: NodeState<State>, { values }: Note) =>
    up === 'up' && context.kind === 'worker' && context.lease?.assignments.some(({ task }) => task === values['task'])
  return run.notes('takesTask').some((note) => run.serversAt(note.at).filter((node) => holds(node, note)).length > 1)
}

function explainRefusal(statement: Statement, context: Context): string | undefined {
  const { names } = context
  const note = findNoteBeforeResult(statement, context, 'refuses')
  return note && because(statement.fact, `${names(note.node)} has declared ${names(String(note.values['owner']))} dead`)
}

const getMonitor = ({ run, from }: Context): NodeId | undefined =>
  run.serversAt(from).find(({ context }) => context.kind === 'monitor')?.id

const aboutPeer = (note: Note) => ({
  at: note.at,
  subject: { type: 'suspicion', id: getPeer(note) },
  nodes: [getPeer(note)],
  events: [note.id],
})

const aboutTask = (note: Note) => aboutEvent(note, { type: 'task', id: String(note.values['task']) })

/** A note that a run has this often is periodic, so its times say nothing about the action. */
const MIN_RECURRENCES = 3

const isAlike = (a: Note, b: Note): boolean =>
  a.node === b.node && ['peer', 'task'].every((key) => a.values[key] === b.values[key])

const recursIn = (run: ObservedRun<State, NoteName>, note: Note): boolean =>
  run.notes(note.note).filter((other) => isAlike(other, note)).length >= MIN_RECURRENCES

/** Returns the notes that the `other` run does not have at about the same time, and that do not recur anyway. */
function getNotesMissingFrom(other: ObservedRun<State, NoteName>, context: Context, ...names: readonly NoteName[]) {
  const { run, previous, config } = context
  const usual = other.notes(...names)
  const isSame = (a: Note, b: Note) => isAlike(a, b) && Math.abs(a.at - b.at) < msToMicros(config.timeoutMs) / 2
  return run
    .notes(...names)
    .filter((note) => !usual.some((old) => isSame(old, note)))
    .filter((note) => !recursIn(previous, note) || !recursIn(run, note))
}

// Harm

/** Says whether a node was right to declare its peer dead. */
function judgeDeclaration(note: Note, context: Context): string {
  const peer = getPeer(note)
  const isDown = context.run.serversAt(note.at).some(({ id, up }) => id === peer && up === 'down')
  if (isDown) return `The suspicion is correct: ${describeStopped([peer], note.at, context)}`

  const cause = describeTimeoutCause({ note, peer, types: ['beat'] }, context)
  const verdict = `The suspicion is false: ${context.names(peer)} is alive`
  return cause ? `${verdict}, but ${cause}` : verdict
}

function findDeclaration(context: Context): OwnFinding | undefined {
  const { baseline, names } = context
  const notes = getNotesMissingFrom(baseline, context, ...DECLARATIONS)

  // A node that is declared dead without the fault too says less about it.
  const usual = getPeers(baseline.notes(...DECLARATIONS))
  const note = notes.find((other) => !usual.includes(getPeer(other))) ?? notes[0]
  if (!note) return undefined

  const describe = () => ({
    text: `${names(note.node)} declared ${names(getPeer(note))} dead, because it received no heartbeat for ${note.values['silentMs']} ms on its own clock`,
    remark: judgeDeclaration(note, context),
  })
  return { kind: 'declared-dead', ...aboutPeer(note), describe }
}

function findHandover(context: Context): OwnFinding | undefined {
  const { baseline, previous, history, config, actionIsRepair, names } = context
  const [note] = getNotesMissingFrom(baseline, context, 'handsOver')
  if (!note) return undefined

  const old = String(note.values['old'])
  const next = String(note.values['next'])
  const describe = () => {
    const declaration = history.notes(...DECLARATIONS).findLast((other) => other.id < note.id && getPeer(other) === old)
    const wait = config.rules.leases ? 'and waited for its lease to expire' : 'without waiting for a lease'
    return {
      text: `${names(note.node)} moved task ${note.values['task']} to ${names(next)}, after it declared ${names(old)} dead ${wait}`,
      remark: declaration && judgeDeclaration(declaration, context),
    }
  }

  // Taking a task from a running worker is no recovery.
  const isOwnerRunning = getRunningServers(note.at, context).some(({ id }) => id === old)
  const needsRepair = actionIsRepair && !isOwnerRunning && previous.notes('handsOver').length === 0
  const labels = [
    { nodes: [next], text: `was given task ${note.values['task']}` },
    { nodes: [old], text: 'declared dead' },
  ]
  return { kind: needsRepair ? 'recovered' : 'failover', ...aboutTask(note), nodes: [next, old], describe, labels }
}

function findExpiry(context: Context): OwnFinding | undefined {
  const { run, history, baseline, actionIsRepair, names } = context
  const [expiry] = getNotesMissingFrom(baseline, context, 'leaseOver')
  if (!expiry) return undefined

  const isOfTask = ({ values }: Note) => values['task'] === expiry.values['task']
  const resumption = run.notes('takesTask').find((note) => isOfTask(note) && note.id > expiry.id)
  if (resumption && actionIsRepair) return undefined

  const describe = () => {
    const cause = describeMissedRenewal(expiry, context)
    const stop = `${names(expiry.node)} stopped working on task ${expiry.values['task']} when its lease expired`
    return because(stop, cause)
  }

  const owner = history.notes('takesTask').findLast((note) => isOfTask(note) && note.id < expiry.id)
  if (owner && owner.node !== expiry.node) return { kind: 'side-effect', ...aboutTask(expiry), describe }

  const changes = getNotesUntil(getNextActionTime(expiry.at, context), context, 'takesTask', 'leaseOver')
  const last = changes.findLast(isOfTask) ?? expiry
  // With a wrong clock, the work can stop and resume without end.
  const isIntermittent = resumption && last.at > (expiry.at + run.to) / 2
  const labels = [{ nodes: [expiry.node], text: 'lease expired', detail: `stopped task ${expiry.values['task']}` }]
  if (last.note === 'takesTask' || isIntermittent) return { kind: 'delayed', ...aboutTask(expiry), describe, labels }
  return { kind: 'blocked', ...aboutTask(last), describe, labels }
}

const describeMissedRenewal = (note: Note, context: Context): string | undefined =>
  describeTimeoutCause({ note, peer: getMonitor(context) ?? '', types: ['beat', 'grant'] }, context)

function findStoppedMonitor(context: Context): OwnFinding | undefined {
  const { from: at } = context
  const monitor = getMonitor(context)
  if (monitor === undefined || getRunningServers(at, context).some(({ id }) => id === monitor)) return undefined

  const describe = () => `${describeStopped([monitor], at, context)}, so no node detects failures or renews leases`
  const labels = [{ text: 'detects no failures' }]
  return { kind: 'blocked', at, subject: { type: 'monitor' }, nodes: [monitor], describe, labels }
}

// Repairs

function findRecovery(context: Context): OwnFinding | undefined {
  const { previous, names } = context
  const [note] = getNotesMissingFrom(previous, context, 'back', 'takesTask')
  if (!note) return findAvoidedDeclaration(context) ?? findResumedHeartbeat(context)

  if (note.note === 'takesTask') {
    const describe = () => `${names(note.node)} gets a lease and works on task ${note.values['task']}`
    return { kind: 'recovered', ...aboutTask(note), describe }
  }
  const describe = () =>
    `${names(note.node)} receives a heartbeat from ${names(getPeer(note))} again and no longer considers it dead`
  return { kind: 'recovered', ...aboutPeer(note), describe }
}

/** Finds a node that is declared dead again and again without the repair, and never with it. */
function findAvoidedDeclaration({ run, previous, names }: Context): OwnFinding | undefined {
  const declared = getPeers(run.notes(...DECLARATIONS))
  const usual = previous
    .notes(...DECLARATIONS)
    .find((note) => recursIn(previous, note) && !declared.includes(getPeer(note)))
  if (!usual) return undefined

  const describe = () => `${names(usual.node)} no longer times out between two heartbeats of ${names(getPeer(usual))}`
  return { kind: 'recovered', ...aboutPeer(usual), events: [], describe }
}

/** Finds the first heartbeat on a link that carries none without the repair. */
function findResumedHeartbeat({ run, previous, names }: Context): OwnFinding | undefined {
  const getBeats = ({ events }: ObservedRun<State, NoteName>) =>
    events.filter((event) => event.kind === 'deliver').filter(({ message }) => message.type === 'beat')
  const toLink = ({ messageId }: TraceEventOf<'deliver'>) => `${messageId.from} ${messageId.to}`

  const usual = new Set(getBeats(previous).map(toLink))
  const beat = getBeats(run).find((other) => !usual.has(toLink(other)))
  if (!beat) return undefined

  const { from, to } = beat.messageId
  const describe = () =>
    `${names(from)}’s heartbeats reach ${names(to)} again, before a timeout gets ${names(from)} declared dead`
  return {
    kind: 'recovered',
    at: beat.at,
    subject: { type: 'heartbeat' },
    nodes: [from, to],
    events: [beat.id],
    describe,
  }
}

// Faults that cause no declaration and no expiry

function findIndirectProbe(context: Context): OwnFinding | undefined {
  const { previous, names } = context
  const [note] = getNotesMissingFrom(previous, context, 'reachedThrough')
  if (!note) return undefined

  const describe = () =>
    `${names(note.node)} gets no heartbeat from ${names(getPeer(note))} in time, but an indirect probe through ${names(String(note.values['helper']))} reaches it`
  return { kind: 'tolerated', ...aboutPeer(note), describe }
}

/** Finds the heartbeat or the renewal that makes up for a dropped or delayed one. */
function findNextSignal(context: Context): OwnFinding | undefined {
  const { run, delayed, names } = context
  const missed = delayed ?? getDropped(context)
  const next = missed && findNextArrival(missed, context)
  if (!missed || !next || !['beat', 'grant'].includes(missed.message.type)) return undefined

  const { from, to } = missed
  const isBeat = missed.message.type === 'beat'
  const timeouts = getNotesUntil(next.at, context, ...DECLARATIONS, 'probes', 'back', 'leaseOver')
  if (timeouts.some((note) => note.node === to && (!isBeat || getPeer(note) === from))) return undefined

  const keepsExpiring = run.notes('leaseOver').some((note) => note.node === to && recursIn(run, note))
  if (!isBeat && keepsExpiring) return undefined

  const fate = delayed ? 'late' : 'lost'
  const describe = () =>
    isBeat
      ? `${names(from)}’s next heartbeat arrives before the timeout, so one ${fate} heartbeat causes no suspicion`
      : `every heartbeat renews the lease, so ${names(to)} gets the next renewal, and one ${fate} renewal stops no work`
  const subject = { type: isBeat ? 'heartbeat' : 'lease' }
  return {
    kind: 'tolerated',
    at: Math.max(next.at, delayed?.at ?? 0),
    subject,
    nodes: [from, to],
    events: [next.id],
    describe,
  }
}

function findNoSuspicion(context: Context): OwnFinding | undefined {
  const { run, previous, from, config } = context
  const at = from + msToMicros(config.timeoutMs)
  if (at > run.to) return undefined

  const countBeats = ({ events }: ObservedRun<State, NoteName>) =>
    events.filter((event) => event.kind === 'deliver' && event.message.type === 'beat').length
  const describe = () => {
    if (isClockFault(context)) return CLOCK_USE
    return countBeats(run) >= countBeats(previous)
      ? 'the failure detector sees only missing heartbeats, and this fault stops none that would have arrived'
      : 'no further node is declared dead, which would take a whole timeout without its heartbeats'
  }
  return { kind: 'tolerated', at, subject: { type: 'heartbeat' }, nodes: [], describe }
}
