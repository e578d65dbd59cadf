import { microsToMs, type EngineEffect, type Micros, type Value } from '../../../../core/engine/protocol.ts'
import { getOtherMembers } from '../../../../core/protocol-kit/quorum.ts'
import { DEFAULT_QUORUM_KEY, quorumSpec } from '../definitions.ts'
import type {
  QuorumClientRequest,
  CompletedQuorumOp,
  QuorumNodeState,
  QuorumEventOf,
  QuorumOpName,
  ReplicaPutRequest,
  InFlightQuorumOp,
} from '../definitions.ts'
import {
  isSameVersionTag,
  mergeAllVersionedLists,
  findHighestVersionCopy,
  formatQuorumValue,
  appendToVersionedList,
} from '../versioned-values.ts'
import type { VersionedValue } from '../versioned-values.ts'
import {
  handleHandoffAck,
  storeCopyIfNewer,
  awaitLateReadReplies,
  awaitLateWriteAcks,
  readRepair,
  recordHandoffHints,
} from './replica-and-repair.ts'
import {
  getQuorumOpRetryTime,
  earliestQuorumOpRetry,
  earliestQuorumOpDeadline,
  wrapQuorumEventHandler,
} from './step-builder.ts'
import type { QuorumHandlerDraft } from './step-builder.ts'

const { note, reply, send, sendToOthers } = quorumSpec

/**
 * The coordinator: a read collects copies from R replicas, and a write stores a copy on W replicas. To get a higher
 * version than any existing one, a write first queries R replicas (Lynch & Shvartsman 1997).
 */

/** Starts a read or write on a client, which runs it itself or hands it to a server (DeCandia et al. 2007, §6.4). */
export const startQuorumOperation = wrapQuorumEventHandler((draft, { op: operation, config }: QuorumEventOf<'op'>) => {
  const { node } = draft
  const { id, op, key = DEFAULT_QUORUM_KEY, value = null, to = node.defaultServer } = operation
  const request: QuorumClientRequest = { id, op: op as QuorumOpName, key, value, client: null }
  if (config.coordination === 'client') return coordinate(draft, request)
  const serial = node.counter + 1
  const task = newTask(request, 'delegated', draft.timeAfter(config.clientTimeoutMs))
  const payload = op === 'read' ? {} : { value }
  return draft
    .patch({ counter: serial })
    .putTask(task)
    .addEffects(send(to, { type: 'request', id, session: node.incarnation, serial, op, key, ...payload }))
})

/** Coordinates a client's request. Persists its serial number first, to detect duplicates even after a crash. */
export const coordinateQuorumRequest = wrapQuorumEventHandler(
  (draft, { from, message, config }: QuorumEventOf<'request'>) => {
    const { id, session, serial, op, key = DEFAULT_QUORUM_KEY, value = null } = message
    const { disk } = draft.node
    if (!disk) return draft
    const isDuplicate = serial <= (disk.lastSerials[session] ?? 0)
    if (isDuplicate && config.rules['serve-once']) return draft.addEffects(note('recognises', { from, op }))
    const updated = { ...disk, lastSerials: { ...disk.lastSerials, [session]: serial } }
    return coordinate(draft.patch({ disk: updated }), { id, op: op as QuorumOpName, key, value, client: from })
  },
)

function newTask(request: QuorumClientRequest, phase: InFlightQuorumOp['phase'], deadline: Micros): InFlightQuorumOp {
  return { ...request, phase, replies: [], storing: null, acks: [], isDegraded: false, deadline }
}

/** Starts coordinating an operation. A coordinator that is also a replica counts its own copy immediately. */
function coordinate(draft: QuorumHandlerDraft, request: QuorumClientRequest): QuorumHandlerDraft {
  const { node, event } = draft
  const { id, op, key, value } = request
  const task = newTask(request, 'gather', draft.timeAfter(event.config.quorumTimeoutMs))
  if (op === 'write' && event.config.versionsFrom === 'own-count') return write(draft, task, { value })
  const gets = sendToOthers(node, { type: 'get', task: id, op, key })
  const replies = node.disk ? [{ from: node.self, stored: node.disk.copies[key] ?? null }] : []
  return checkReadQuorum(draft.addEffects(...gets), scheduleRetry(draft, { ...task, replies }))
}

/** Sets when an operation next resends its requests to the replicas, unless `askAgainMs` is 0. */
function scheduleRetry(draft: QuorumHandlerDraft, task: InFlightQuorumOp): InFlightQuorumOp {
  const { retryAt: _, ...rest } = task
  const { askAgainMs } = draft.event.config
  return askAgainMs > 0 ? { ...rest, retryAt: draft.timeAfter(askAgainMs) } : rest
}

