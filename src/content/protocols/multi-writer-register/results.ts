import {
  areConnected,
  explainCutOffClient,
  explainDelay,
  explainIdle,
  explainSlowLink,
  explainToleratedMessage,
  explainUnreachableReplica,
  findReadAt,
  getNotesOfRequest,
  getNotesUntil,
  getReachableServers,
  getRunningServers,
  isClockFault,
  msToMicros,
  type ComparedResult,
  type Micros,
  type OperationRecord,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './protocol.ts'
import { DEFAULT_KEY, usesCommitWait, type Config } from './spec.ts'
import { formatAssignment, mergeVersion, type Version } from './versions.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: ({ config }) =>
    config.order === 'version vector'
      ? 'Do the replicas converge, and keep every concurrent write?'
      : 'Do the replicas converge on the write that really came last?',

  clocks: describeClocks,

  find(context) {
    // No request depends on a single round of anti-entropy.
    const { action, run } = context
    const dropped = run.undelivered.find(({ why, message }) => why === 'dropped' && message.type === 'sync')
    if (action.do !== 'drop' || !dropped || dropped.to !== action.to) return []
    return [{ kind: 'tolerated', at: dropped.at, nodes: [dropped.to], text: `a sync message is lost, but ${RESENDS}` }]
  },

  explain(result, context) {
    switch (result.kind) {
      case 'lost-write':
        return explainWipedTie(result, context) ?? explainLostWrite(result, context)
      case 'unavailable-write':
        return `${result.fact}. A replica acknowledges a write without waiting for the others`
      case 'violation':
        return explainStaleRead(result, context) ?? explainTie(result, context)
      case 'different-result':
        return (
          explainStaleRead(result, context) ??
          `${result.fact}, because a replica answers from its own data, and this fault changes which write wins there`
        )
      case 'blocked':
        return explainUnreachableReplica(result, context) ?? explainCutOffClient(result, context)
      case 'outcome-unknown':
        // A replica responds without the others, so their lost messages do not make it late.
        if (context.delayed) return undefined
        return result.request?.late && (explainSlowLink(result, 'the response comes too late', context) ?? result.fact)
      case 'diverged':
        return `${result.fact}, because a replica acknowledges a write without waiting for the others, and replication between them fails`
      case 'delayed':
        return explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return explainIdle(result, MESSAGE_REASONS, 'any replica serves requests on its own', context)
      default:
        return undefined
    }
  },
}

const RESENDS = 'each round of anti-entropy sends all stored data again'

/** Returns how far the clock of each node is from the true time. */
const getOffsets = (at: Micros, { run }: Context) =>
  new Map(run.worldAt(at).nodes.map(({ state, clock }) => [state.id, clock.offset]))

function describeClocks(context: Context): string {
  const { config, run, from, formatDuration } = context
  const { order, waitOutMs } = config
  if (order === 'version vector') return 'version vectors count writes and do not use the clock'
  if (order === 'client clock')
    return 'timestamps come from the clients’ clocks, and this fault has lost no write so far'
  if (order === 'hybrid') return 'a hybrid clock moves past every timestamp that it receives, even from a fast clock'
  if (order !== 'server clock') return 'these timestamps come from counters and do not use the clock'

  const allOffsets = getOffsets(from, context)
  const offsets = run.serversAt(from).map(({ id }) => allOffsets.get(id) ?? 0)
  const spread = Math.max(...offsets) - Math.min(...offsets)
  const difference = `the clocks differ by up to ${formatDuration(spread)}`
  if (usesCommitWait(config) && spread <= msToMicros(waitOutMs))
    return `${difference}, and the commit wait of ${waitOutMs} ms outlasts that, so a later write gets a higher timestamp`
  const excess = usesCommitWait(config) ? ', more than the commit wait' : ''
  return `${difference}${excess}, but this fault has lost no write so far. A later write loses only if its timestamp is lower`
}

const getKey = (request: OperationRecord | undefined): string => request?.op.key ?? DEFAULT_KEY

const getVersions = (key: string, at: Micros, { run }: Context): readonly Version[] =>
  run.serversAt(at).flatMap(({ up, context }) => (up === 'up' ? (context.disk.store[key] ?? []) : []))

const findWrite = ({ op }: Version, { run }: Context) =>
  run.worldAt(run.to).operations.find((record) => record.op.id === op)

/** Explains a write that loses to an earlier write from a clock that was ahead. */
function explainLostWrite({ fact, request, at }: ComparedResult, context: Context): string | undefined {
  const { config, names, formatDuration } = context
  const server = request?.responder ?? request?.op.to
  if (!request || server === undefined || config.order !== 'server clock') return undefined

  const key = getKey(request)
  for (const version of getVersions(key, at, context)) {
    const earlier = findWrite(version, context)
    if (!earlier || earlier.calledAt >= request.calledAt) continue
    const lead =
      (getOffsets(earlier.calledAt, context).get(version.by) ?? 0) -
      (getOffsets(request.calledAt, context).get(server) ?? 0)
    if (lead < request.calledAt - earlier.calledAt || version.by === server) continue

    const excess = usesCommitWait(config) ? ', more than the commit wait' : ''
    const skew = `${names(version.by)}’s clock was ${formatDuration(lead)} ahead of ${names(server)}’s${excess}`
    return `${fact}. ${skew}, so the earlier ${formatAssignment(key, version)} has a higher timestamp`
  }
  return undefined
}

