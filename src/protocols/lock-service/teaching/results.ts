import { msToMicros, type Config, type Micros, type NodeId, type NoteEvent } from '#kit'
import {
  because,
  definePremises,
  describeLossCause,
  describeStopped,
  describeTiming,
  explainRuleOff,
  findNoteOnPath,
  getField,
  getNotesOfRequest,
  isClockFault,
  type Finding,
  type ObservedRun,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Revision,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import { DEFAULT_KEY, type ClientState } from '../client.ts'
import { describeEarlyExpiry, describeJump, explainExtendedLease } from '../clock-jumps.ts'
import type { ServerState } from '../server.ts'
import { EXPIRY_NOTES, type NoteName } from '../spec.ts'

type Context = ResultContext<ServerState, Config, NoteName>
type Note = NoteEvent<NoteName>

export const results: ResultRules<ServerState, Config, NoteName> = {
  workTimers: ['work', 'prepare'],
  premises: definePremises({
    wroteStale: { granted: ['key', 'token'], 'ranOut|ranOutEarly': ['key', 'token'] },
    wroteLate: { granted: ['key', 'token'], 'ranOut|ranOutEarly': ['key', 'token'] },
    wroteUnchecked: { granted: ['key', 'token'] },
    wroteOver: { 'ranOut|ranOutEarly|!granted': ['key', 'client=forgotten'], granted: ['key', 'client'] },
  }),
  question: () => 'Can clients take the lock in turn, without losing a write?',

  clocks: describeClocks,

  find: (context) => [findFencedRequest(context), findOutage(context) ?? findLostAcquire(context), findExpiry(context)],

  review(finding, context) {
    if (!['blocked', 'rejected', 'outcome-unknown'].includes(finding.kind)) return undefined
    return isOfStoppedHolder(finding, context) ? 'dismiss' : reviewFailure(finding, context)
  },

  explain(statement, context) {
    switch (statement.kind) {
      case 'lost-write':
        return explainLostWrite(statement, context)
      case 'violation':
        return explainRuleOff(statement, RULE_REASONS, context)
      case 'split-brain':
        return explainTwoHolders(statement, context)
      case 'blocked':
      case 'rejected':
        return explainExtendedLease(statement, context) ?? explainRejection(statement, context)
      case 'delayed':
        return explainLeaseWait(statement, context) ?? explainRepeatedAcquire(statement, context)
      case 'side-effect':
        return statement.what.is === 'otherOutcome' ? explainLeaseWait(statement, context) : undefined
      case 'tolerated':
      case 'recovered':
        return explainLeaseWait(statement, context) ?? explainSuccess(statement, context)
      default:
        return undefined
    }
  },
}

const RULE_REASONS = {
  'grants-on-disk': 'the lock service lost its token counter in a crash',
  fencing: 'the storage does not check fencing tokens',
  'reads-carry-token': 'a read does not fence off older tokens',
}

function describeClocks(context: Context): string | undefined {
  const { action, config, history } = context
  if (action.do === 'skew') return describeJump(action.node, context)
  if (config.rules['fencing'])
    return 'clocks time the leases, but the storage compares fencing tokens, which come from a counter and not from a clock'

  const isIntact = history.notes('wroteStale', 'wroteOver').length === 0
  return isIntact ? 'clocks time the leases, and no client overwrites another’s write' : undefined
}

// The lock

const getClient = ({ values }: Note): NodeId => String(values['client'])

const locateNote = (note: Note) => ({
  at: note.at,
  subject: { type: 'lock', id: String(note.values['key']) },
  nodes: [getClient(note)],
  events: [note.id],
})

/** Returns the first of these notes that the baseline does not have for the same token. */
function findNewNote({ run, baseline }: Context, ...names: readonly NoteName[]): Note | undefined {
  const usualTokens = new Set(baseline.notes(...names).map(({ values }) => values['token']))
  return run.notes(...names).find(({ values }) => !usualTokens.has(values['token']))
}

function findOutage(context: Context): OwnFinding | undefined {
  const { run, from } = context
  const server = run.serversAt(from).find(({ context: { kind } }) => kind === 'lockServer')
  if (!server || server.up === 'up') return undefined

  const nodes = [server.id]
  const describe = () =>
    `no client can acquire the lock, because only one server grants it, and ${describeStopped(nodes, from, context)}`
  const labels = [{ text: 'grants no locks' }]
  return { kind: 'blocked', at: from, subject: { type: 'lock' }, nodes, describe, labels }
}

/** After a repair, a wait of more than this many seconds of playback is worth a result. */
const LONG_WAIT_SECONDS = 20

function findLostAcquire(context: Context): OwnFinding | undefined {
  const { history, from, actionIsRepair, config, second, names, formatDuration } = context
  const interval = msToMicros(Number(config['askAgainMs']))
  const lost = history.undelivered.findLast(({ message, at }) => message.type === 'acquire' && at < from)
  if (!actionIsRepair || !lost || lost.at + interval < from + LONG_WAIT_SECONDS * second) return undefined
  if (getTask(lost.from, from, context)?.op.id !== getField(lost.message, 'id')) return undefined

  const client = names(lost.from)
  const describe = () =>
    `${client}’s request for the lock was lost before the repair, and ${client} asks again only after ${formatDuration(interval)}`
  const kind = isMadeUpFor(lost, context) ? 'delayed' : 'blocked'
  const labels = [{ text: 'waits for the lock', until: lost.sentAt + interval }]
  return { kind, at: from, subject: { type: 'lock' }, nodes: [lost.from], events: [lost.send], describe, labels }
}

function findExpiry(context: Context): OwnFinding | undefined {
  const note = findNewNote(context, ...EXPIRY_NOTES)
  if (!note || note.note === 'ranOutEarly' || context.actionIsRepair || isClockFault(context)) return undefined

  const holder = getClient(note)
  const isHolderRunning = isRunning(holder, note.at, context)
  if (isHolderRunning && getTask(holder, note.at, context)?.token === note.values['token']) {
    const describe = () => `the lock is a lease, so it expires although ${context.names(holder)} has not finished`
    return { ...locateNote(note), kind: 'side-effect', describe }
  }

  const describe = () =>
    `no release arrives from ${context.names(holder)} in time, but the lock is a lease, so it expires`
  return { ...locateNote(note), kind: isHolderRunning ? 'tolerated' : 'side-effect', describe }
}

/** That the lease of a stopped client expires says more than that the client's own request does not end. */
function isOfStoppedHolder({ what }: Finding, context: Context): boolean {
  const expiry = findExpiry(context)
  if (what.is !== 'noResponse' || !expiry?.nodes.includes(what.request.client)) return false
  return !isRunning(what.request.client, expiry.at, context)
}

// Fencing

function describeFencing(note: Note, { names }: Context): string {
  const { token, seen } = note.values
  return `${names(note.node)} has seen fencing token ${seen}, so it rejects ${names(getClient(note))}’s request with the older token ${token}`
}

function findFencedRequest(context: Context): OwnFinding | undefined {
  const note = findNewNote(context, 'refused')
  if (!note) return undefined

  const describe = () => ({
    text: describeFencing(note, context),
    remark: describeLostCounter(note, context) ?? describeEarlyExpiry(Number(note.values['token']), note.at, context),
  })
  const labels = [
    { text: `token ${note.values['token']} rejected` },
    { nodes: [note.node], text: `has seen token ${note.values['seen']}` },
  ]
  return { ...locateNote(note), kind: 'rejected', describe, labels }
}

function describeLostCounter({ at, values }: Note, { run, names }: Context): string | undefined {
  const server = run.serversAt(at).find(({ context }) => context.kind === 'lockServer')
  const isBehind = server?.up === 'up' && server.context.disk.token < Number(values['seen'])
  return isBehind ? `${names(server.id)} has lost its token counter` : undefined
}

/** Names the write that erased the lost one, and the clock jump if that ended the lease of either. */
function explainLostWrite({ fact, request, at }: Statement, context: Context): Wording | undefined {
  const { history, names, formatRequest } = context
  if (!request) return undefined

  const getEntries = (time: Micros) =>
    history.serversAt(time).flatMap((server) => server.context.disk.files[request.op.key ?? DEFAULT_KEY]?.entries ?? [])
  const findEntry = (time: Micros) => getEntries(time).find(({ op }) => op === request.op.id)
  const erases = (note: Note) => note.at <= at && findEntry(note.at - 1) && !findEntry(note.at)
  const overwrite = history.notes('wroteStale', 'wroteOver').findLast(erases)
  if (!overwrite) return undefined

  const tokens = [findEntry(overwrite.at - 1), getEntries(overwrite.at).at(-1)].flatMap((entry) => entry?.token ?? [])
  const erasure = `${names(getClient(overwrite))} overwrote ${names(request.client)}’s acknowledged ${formatRequest(request)} with an old copy`
  const jump = describeEarlyExpiry(Math.min(...tokens), at, context)
  if (jump) return `${erasure}, after ${jump}`
  return overwrite.note === 'wroteStale'
    ? because(erasure, 'the storage accepted an older fencing token')
    : { text: erasure, remark: fact }
}

// Two holders

const getNode = (id: NodeId, at: Micros, { run }: Context) => run.worldAt(at).nodes.find(({ state }) => state.id === id)

const isRunning = (id: NodeId, at: Micros, context: Context): boolean => getNode(id, at, context)?.state.up === 'up'

const getTask = (client: NodeId, at: Micros, context: Context) =>
  (getNode(client, at, context)?.state.context as ClientState | undefined)?.task

function explainTwoHolders({ duration, nodes, at }: Statement, context: Context): Wording {
  const { history, config, names } = context
  const belief = `${names(...nodes)} both ${duration === undefined ? 'believe that they hold' : 'believed that they held'} the lock`
  const isStillUsed = (note: Note) =>
    nodes.includes(getClient(note)) &&
    [at - 1, at].some((time) => getTask(getClient(note), time, context)?.token === note.values['token'])
  const expiry = history.notes(...EXPIRY_NOTES).find((note) => note.at <= at && isStillUsed(note))
  if (!expiry) return belief

  const text = because(belief, describeExpiry(expiry, context))
  const refusal = history
    .notes('refused')
    .find((note) => note.at <= at && note.values['token'] === expiry.values['token'])
  if (refusal) return { text, remark: describeFencing(refusal, context) }
  if (!config.rules['fencing']) return { text, remark: 'Without fencing, the storage accepts writes from both' }
  return { text, remark: 'With fencing, the storage rejects the older token once it has seen the newer one' }
}

function describeExpiry(expiry: Note, context: Context): string {
  const jump = describeEarlyExpiry(Number(expiry.values['token']), expiry.at, context)
  if (jump) return jump

  const lapse = `${context.names(getClient(expiry))}’s lease expired unnoticed`
  const occursIn = (other: ObservedRun<unknown, NoteName>) =>
    other.notes(...EXPIRY_NOTES).some((note) => note.values['token'] === expiry.values['token'])
  const timing = describeTiming({ nodes: [expiry.node, getClient(expiry)], at: expiry.at, occursIn }, context)
  return timing ? `${timing}, and ${lapse}` : lapse
}

// Requests that fail

const NEEDS: Readonly<Record<string, string>> = {
  acquire: 'it needs the lock first',
  granted: 'it needs the lock first',
  fetch: 'it must read the file from the storage',
  contents: 'it must read the file from the storage',
}

/** Returns true if a later message of the same type and request arrives. */
const isMadeUpFor = ({ message, send }: UndeliveredMessage, { history }: Context): boolean =>
  history.events.some(
    (event) =>
      event.kind === 'deliver' &&
      event.send > send &&
      event.message.type === message.type &&
      getField(event.message, 'id') === getField(message, 'id'),
  )

const getOwnLosses = ({ request, at }: Finding, { history }: Context) =>
  history.undelivered.filter((lost) => getField(lost.message, 'id') === request?.op.id && lost.at <= at)

/** The client's timeout is long, so the result shows when the message is lost. */
function reviewFailure(finding: Finding, context: Context): Revision | undefined {
  const { kind, request } = finding
  const { from, names, formatRequest } = context
  const isNeeded = ({ message: { type } }: UndeliveredMessage) => type in NEEDS || type === 'store' || type === 'stored'
  const losses = getOwnLosses(finding, context).filter((lost) => isNeeded(lost) && !isMadeUpFor(lost, context))
  // A client repeats its request for the lock, so a lasting fault says more than a single drop.
  const lasting = losses.filter(({ why }) => why !== 'dropped')
  const lost = lasting.find(({ at }) => at >= from) ?? lasting.at(-1) ?? losses.at(-1)
  if (!request || !lost || (kind === 'rejected' && lost.at < from)) return undefined

  const at = Math.max(from, lost.at)
  const client = names(request.client)
  const need = NEEDS[lost.message.type]
  if (need) {
    const isFinal = context.actionIsRepair && ['fetch', 'contents'].includes(lost.message.type)
    const describe = () => ({
      text: `${client}’s ${formatRequest(request)} makes no progress: ${need}, but ${describeLossCause(lost, context)}`,
      remark: isFinal ? `${client} asks the storage only once` : undefined,
    })
    return { kind: 'blocked', at, describe, missing: [lost] }
  }

  const describe = () =>
    `${client} gets no acknowledgement and cannot tell whether the write was stored, because ${describeLossCause(lost, context)}`
  return { kind: 'outcome-unknown', at, describe, missing: [lost] }
}

/** By the state of the client. */
const TIMEOUT_REASONS: Readonly<Record<string, string>> = {
  asking: 'waiting for the lock',
  looking: 'waiting for the storage, which it asks only once',
  'holding.reading': 'waiting for the file from the storage, which it asks only once',
}

/** Explains a failure from what the client was waiting for. */
function explainRejection(statement: Statement, context: Context): Wording | undefined {
  const { kind, fact, request } = statement
  const note = findNoteOnPath(request, context, 'clientStopped')
  if (kind !== 'rejected' || !note) return undefined

  const lapses = getNotesOfRequest(statement, context, 'lapsed').filter(({ node }) => node === note.node)
  if (lapses.length > 1)
    return because(fact, `its lease expired ${lapses.length} times before it could write, and then it timed out`)

  const awaited = TIMEOUT_REASONS[getNode(note.node, note.at - 1, context)?.state.leaf.path ?? '']
  return {
    text: because(fact, `${context.names(note.node)} timed out${awaited ? ` ${awaited}` : ''}`),
    remark: request?.op.op === 'edit' ? 'It has written nothing' : undefined,
  }
}

// Requests that succeed

function explainLeaseWait(statement: Statement, context: Context): string | undefined {
  const { fact, kind, request } = statement
  const { previous, names } = context
  if (request?.op.op !== 'edit' || request.outcome !== 'ok') return undefined

  // What happens at the same time without the action does not explain a delay.
  const isRelevant = (note: Note) => kind !== 'delayed' || previous.notes(note.note).every(({ at }) => at !== note.at)
  const lapses = getNotesOfRequest(statement, context, 'lapsed').filter(({ node }) => node === request.client)
  if (lapses.some(isRelevant)) return because(fact, 'it saw its lease expire and acquired the lock again')

  const expiry = findNoteOnPath(request, context, ...EXPIRY_NOTES)
  if (!expiry || !isRelevant(expiry) || getClient(expiry) === request.client) return undefined

  const lease = `${names(getClient(expiry))}’s lease`
  return expiry.note === 'ranOutLate'
    ? because(fact, `${names(expiry.node)}’s wall clock jumped back, so ${lease} expired late`)
    : because(fact, `the lock became free when ${lease} expired`)
}

function explainRepeatedAcquire(statement: Statement, context: Context): Wording | undefined {
  const isOfLock = ({ message, at }: UndeliveredMessage) =>
    at >= context.from && ['acquire', 'granted', 'free'].includes(message.type)
  const lost = getOwnLosses(statement, context).find(isOfLock)
  if (!lost || statement.request?.outcome !== 'ok') return undefined

  return because(
    statement.fact,
    `${describeLossCause(lost, context)}, so ${context.names(statement.request.client)} asked again`,
  )
}

function explainSuccess({ fact, request }: Statement, context: Context): string | undefined {
  if (request?.outcome !== 'ok') return undefined
  if (request.op.op === 'read') return because(fact, 'a read needs only the storage, not the lock')

  const write = findNoteOnPath(request, context, 'wrote')
  return (
    write &&
    because(fact, `it got the lock, and the storage has seen no token above its token ${write.values['token']}`)
  )
}