const clampQuorum = (size: number, { node }: QuorumHandlerDraft): number => Math.min(size, node.members.length)

// Phase 1: collect copies from R replicas

export const handleReplicaGetResponse = wrapQuorumEventHandler(
  (draft, { from, message, config }: QuorumEventOf<'got'>) => {
    const task = draft.node.tasks[message.task]
    if (!task || (task.phase !== 'gather' && task.phase !== 'linger')) return draft
    const isDuplicate = task.replies.some((response) => response.from === from)
    if (isDuplicate && config.rules['count-replicas-once']) return draft
    const updated = { ...task, replies: [...task.replies, { from, stored: message.stored }] }
    return task.phase === 'gather' ? checkReadQuorum(draft, updated) : awaitLateReadReplies(draft, updated)
  },
)

function checkReadQuorum(draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft {
  const hasQuorum = task.replies.length >= clampQuorum(draft.event.config.readQuorum, draft)
  return hasQuorum ? finishReadPhase(draft, task) : draft.putTask(task)
}

function finishReadPhase(draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft {
  const copies = task.replies.map(({ stored }) => stored)
  const { rules, lists } = draft.event.config
  const newest = rules['newest-answers'] ? findHighestVersionCopy(copies) : (copies[0] ?? null)
  const found = lists === 'join' ? mergeAllVersionedLists(copies) : newest
  switch (task.op) {
    case 'read':
      return read(draft, task, found)
    case 'write':
      return write(draft, task, { value: task.value })
    // Not atomic: entries that were added since phase 1 are missing from the list that is written back.
    case 'add':
      return write(draft, task, appendToVersionedList(found, { op: task.id, value: task.value }, lists))
    case 'cas': {
      const [expected = null, next = null] = Array.isArray(task.value) ? (task.value as readonly Value[]) : []
      return (found?.value ?? null) === expected
        ? write(draft, task, { value: next })
        : finish(draft, task, { ...toResult(found), value: false })
    }
  }
}

/**
 * Completes a read. With `before-answer` repair, first writes the value back to a quorum unless it is known to be on
 * one (Attiya, Bar-Noy & Dolev 1995).
 */
function read(draft: QuorumHandlerDraft, task: InFlightQuorumOp, found: VersionedValue | null): QuorumHandlerDraft {
  const { config } = draft.event
  const holders = task.replies.filter(({ stored }) => isSameVersionTag(stored?.version, found?.version))
  const isOnQuorum = holders.length >= clampQuorum(config.writeQuorum, draft)
  if (!found || config.repair !== 'before-answer' || isOnQuorum || task.isDegraded)
    return finish(draft, task, toResult(found))
  const noted = draft.addEffects(note('writesBack', { key: task.key, value: formatQuorumValue(found.value) }))
  return store(noted, task, found, 'repair')
}

/** Sends a write to the replicas, with a version higher than any that this node has read or issued. */
function write(
  draft: QuorumHandlerDraft,
  task: InFlightQuorumOp,
  content: Pick<VersionedValue, 'value' | 'addedBy'>,
): QuorumHandlerDraft {
  const { counter, incarnation, disk } = draft.node
  const newest = findHighestVersionCopy([...task.replies.map(({ stored }) => stored), disk?.copies[task.key] ?? null])
  const number = Math.max(counter, newest?.version.number ?? 0) + 1
  const stored: VersionedValue = { version: { number, by: incarnation }, ...content, op: task.id }
  return store(draft.patch({ counter: number }), task, stored, 'write')
}

// Phase 2: store the copy on W replicas

function store(
  draft: QuorumHandlerDraft,
  task: InFlightQuorumOp,
  stored: VersionedValue,
  why: ReplicaPutRequest['why'],
): QuorumHandlerDraft {
  const { node, event } = draft
  const { id, key } = task
  const puts = sendToOthers(node, { type: 'put', task: id, key, stored, why })
  const disk = node.disk && storeCopyIfNewer(node.disk, key, stored, event.config)
  return checkWriteQuorum(draft.patch({ disk }).addEffects(...puts), {
    ...scheduleRetry(draft, task),
    phase: 'store',
    storing: stored,
    acks: node.disk ? [node.self] : [],
    deadline: draft.timeAfter(event.config.quorumTimeoutMs),
  })
}

export const handleReplicaPutAck = wrapQuorumEventHandler((draft, event: QuorumEventOf<'kept'>) => {
  const { from, message, config } = event
  if (message.why === 'handoff') return handleHandoffAck(draft, event)
  const task = draft.node.tasks[message.task]
  if (!task?.storing) return draft
  if (task.acks.includes(from) && config.rules['count-replicas-once']) return draft
  const updated = { ...task, acks: [...task.acks, from] }
  return task.phase === 'store' ? checkWriteQuorum(draft, updated) : awaitLateWriteAcks(draft, updated)
})

const checkWriteQuorum = (draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft =>
  task.acks.length < clampQuorum(draft.event.config.writeQuorum, draft)
    ? draft.putTask(task)
    : finish(draft, task, getStoreResult(task))

type Result = Pick<CompletedQuorumOp, 'outcome' | 'value' | 'version'>

const toResult = (found: VersionedValue | null): Result => ({
  outcome: 'ok',
  value: found?.value ?? null,
  version: found?.version ?? null,
})

/** Returns the result after storing a value: the value itself for a read, `true` for a `cas`, otherwise `null`. */
const getStoreResult = ({ op, storing }: InFlightQuorumOp): Result => ({
  ...toResult(storing),
  ...(op !== 'read' && { value: op === 'cas' ? true : null }),
})

const FAILED: Result = { outcome: 'failed', value: null, version: null }
const UNKNOWN: Result = { ...FAILED, outcome: 'unknown' }

/** Completes an operation that the client handed to a server. Ignores a response after the client timed out. */
export const finishDelegatedQuorumOp = wrapQuorumEventHandler((draft, { message }: QuorumEventOf<'response'>) => {
  const { id, outcome, value = null, version = null } = message
  const task = draft.node.tasks[id]
  return task ? finish(draft, task, { outcome, value, version }) : draft
})

/** Completes an operation and responds. Keeps collecting late replies if they are needed to repair replicas. */
function finish(draft: QuorumHandlerDraft, task: InFlightQuorumOp, result: Result): QuorumHandlerDraft {
  const { node, event } = draft
  const { repair, handoffEveryMs } = event.config
  const next = draft
    .patch({ completed: [...node.completed, toCompletedOp(task, result)] })
    .addEffects(...respond(task, result), ...ackNotes(node, task, result))
  const lingering: InFlightQuorumOp = { ...task, phase: 'linger' }
  if (task.op === 'read') {
    const shouldRepair = repair === 'after-answer' && task.phase !== 'delegated' && result.outcome === 'ok'
    return shouldRepair ? awaitLateReadReplies(next, lingering) : next.removeTask(task)
  }
  const mayHandOff = handoffEveryMs > 0 && node.disk !== null && task.storing !== null
  return mayHandOff ? awaitLateWriteAcks(next, lingering) : next.removeTask(task)
}

function toCompletedOp({ id, op, key, replies, acks, storing }: InFlightQuorumOp, result: Result): CompletedQuorumOp {
  const won = op === 'cas' && storing !== null && result.outcome === 'ok'
  return {
    id,
    op,
    key,
    ...result,
    replaced: won ? (findHighestVersionCopy(replies.map(({ stored }) => stored))?.version ?? null) : null,
    readFrom: replies.map(({ from }) => from),
    acks,
  }
}

/** Returns the response to the client. A server sends none if the outcome is unknown, so the client times out. */
function respond({ id, op, client }: InFlightQuorumOp, { outcome, value, version }: Result): readonly EngineEffect[] {
  const hasValue = outcome === 'ok' && op !== 'write'
  if (client === null) return [reply(id, outcome, hasValue ? value : undefined)]
  if (outcome === 'unknown') return []
  return [send(client, { type: 'response', id, outcome, ...(hasValue && { value }), ...(version && { version }) })]
}

function ackNotes({ members }: QuorumNodeState, task: InFlightQuorumOp, { outcome }: Result): readonly EngineEffect[] {
  const { op, key, storing, acks, isDegraded } = task
  if (outcome !== 'ok' || storing === null || isDegraded || op === 'read') return []
  const values = { key, value: formatQuorumValue(storing.value), copies: acks.length, members: members.length }
  return [note('acknowledges', values)]
}

/**
 * Resends the requests that are due, which is safe because they are idempotent. If a script fires the timer early, the
 * earliest retry is treated as due.
 */
export const retryReplicaRequests = wrapQuorumEventHandler((draft, { mono }: QuorumEventOf<'againTimeout'>) => {
  const { tasks } = draft.node
  const until = Math.max(mono, earliestQuorumOpRetry(tasks))
  return Object.values(tasks)
    .filter((task) => getQuorumOpRetryTime(task) < Infinity && getQuorumOpRetryTime(task) <= until)
    .reduce(resendToPending, draft)
})

function resendToPending(draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft {
  const { id, op, key, storing: stored } = task
  const replied = stored ? task.acks : task.replies.map(({ from }) => from)
  const why = op === 'read' ? 'repair' : 'write'
  const requests = getOtherMembers(draft.node)
    .filter((to) => !replied.includes(to))
    .map((to) => send(to, stored ? { type: 'put', task: id, key, stored, why } : { type: 'get', task: id, op, key }))
  return draft.addEffects(note('asksAgain', { op, key }), ...requests).putTask(scheduleRetry(draft, task))
}

/** Times out the operations whose deadline has passed, or the earliest one if the timer was fired early. */
export const expireOverdueQuorumOps = wrapQuorumEventHandler((draft, { mono }: QuorumEventOf<'deadlineTimeout'>) => {
  const { tasks } = draft.node
  const until = Math.max(mono, earliestQuorumOpDeadline(tasks))
  return Object.values(tasks)
    .filter(({ deadline }) => deadline <= until)
    .reduce(expireTask, draft)
})

function expireTask(draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft {
  switch (task.phase) {
    case 'delegated': {
      const values = { op: task.op, waitedMs: waitedMs(draft, task, draft.event.config.clientTimeoutMs) }
      return finish(draft.addEffects(note('clientGaveUp', values)), task, UNKNOWN)
    }
    case 'gather':
      return onReadQuorumTimeout(draft, task)
    case 'store':
      return onWriteQuorumTimeout(draft, task)
    case 'linger':
      return task.op === 'read' ? readRepair(draft, task) : recordHandoffHints(draft, task)
  }
}

/** Returns how long an operation waited, which is less than `timeoutMs` if its timer was fired early. */
const waitedMs = ({ event }: QuorumHandlerDraft, { deadline }: InFlightQuorumOp, timeoutMs: number): number =>
  Math.round(timeoutMs + microsToMs(event.mono - deadline))

/** Handles a read quorum timeout: the operation fails or continues with possibly stale data. */
function onReadQuorumTimeout(draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft {
  const { readQuorum, quorumTimeoutMs, withoutQuorum } = draft.event.config
  const { op, key, replies } = task
  const needed = clampQuorum(readQuorum, draft)
  const values = { op, key, count: replies.length, needed, waitedMs: waitedMs(draft, task, quorumTimeoutMs) }
  return withoutQuorum === 'refuse' || replies.length === 0
    ? finish(draft.addEffects(note('refuses', values)), task, FAILED)
    : finishReadPhase(draft.addEffects(note('goesOnAlone', values, 'surprising')), { ...task, isDegraded: true })
}

/** Handles a write quorum timeout. A partial write cannot be undone, so it is never reported as `failed`. */
function onWriteQuorumTimeout(draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft {
  const { writeQuorum, quorumTimeoutMs, withoutQuorum } = draft.event.config
  const { op, key, acks } = task
  const needed = clampQuorum(writeQuorum, draft)
  const values = { op, key, count: acks.length, needed, waitedMs: waitedMs(draft, task, quorumTimeoutMs) }
  if (withoutQuorum === 'answer' && acks.length > 0) {
    const noted = draft.addEffects(note('acknowledgesAlone', values, 'surprising'))
    return stopAwaitingAcks(finish(noted, { ...task, isDegraded: true }, getStoreResult(task)), task)
  }
  return op === 'read'
    ? finish(draft.addEffects(note('refuses', values)), task, FAILED)
    : stopAwaitingAcks(finish(draft.addEffects(note('leavesOpen', values)), task, UNKNOWN), task)
}

/** Stops waiting for a timed-out write, and records which replicas missed it so that it can be resent. */
const stopAwaitingAcks = (draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft =>
  task.op === 'read' || !(task.id in draft.node.tasks) ? draft : recordHandoffHints(draft, task)

// Guards that derive a node's statechart state from the phases of its tasks

const hasTaskIn =
  (phase: InFlightQuorumOp['phase']) =>
  ({ tasks }: QuorumNodeState): boolean =>
    Object.values(tasks).some((task) => task.phase === phase)

export const isAwaitingCoordinator = hasTaskIn('delegated')
export const isInReadPhase = hasTaskIn('gather')
export const isInWritePhase = hasTaskIn('store')
/** Returns true if all of a node's operations have a result, even if some still collect late replies. */
export const areAllQuorumOpsDone = ({ tasks }: QuorumNodeState): boolean =>
  Object.values(tasks).every(({ phase }) => phase === 'linger')

export const hasNoQuorumOps = ({ tasks }: QuorumNodeState): boolean => Object.keys(tasks).length === 0
export const hasOpenQuorumOps = (node: QuorumNodeState): boolean => !hasNoQuorumOps(node)
