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
import type { State } from './coordinator.ts'
import { DEFAULT_KEY, type Config, type Message } from './spec.ts'
import {
  findNewest,
  formatValue,
  formatVersionNumber,
  isSameVersion,
  isTimestamp,
  type VersionedValue,
} from './versioned-values.ts'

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

function sets(input: FigureInput): SetsFigureData {
  const { world, nameOf } = input
  const servers = input.servers as readonly Server[]
  const key = world.operations.at(-1)?.op.key ?? DEFAULT_KEY
  const findLast = (isRead: boolean) =>
    world.operations.findLast(({ op }) => (op.key ?? DEFAULT_KEY) === key && (op.op === 'read') === isRead)
  const lastWrite = findLast(false)
  const shown = [lastWrite ?? [], findLast(true) ?? []]
    .flat()
    .map((record) => [record, findResponses(record, input)] as const)
  const outlined = shown.map(([record, responses]) => outlineOperation(record, responses, input))
  const [writeAt = -1, readAt = -1] = shown.map(([{ callId }]) => callId)
  // A later write makes the read's replies history.
  const oldRepliers = readAt > writeAt ? shown.flatMap(([, responses]) => listOldRepliers(responses)) : []
  const isInBoth = (id: NodeId) => outlined.length === 2 && outlined.every(({ members }) => members.includes(id))
  const shared = servers.map(({ id }) => id).filter(isInBoth)
  const getCopy = ({ context }: Server) => context.disk?.copies[key] ?? null
  const newest = findNewest(servers.map(getCopy))
  const overlap = `${joinWithAnd(shared.map(nameOf))} ${plural(shared.length, 'is', 'are')} in both sets.`
  // The set of a request that is still open or has failed is not a quorum.
  const areComplete = shown.filter(([{ outcome }, { size }]) => outcome === 'ok' && size > 0).length === 2
  const now = shared.length > 0 ? overlap : areComplete ? 'No replica is in both sets.' : ''
  return {
    world,
    sets: outlined,
    summary: input.isSandbox
      ? [describeQuorums(world.config as Config, servers[0]?.context.members.length ?? 0), now]
      : [],
    arrangement: 'row',
    marked: shared,
    notes: new Map(
      servers.map((server) => [
        server.id,
        describeCopy(key, getCopy(server), newest, oldRepliers.includes(server.id), lastWrite?.op.value),
      ]),
    ),
    links: [],
  }
}

export const figures = { sets }
