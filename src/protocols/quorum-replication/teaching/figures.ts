import {
  countWithNoun,
  joinWithAnd,
  plural,
  type ClientRequestMessage,
  type FigureInput,
  type MemberNote,
  type NodeId,
  type NodeState,
  type OperationRecord,
  type OutlinedSet,
  type SetsFigureData,
  type Value,
} from '#kit'
import type { State } from '../coordinator.ts'
import { DEFAULT_KEY, type Config, type Message } from '../spec.ts'
import {
  findNewest,
  formatValue,
  formatVersionNumber,
  isSameVersion,
  isTimestamp,
  type VersionedValue,
} from '../versioned-values.ts'

type Server = NodeState<State>

const SERIES = { write: 2, read: 0 }
/** An operation of a paused client may stay open for the rest of the run. */
const MAX_SCANNED_EVENTS = 20_000

/** The replicas that answered an operation. For a read, the copy that each one sent, unless it is the coordinator. */
type Responses = ReadonlyMap<NodeId, VersionedValue | null | undefined>

/**
 * Returns the replicas that answered an operation before its coordinator finished it: those that replied to a read, or
 * acknowledged a write. The coordinator forgets them, so they come from the trace.
 */
function findResponses(record: OperationRecord, input: FigureInput): Responses {
  const events = listMessageEvents(record, input)
  return record.op.op === 'read' ? findReadReplies(events) : findWriteAcks(events)
}

/** Yields the sends and deliveries of the messages that belong to an operation. */
function* listMessageEvents({ op, callId, returnId }: OperationRecord, { trace, eventCount }: FigureInput) {
  for (const event of trace.slice(callId, Math.min(returnId ?? eventCount, callId + MAX_SCANNED_EVENTS))) {
    if (event.kind !== 'send' && event.kind !== 'deliver') continue

    const message = event.message as Message | ClientRequestMessage
    const opId = 'task' in message ? message.task : message.id
    if (opId === op.id) yield { event, message }
  }
}

type MessageEvents = ReturnType<typeof listMessageEvents>

function findReadReplies(events: MessageEvents): Responses {
  const replies = new Map<NodeId, VersionedValue | null | undefined>()
  let server: NodeId | undefined
  for (const { event, message } of events) {
    if (event.kind === 'send') {
      const hasResult = message.type === 'put' || message.type === 'response'
      if (hasResult) break
      continue
    }

    if (message.type === 'request') server ??= event.node
    if (message.type === 'got') replies.set(event.messageId.from, message.stored)
    // A server counts its own copy without a message.
    if (server) replies.set(server, undefined)
  }
  return replies
}

function findWriteAcks(events: MessageEvents): Responses {
  const acks = new Map<NodeId, undefined>()
  let server: NodeId | undefined
  for (const { event, message } of events) {
    if (event.kind === 'deliver') {
      if (message.type === 'request') server ??= event.node
      if (message.type === 'kept') acks.set(event.messageId.from, undefined)
      continue
    }

    // A compare-and-set that returns false stores nothing.
    const reportsWrite = message.type === 'response' && message.outcome === 'ok' && message.value !== false
    if (server && (message.type === 'put' || reportsWrite)) acks.set(server, undefined)
    if (message.type === 'response') break
  }
  return acks
}

const ENDINGS = { ok: '', open: ' so far', failed: ', failed', unknown: ', outcome unknown' }

/** Returns the replicas that sent an older copy than another replica did. */
function listOldRepliers(responses: Responses): readonly NodeId[] {
  const newest = findNewest([...responses.values()].filter((copy) => copy !== undefined))
  // A copy with a lower timestamp may be the later write.
  if (newest && isTimestamp(newest.version)) return []

  return [...responses].flatMap(([id, copy]) =>
    copy === undefined || isSameVersion(copy?.version, newest?.version) ? [] : id,
  )
}

function describeReplies(responses: Responses, outcome: OperationRecord['outcome']): string {
  const replies = countWithNoun(responses.size, 'reply', 'replies') + ENDINGS[outcome]
  const old = listOldRepliers(responses).length
  const isEveryCopyKnown = ![...responses.values()].includes(undefined)
  return old > 0 && isEveryCopyKnown ? `${replies}, ${countWithNoun(old, 'was', 'were')} old` : replies
}