/** Explains a write that only the wiped replica stored, because the replicas broke a tie differently. */
function explainWipedTie({ fact, request }: ComparedResult, context: Context): string | undefined {
  const { action, history, from, config, names } = context
  if (action.do !== 'wipe') return undefined

  const key = getKey(request)
  const getStored = (node: string) =>
    history.serversAt(from - 1).find(({ id }) => id === node)?.context.disk.store[key] ?? []
  const lost = getStored(action.node).find(({ op }) => op === request?.op.id)
  const tie = history.notes('tieKeeps', 'tieTakes').findLast(({ node, at }) => node !== action.node && at < from)
  const rival = tie && getStored(tie.node).find(({ op }) => op !== lost?.op)
  if (!lost || !tie || !rival) return undefined

  const { outcome } = mergeVersion([rival], lost, config)
  if (outcome !== 'tieWon' && outcome !== 'tieLost') return undefined
  return `${fact}. ${formatAssignment(key, rival)} has the same timestamp and won the tie on ${names(tie.node)}. Only ${names(action.node)} kept ${formatAssignment(key, lost)}, and its disk was wiped`
}

/** Explains a read from a replica that has not received an acknowledged write. */
function explainStaleRead(result: ComparedResult, context: Context): string | undefined {
  const { kind, check, at } = result
  const { run, names } = context
  const read = findReadAt(at, context)
  const replica = run.serversAt(at).find(({ id }) => id === (read?.responder ?? read?.op.to))
  if ((kind === 'violation' && check !== 'linearizable') || !read || !replica) return undefined

  const key = getKey(read)
  const stored = replica.context.disk.store[key] ?? []

  const missed = getVersions(key, at, context).find((version) => {
    const { outcome, returnedAt = Infinity } = findWrite(version, context) ?? {}
    const { outcome: merged } = mergeVersion(stored, version, context.config)
    return (merged === 'newer' || merged === 'concurrent') && outcome === 'ok' && returnedAt <= read.calledAt
  })
  if (!missed) {
    const write = run
      .worldAt(read.calledAt)
      .operations.findLast((other) => other.op.op === 'write' && other.outcome === 'ok' && getKey(other) === key)
    const isOverruled = kind === 'violation' && write && !stored.some(({ op }) => op === write.op.id)
    return isOverruled
      ? explainLostWrite({ ...result, fact: `${names(read.client)}’s read is stale`, request: write }, context)
      : undefined
  }
  return `${names(read.client)}’s read is stale, because ${names(replica.id)} answers from its own data and has not received ${formatAssignment(key, missed)}, which already got an OK`
}

function explainTie({ fact, check }: ComparedResult, { config: { ties }, run }: Context): string | undefined {
  const hasTie = run.notes('tieKeeps', 'tieTakes').length > 0
  if (check !== 'replicas-converge' || !hasTie) return undefined
  return `${fact}. Two writes have the same timestamp, and each replica keeps the one that arrives ${ties === 'keep' ? 'first' : 'last'}`
}

const MESSAGE_REASONS = {
  lost: { replicate: RESENDS, sync: RESENDS },
  duplicated: 'a replica recognizes a write that it already stores',
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, at } = result
  const aboutMessage = explainToleratedMessage(result, context, MESSAGE_REASONS)
  if (aboutMessage || getNotesUntil(at, context, 'asksFirst').length > 0) return aboutMessage

  const reached = getReachableServers(result.request?.op.to ?? '', at, context)
  const away = context.run.serversAt(at).flatMap(({ id }) => (reached.includes(id) ? [] : id))
  const isMissed = away.length > 0 && result.request?.op.op === 'write'
  const [wait] = result.request?.op.op === 'write' ? getNotesOfRequest(result, context, 'waitsOut') : []
  const reason = wait
    ? `commit wait needs no other replica: ${context.names(wait.node)} only waits ${wait.values['waitMs']} ms on its own clock`
    : 'any replica serves requests on its own, and replicates writes in the background'
  return {
    text: `${fact}, because ${reason}`,
    detail: isMissed ? `The write cannot go directly to ${context.names(...away)}, and is left to anti-entropy` : '',
  }
}

function explainRecovered(
  { fact, at, request }: ComparedResult,
  context: Context,
): string | Partial<Result> | undefined {
  const { config, run, from } = context
  const key = getKey(request ?? run.worldAt(at).operations.at(-1))
  const versions = getVersions(key, at, context)
  const [winner] = versions
  if (!winner) return undefined

  const before = getVersions(key, from, context)
  const isChanged = JSON.stringify(before) !== JSON.stringify(versions)
  if (!isChanged) {
    const stores = run.serversAt(at).map((server) => JSON.stringify(server.context.disk.store))
    if (new Set(stores).size === 1)
      return `${fact}. The replicas store the same data, so anti-entropy has nothing to repair`
    if (getNotesUntil(at, context, 'asksFirst').length > 0) return undefined
    return request && `${fact}, because any replica serves requests on its own`
  }
  if (config.order === 'version vector') {
    return getNotesUntil(at, context, 'keepsBoth').length > 0
      ? `${fact}. The version vectors show that the writes are concurrent, so the replicas keep them as siblings`
      : `${fact}, because anti-entropy delivered the missing write, whose version vector supersedes the old value`
  }
  if (versions.some(({ op }) => op !== winner.op) || versions.length < getRunningServers(at, context).length)
    return undefined

  const discarded = before.find((version) => {
    const write = findWrite(version, context)
    return (
      write?.outcome === 'ok' &&
      version.op !== winner.op &&
      !areConnected(run.worldAt(write.calledAt), version.by, winner.by)
    )
  })
  const text = `${fact} on ${formatAssignment(key, winner)}`
  if (!discarded)
    return `${fact}. Every running replica now has ${formatAssignment(key, winner)}, the write with the highest timestamp`
  return {
    text: `${text}, which wins by its timestamp. ${formatAssignment(key, discarded)} from the other side is discarded, although it got an OK`,
    detail: 'Last write wins keeps only one of two concurrent writes',
  }
}
