import {
  describeMissingQuorum,
  describeStopped,
  describeUnreachable,
  explainDelay,
  explainIdle,
  explainLostRequest,
  explainToleratedMessage,
  explainUnsafeStep,
  findReadAt,
  findUsualRequest,
  getNotesOfRequest,
  getNotesUntil,
  getReachableServers,
  isClockFault,
  type ComparedResult,
  type OperationRecord,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import {
  describeClocks,
  explainLowerTimestamp,
  explainMisorderedRead,
  findAcknowledgedVersion,
  getKey,
} from './clock-skew.ts'
import type { State } from './coordinator.ts'
import { getTimestampSource, type Config } from './spec.ts'
import { isNewer } from './versioned-values.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Do reads and writes get their quorums, and does a read see the latest write?',

  clocks: describeClocks,

  explain(result, context) {
    switch (result.kind) {
      case 'lost-write':
        return explainLowerTimestamp(result, context) ?? explainLostWrite(result, context)
      case 'violation':
        return explainMisorderedRead(result, context) ?? explainStaleRead(result, context)
      case 'blocked':
      case 'rejected':
        return explainMissingQuorum(result, context) ?? explainLostRequest(result, () => 'its coordinator', context)
      case 'unavailable-write':
        return `${result.fact}. A write waits for only W = ${getSizes(context).w} of the replicas`
      case 'different-result':
        return explainOtherVersion(result, context)
      case 'diverged':
        return explainDiverged(result, context)
      case 'delayed':
        return explainSlowerQuorum(result, context) ?? explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return explainIdle(result, getMessageReasons(context), describeSizes(context), context)
      default:
        return undefined
    }
  },
}

function getSizes({ config, run, from }: Context) {
  const n = run.serversAt(from).length
  const r = Math.min(config.readQuorum, n)
  const w = Math.min(config.writeQuorum, n)
  return { n, r, w, overlaps: r + w > n && config.withoutQuorum === 'refuse' }
}

function describeSizes(context: Context): string {
  const { n, r, w } = getSizes(context)
  return `a write waits for ${w < n ? 'only ' : ''}W = ${w} of ${n} replicas, and a read for R = ${r}`
}

const getCoordinator = ({ client, responder, op }: OperationRecord, { config }: Context) =>
  config.coordination === 'client' ? client : (responder ?? op.to ?? '')

const WITHOUT_QUORUM = {
  goesOnAlone: 'stopped waiting for a quorum, and continued without one',
  acknowledgesAlone: 'acknowledged a write without a quorum',
}

function explainLostWrite(result: ComparedResult, context: Context): string | undefined {
  const { fact, request, at } = result
  const { config, run } = context
  if (!request) return undefined

  const isKeyStored = run.serversAt(at).some((server) => server.context.disk?.copies[getKey(request)])
  if (!isKeyStored)
    return config.scrubEveryMs === 0
      ? `${fact}. The last copy is gone, and no anti-entropy runs to replace a lost copy`
      : undefined
  if (request.op.op === 'add' && config.lists === 'replace')
    return `${fact}. An add reads the list and writes it back, so a concurrent add with a higher version overwrites it`

  const { n, r, w } = getSizes(context)
  if (r + w <= n && config.versionsFrom === 'quorum')
    return `${fact}. With R = ${r}, W = ${w} and N = ${n}, the quorums need not overlap, so two writes can miss each other’s versions`
  return explainUnsafeStep(result, WITHOUT_QUORUM, context)
}

/** Explains a read that returns an older version than a request that had ended before it. */
function explainStaleRead({ at }: ComparedResult, context: Context): string | undefined {
  const { config, run, names, formatRequest } = context
  const { n, r, w } = getSizes(context)
  const read = findReadAt(at, context)
  if (!read) return undefined

  const own = findAcknowledgedVersion(read, context)
  const hasNewerVersion = (request: OperationRecord) => {
    const version = findAcknowledgedVersion(request, context)
    return version !== undefined && (!own || isNewer(version, own))
  }
  const earlier = run
    .worldAt(read.calledAt)
    .operations.filter((other) => other.outcome === 'ok' && getKey(other) === getKey(read))
  const write = earlier.findLast(({ op }) => op.op !== 'read')
  const missed = [write, earlier.findLast(({ op }) => op.op === 'read')].find(
    (other) => other && hasNewerVersion(other),
  )
  if (!missed) return undefined

  const reader = `${names(read.client)}’s read`
  if (missed !== write) {
    if (config.repair === 'before-answer') return undefined
    return `${reader} returns an older value than ${names(missed.client)}’s earlier read, which saw an unfinished write and did not write it back to a quorum first`
  }

  const stale = `${reader} misses the acknowledged ${formatRequest(missed)}`
  if (r + w <= n) return `${stale}. With R = ${r}, W = ${w} and N = ${n}, the quorums need not overlap`

  const holders = run
    .serversAt(read.calledAt)
    .filter((server) => server.context.disk?.copies[getKey(read)]?.op === missed.op.id)
  const isTooRare = holders.length < w && config.withoutQuorum === 'refuse'
  if (isTooRare)
    return `${stale}. Quorums overlap only while W = ${w} replicas store a write, and ${formatShortfall(holders.length)} did`
  return explainUnsafeStep({ fact: stale, at, nodes: [] }, WITHOUT_QUORUM, context)
}

const formatShortfall = (count: string | number | undefined): string => (count === 0 ? 'none' : `only ${count}`)

