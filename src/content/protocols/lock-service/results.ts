import {
  describeLossCause,
  describeSlowLink,
  describeStopped,
  explainMissingRule,
  explainNoEffect,
  findNoteBeforeResult,
  getNewNotes,
  isClockFault,
  msToMicros,
  type ComparedResult,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
  type TraceEventOf,
} from '#kit'
import type { ClientState } from './client.ts'
import { describeEarlyExpiry, describeJump, explainExtendedLease } from './clock-jumps.ts'
import type { ServerState } from './server.ts'
import { EXPIRY_NOTES } from './spec.ts'

type Context = ResultContext<ServerState>

export const results: ResultRules<ServerState> = {
  question: () => 'Can clients take the lock in turn, without losing a write?',

  clocks: describeClocks,

  find: (context) =>
    [findFencedRequest(context), findOutage(context) ?? findLostAcquire(context), findExpiry(context)].flatMap(
      (result) => result ?? [],
    ),

  explain(result, context) {
    switch (result.kind) {
      case 'lost-write':
        return explainLostWrite(result, context)
      case 'violation':
        return explainViolation(result, context)
      case 'unchanged':
        return explainNoEffect(result, 'no client asks for the lock or writes the file any more', context)
      case 'split-brain':
        return explainTwoHolders(result, context)
      case 'blocked':
      case 'rejected':
      case 'outcome-unknown':
        return (
          explainFailure(result, context) ?? explainExtendedLease(result, context) ?? explainRejection(result, context)
        )
      case 'delayed':
      case 'tolerated':
      case 'recovered':
        return result.kind === 'tolerated' && isClockFault(context) ? undefined : explainSuccess(result, context)
      default:
        return undefined
    }
  },
}

const NO_FENCING = 'the storage does not check fencing tokens'

const MISSING_RULES = {
  'tokens-are-unique': { 'grants-on-disk': 'the lock service lost its token counter in a crash' },
  'writes-in-token-order': { fencing: NO_FENCING },
  'no-lost-update': { fencing: NO_FENCING, 'reads-carry-token': 'a read does not fence off older tokens' },
}

function explainViolation(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const reason = explainMissingRule(result, context.config.rules, MISSING_RULES)
  const hasStaleWrite = context.history.notes('wroteLate', 'wroteStale').some(({ at }) => at <= result.at)
  if (!reason || result.check !== 'no-lost-update' || !hasStaleWrite) return reason
  return { ...reason, text: `${reason.text}. Fencing would have rejected the write with the older token` }
}

function findOutage(context: Context): Result | undefined {
  const { run, from } = context
  const nodes = run.serversAt(from).flatMap(({ id, context: server }) => (server.kind === 'lockServer' ? id : []))
  const obstacle = describeStopped(nodes, from, context)
  if (!obstacle) return undefined
  return {
    kind: 'blocked',
    at: from,
    nodes,
    text: `no client can acquire the lock, because only one server grants it, and ${obstacle}`,
  }
}

/** After a repair, a wait of more than this many seconds of playback is worth a result. */
const LONG_WAIT_SECONDS = 20

function findLostAcquire({
  history,
  from,
  isRepair,
  config,
  second,
  names,
  formatDuration,
}: Context): Result | undefined {
  const interval = msToMicros(Number(config['askAgainMs']))
  const lost = history.undelivered.findLast(({ message, at }) => message.type === 'acquire' && at < from)
  if (!isRepair || !lost || lost.at + interval < from + LONG_WAIT_SECONDS * second) return undefined

  const client = names(lost.from)
  const text = `${client}’s request for the lock was lost before the repair, and ${client} asks again only after ${formatDuration(interval)}`
  return { kind: 'blocked', at: from, nodes: [lost.from], text }
}

function describeClocks(context: Context): string {
  const { action, config } = context
  if (action.do === 'skew') return describeJump(action.node, context)

  return config.rules['fencing']
    ? 'clocks only time the leases. The storage compares fencing tokens, which come from a counter and not from a clock'
    : 'clocks time the leases, and no client has overwritten another’s write so far'
}