function outlineOperation(record: OperationRecord, responses: Responses, input: FigureInput): OutlinedSet {
  const { op, client, outcome, value } = record
  const members = [...responses.keys()]
  const owner = `${input.nameOf(client)}’s`
  const key = op.key ?? DEFAULT_KEY
  if (op.op === 'read') {
    const name = outcome === 'ok' ? `${owner} read: ${key} = ${formatValue(value)}` : `${owner} read`
    const details = [describeReplies(responses, outcome)]
    return { series: SERIES.read, name, members, details }
  }
  const name = op.op === 'write' ? `${owner} write: ${key} = ${formatValue(op.value)}` : `${owner} update of ${key}`
  return { series: SERIES.write, name, members, details: [countWithNoun(members.length, 'ack') + ENDINGS[outcome]] }
}

function describeQuorums({ readQuorum, writeQuorum, withoutQuorum, rules }: Config, n: number): string {
  const w = Math.min(writeQuorum, n)
  const r = Math.min(readQuorum, n)
  if (w + r <= n) return `${w} + ${r} ≤ ${n}, so a read can miss the last write.`
  if (withoutQuorum === 'answer') return `${w} + ${r} > ${n}, but a request can succeed without a quorum.`
  if (!rules['count-replicas-once']) return `${w} + ${r} > ${n}, but a replica can be counted twice.`
  return `${w} + ${r} > ${n}, so write and read quorums overlap.`
}

/** `wasOld` tells that the replica sent an old copy to the read that is shown. It may have caught up since. */
function describeCopy(
  key: string,
  copy: VersionedValue | null,
  newest: VersionedValue | null,
  wasOld: boolean,
  lastWritten: Value | undefined,
): readonly MemberNote[] {
  const isCurrent = copy !== null && isSameVersion(copy.version, newest?.version)
  const content = { text: copy ? `${key} = ${formatValue(copy.value)}` : 'empty', isCurrent }
  if (copy && isTimestamp(copy.version)) return [content, { text: formatVersionNumber(copy.version), isCurrent }]

  // The last write can get a lower version than a concurrent one, and is then not old.
  const outdated = copy && copy.value === lastWritten && newest?.value !== lastWritten ? 'loses' : 'old'
  return [
    content,
    isCurrent ? { text: wasOld ? 'was old' : 'new', isCurrent: !wasOld } : { text: newest ? outdated : '', isCurrent },
  ]
}

interface ShownOperation {
  readonly record: OperationRecord
  readonly responses: Responses
}

function sets(input: FigureInput): SetsFigureData {
  const { world } = input
  const servers = input.servers as readonly Server[]
  const key = world.operations.at(-1)?.op.key ?? DEFAULT_KEY
  const write = findLastOperation(input, key, 'write')
  const read = findLastOperation(input, key, 'read')
  const shown = [write, read].filter((operation) => operation !== undefined)
  const shared = servers.map(({ id }) => id).filter((id) => write?.responses.has(id) && read?.responses.has(id))

  // A later write makes the read's replies history.
  const isReadAfterWrite = write && read && read.record.callId > write.record.callId
  const oldRepliers = isReadAfterWrite ? listOldRepliers(read.responses) : []

  const getCopy = ({ context }: Server) => context.disk?.copies[key] ?? null
  const newest = findNewest(servers.map(getCopy))
  const replicaCount = servers[0]?.context.members.length ?? 0
  return {
    world,
    sets: shown.map(({ record, responses }) => outlineOperation(record, responses, input)),
    summary: input.isSandbox
      ? [describeQuorums(world.config as Config, replicaCount), describeOverlap(shown, shared.map(input.nameOf))]
      : [],
    arrangement: 'row',
    marked: shared,
    notes: new Map(
      servers.map((server) => [
        server.id,
        describeCopy(key, getCopy(server), newest, oldRepliers.includes(server.id), write?.record.op.value),
      ]),
    ),
    links: [],
  }
}

/** Every operation other than a read counts as a write. */
function findLastOperation(input: FigureInput, key: string, kind: 'read' | 'write'): ShownOperation | undefined {
  const record = input.world.operations.findLast(
    ({ op }) => (op.key ?? DEFAULT_KEY) === key && (op.op === 'read' ? 'read' : 'write') === kind,
  )
  return record && { record, responses: findResponses(record, input) }
}

function describeOverlap(shown: readonly ShownOperation[], shared: readonly string[]): string {
  if (shared.length > 0) return `${joinWithAnd(shared)} ${plural(shared.length, 'is', 'are')} in both sets.`

  // The set of a request that is still open or has failed is not a quorum.
  const quorums = shown.filter(({ record, responses }) => record.outcome === 'ok' && responses.size > 0)
  return quorums.length === 2 ? 'No replica is in both sets.' : ''
}

export const figures = { sets }