function explainMissingQuorum(result: ComparedResult, context: Context) {
  const { fact, request } = result
  const { config, run, names } = context
  const failure = getNotesOfRequest(result, context, 'refuses', 'leavesOpen').find(
    ({ node }) => node === (config.coordination === 'server' ? (request?.op.to ?? node) : request?.client),
  )
  if (!failure || !request) return undefined

  const { node, at, values } = failure
  const { count, needed } = values
  if (failure.note === 'leavesOpen') {
    const text = `${formatShortfall(count)} of the W = ${needed} required replicas acknowledged ${context.formatRequest(request)} in time, and a partial write cannot be undone`
    return { kind: 'outcome-unknown' as const, at: Math.max(at, result.at), text }
  }

  const voters = run.serversAt(at).map(({ id }) => id)
  const quorum = { node, voters, need: Number(needed), noun: 'replicas' }
  const writesBack = getNotesOfRequest(result, context, 'writesBack').some((note) => note.node === node)
  const purpose = writesBack ? 'to write the value back' : 'for a quorum'

  // The network explains the failure only if it has not changed since the call.
  const [atCall, atFailure] = [request.calledAt, at].map((time) =>
    describeMissingQuorum(quorum, purpose, run.worldAt(time), context),
  )
  const missed = voters.filter(
    (id) => id !== node && result.undelivered.some(({ from, to }) => from === id || to === id),
  )
  const running = missed.filter((id) => !describeStopped([id], at, context))
  const causes = [describeStopped(missed, at, context), describeUnreachable(node, running, at, context)].filter(Boolean)
  const responses =
    quorum.need === 1 ? 'no response' : `${formatShortfall(count)} of the ${needed} responses of a quorum`
  const tooFew = `${names(node)} got ${responses} in time${causes.length > 0 ? `: ${causes.join(', and ')}` : ''}`
  const reason = atCall === atFailure ? (atFailure ?? tooFew) : tooFew
  return { at: Math.max(at, result.at), text: `${fact}, because ${reason}` }
}

/** If quorums overlap, it is normal that some replicas have an old value. */
function explainDiverged({ fact }: ComparedResult, context: Context): string | null {
  const { n, w, overlaps } = getSizes(context)
  if (overlaps) return null
  if (context.config.withoutQuorum === 'answer')
    return `${fact}, because each side accepts writes even without a quorum`
  return `${fact}, because a write needs only W = ${w} of ${n} replicas, and the others do not receive it`
}

function explainSlowerQuorum({ fact, request, undelivered }: ComparedResult, context: Context): string | undefined {
  const missing = undelivered.map(({ from, to }) => (from === request?.client ? to : from))
  if (missing.length === 0 || context.config.coordination !== 'client') return undefined
  return `${fact}. Without the response of ${context.names(...missing)}, the quorum has to include a slower replica`
}

function getMessageReasons(context: Context) {
  const sizes = describeSizes(context)
  return {
    lost: { get: sizes, got: sizes, put: sizes, kept: sizes },
    duplicated: context.config.rules['count-replicas-once']
      ? 'a copy has the same version, and each replica counts only once toward a quorum'
      : undefined,
  }
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, at, request } = result
  const { n, r, w } = getSizes(context)
  const aboutMessage = explainToleratedMessage(result, context, getMessageReasons(context))
  if (aboutMessage || !request) return aboutMessage

  const { length } = getReachableServers(getCoordinator(request, context), at, context)
  const largest = Math.max(r, w)
  if (length === n && largest === n) return `${fact}, because every replica still responds, so the quorums are complete`
  if (length === n || length < largest) return `${fact}, because ${describeSizes(context)}`
  return `${length} of ${n} replicas ${length === 1 ? 'is' : 'are'} still enough for W = ${w} and R = ${r}, so ${fact}`
}

function explainRecovered({ fact, at, request }: ComparedResult, context: Context): string | Partial<Result> {
  const [repair] = getNotesUntil(at, context, 'isRepaired')
  if (repair) return `${fact}. Read repair sent the newest value to ${context.names(repair.node)}`
  if (!request && getTimestampSource(context.config))
    return `${fact}, because each replica keeps the highest timestamp that it receives`
  if (!request) return `${fact}, because each write goes to all replicas, and replaces an old value`

  const { from, names } = context
  const { n, r, w } = getSizes(context)
  const [letter, size] = request.op.op === 'read' ? ['R', r] : ['W', w]
  const need = `${letter} = ${size} of ${n} replicas`
  const coordinator = getCoordinator(request, context)
  const [before = 0, now = 0] = [from - 1, at].map((time) => getReachableServers(coordinator, time, context).length)

  if (before >= size && findUsualRequest(request, context)?.outcome === 'ok') {
    const text = `${fact}, as it would without this repair. It needs only ${need}, and ${names(coordinator)} already reached ${before}`
    return { kind: 'same-outcome', text }
  }
  return now > before && now >= size
    ? `${fact}, because it needs ${need}, and ${names(coordinator)} now reaches ${now} instead of ${before}`
    : `${fact}, because ${describeSizes(context)}`
}

function explainOtherVersion({ fact }: ComparedResult, context: Context): Partial<Result> {
  const { n, r, w } = getSizes(context)
  const text = `${fact}, because this fault changes which versions are among the first R = ${r} responses`
  return r + w > n ? { text } : { text, detail: 'With R + W ≤ N, a read quorum need not overlap a write quorum' }
}