/** Names the write that erased the lost one, and the clock jump if that ended the lease of either. */
function explainLostWrite({ fact, request, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { history, names } = context
  const overwrite = history.notes('wroteStale', 'wroteOver').find((note) => note.at >= (request?.calledAt ?? 0))
  if (!request || !overwrite || overwrite.at > at) return undefined

  const getEntries = (time: Micros) =>
    history
      .serversAt(time)
      .flatMap((server) => server.context.disk.files[String(overwrite.values['key'])]?.entries ?? [])
  const lost = getEntries(overwrite.at - 1).find(({ op }) => op === request.op.id)
  const written = getEntries(overwrite.at).at(-1)
  if (!lost || !written) return undefined

  const olderToken = Math.min(lost.token, written.token)
  const cause =
    describeEarlyExpiry(olderToken, at, context) ??
    (written.token < lost.token
      ? 'its lease had expired, and the storage accepted its older token'
      : 'another client had changed it')
  return {
    text: `${fact}. ${names(String(overwrite.values['client']))} wrote back an old copy of the file, after ${cause}`,
  }
}

function describeFencing({ node, values }: TraceEventOf<'note'>, { names }: Context): string {
  const { client, token, seen } = values
  return `${names(node)} has seen fencing token ${seen}, so it rejects ${names(String(client))}’s request with the older token ${token}`
}

function findFencedRequest(context: Context): Result | undefined {
  const isExpected = (token: unknown) =>
    context.baseline.notes('refused').some(({ values }) => values['token'] === token)
  const note = context.run.notes('refused').find(({ values }) => !isExpected(values['token']))
  if (!note) return undefined

  const detail = describeEarlyExpiry(Number(note.values['token']), note.at, context)
  return {
    kind: 'rejected',
    at: note.at,
    nodes: [String(note.values['client'])],
    text: describeFencing(note, context),
    ...(detail && { detail }),
  }
}

function findExpiry(context: Context): Result | undefined {
  const [note] = getNewNotes(context, 'ranOut', 'ranOutLate')
  if (!note || context.isRepair || isClockFault(context)) return undefined
  const client = String(note.values['client'])
  const isLate = context.delayed?.from === client && context.delayed.message.type === 'release'
  const text = `no release arrives from ${context.names(client)}${isLate ? ' in time' : ''}, but the lock is a lease, so it expires and is free again`
  return { kind: 'tolerated', at: note.at, nodes: [client], text }
}

const getNode = (id: NodeId, at: Micros, { run }: Context) => run.worldAt(at).nodes.find(({ state }) => state.id === id)

/** Returns true if a client still works under a lease that is over by its own clock. */
function hasOutlivedLease(client: NodeId, at: Micros, context: Context): boolean {
  const node = getNode(client, at, context)
  const task = (node?.state.context as ClientState | undefined)?.task
  return Boolean(node && task && task.token > 0 && task.leaseExpiresAt <= node.clock.mono)
}

function describeProtection({ config: { rules } }: Context): string {
  if (!rules['fencing']) return 'Without fencing, the storage accepts writes from both.'
  const rule = 'the storage rejects the older token once it has seen the newer one'
  return Object.values(rules).every(Boolean) ? `Fencing protects the file: ${rule}` : rule
}

function explainTwoHolders({ duration, nodes, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { run, names } = context
  const expiry = run
    .notes(...EXPIRY_NOTES)
    .findLast((note) => note.at <= at && nodes.includes(String(note.values['client'])))
  const refusal = run.notes('refused').findLast((note) => note.at <= at && note.at >= (expiry?.at ?? 0))
  const belief = `${names(...nodes)} both ${duration === undefined ? 'believe that they hold' : 'believed that they held'} the lock`
  const former = expiry ? String(expiry.values['client']) : nodes.find((id) => hasOutlivedLease(id, at - 1, context))
  if (former === undefined) return { text: belief }

  const detail = refusal?.values['client'] === former ? describeFencing(refusal, context) : describeProtection(context)
  const jump = describeEarlyExpiry(Number(expiry?.values['token']), at, context)
  return { text: `${belief}, because ${jump ?? `${names(former)}’s lease expired unnoticed`}`, detail }
}

/** Explains a failure whose cause lies before the latest action, from what the client was waiting for. */
function explainRejection(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const { kind, fact, request, at } = result
  if (kind !== 'rejected' || !request) return undefined

  const note = findNoteBeforeResult(result, context, 'clientRefused', 'clientStopped')
  if (note?.node !== request.client || note.at !== at) return undefined
  if (note.note === 'clientRefused')
    return { text: `${fact}, because the storage has already seen the newer fencing token ${note.values['seen']}` }

  const reason = TIMEOUT_REASONS[getNode(request.client, at - 1, context)?.state.leaf.path ?? '']
  return { text: `${fact}, because it timed out ${reason ?? 'before the write'}`, detail: 'It has written nothing.' }
}

/** By the state of the client. */
const TIMEOUT_REASONS: Readonly<Record<string, string>> = {
  asking: 'waiting for the lock',
  looking: 'waiting for the storage, which it asks only once',
  'holding.reading': 'waiting for the file from the storage, which it asks only once',
}

const NEEDS: Readonly<Record<string, string>> = {
  acquire: 'it needs the lock first',
  granted: 'it needs the lock first',
  fetch: 'it must read the file from the storage',
  contents: 'it must read the file from the storage',
}

/** The client's timeout is long, so the result shows when the message is lost. */
function explainFailure(result: ComparedResult, context: Context): Partial<Result> | null | undefined {
  const { request, undelivered } = result
  const { names, formatRequest } = context
  if (!request) return undefined
  const subject = `${names(request.client)}’s ${formatRequest(request)}`

  const last = undelivered.findLast(({ message }) => message.type !== 'release')
  const lost = undelivered.find(({ message }) => message.type === last?.message.type)
  if (!lost || (result.kind === 'rejected' && lost.at < context.from)) return undefined

  const { at, message } = lost
  const need = NEEDS[message.type]
  if (need)
    return {
      kind: 'blocked',
      at,
      text: `${subject} makes no progress: ${need}, but ${describeLossCause(lost, context)}`,
    }
  if (message.type !== 'store' && message.type !== 'stored') return undefined
  const text = `${names(request.client)} gets no acknowledgement and cannot tell whether the write was stored, because ${describeLossCause(lost, context)}`
  return { kind: 'outcome-unknown', at, text }
}

function explainSuccess(result: ComparedResult, context: Context): string | undefined {
  const { fact, kind, request, undelivered, at } = result
  const { names } = context
  if (request?.op.op !== 'edit')
    return request && kind !== 'delayed' ? `${fact}, because a read needs only the storage, not the lock` : undefined

  const lapse = findNoteBeforeResult(result, context, 'lapsed')
  if (lapse?.node === request.client)
    return `${fact}, because its lease expired before the write, so it acquired the lock again`
  const expiry = findNoteBeforeResult(result, context, ...EXPIRY_NOTES)
  const holder = String(expiry?.values['client'] ?? request.client)
  if (holder !== request.client && expiry?.note === 'ranOutLate')
    return `${fact}, because ${names(expiry.node)}’s wall clock jumped back, so ${names(holder)}’s lease expired late`
  if (holder !== request.client) return `${fact}, because the lock became free when ${names(holder)}’s lease expired`

  if (kind === 'delayed') {
    const lost = undelivered.find(({ message }) => ['acquire', 'granted', 'free'].includes(message.type))
    const reason = lost
      ? `${describeLossCause(lost, context)}, so the client asked for the lock again`
      : describeSlowLink(at, context)
    return reason && `${fact}, because ${reason}`
  }
  const write = context.run.notes('wrote').findLast((note) => note.at <= at && note.values['client'] === request.client)
  return (
    write &&
    `${fact}, because it gets the lock, and the storage has seen no token higher than its token ${write.values['token']}`
  )
}
