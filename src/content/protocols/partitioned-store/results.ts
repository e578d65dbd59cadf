import {
  describeLossCause,
  describeStopped,
  describeUnreachable,
  explainCutOffClient,
  explainDelay,
  explainIdle,
  explainLostRequest,
  explainToleratedMessage,
  explainUnsafeStep,
  getNotesOfRequest,
  getNotesUntil,
  getPeers,
  getReachableServers,
  getServerIds,
  getTarget,
  isClockFault,
  msToMicros,
  plural,
  type ComparedResult,
  type Micros,
  type NodeId,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { getPartitionForKey, getPartitionHosts, toNodeId } from './database.ts'
import { isServing, type State } from './host.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Does one cluster keep running, with a replica of every shard?',

  clocks: () =>
    'each shard’s leader orders its calls without a clock, and this fault makes no server miss its heartbeat timeout',

  find: (context) => [...findShutdown(context), ...findSeparateClusters(context)],

  explain(result, context) {
    switch (result.kind) {
      case 'lost-write':
        return explainLostWrite(result, context)
      case 'violation':
        return explainViolation(result, context)
      case 'failover':
        return explainFailover(result, context)
      case 'blocked':
      case 'rejected':
        return explainCutOffClient(result, context) ?? explainUnavailable(result, context)
      case 'delayed':
        return explainStall(result, context) ?? explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return (
          explainIdleHost(result, context) ??
          explainIdle(result, MESSAGE_REASONS, 'a call needs only the replicas of its shard', context)
        )
      default:
        return undefined
    }
  },
}

const STOP_NOTES = ['stopsAsSmaller', 'stopsAsHalf', 'stopsIncomplete']

function findShutdown(context: Context): readonly Result[] {
  const { run, config } = context

  return run.notes(...STOP_NOTES).flatMap(({ node, at }) => {
    // By then, the other servers have detected the same failure.
    const settledAt = Math.min(run.to, at + msToMicros(2 * config.timeoutMs))
    const isDatabaseUp = run.serversAt(settledAt).some((host) => host.up === 'up' && isServing(host))
    const text = describeStop(node, at, context)
    return text === undefined ? [] : { kind: isDatabaseUp ? 'declared-dead' : 'blocked', at, text, nodes: [node] }
  })
}

/** Finds two serving clusters with no common server. */
function findSeparateClusters({ run, names }: Context): readonly Result[] {
  for (const { node, at } of run.notes('goesOn', 'goesOnAlone')) {
    const serving = run.serversAt(at).filter((host) => host.up === 'up' && isServing(host))
    const clusters = new Map(serving.map(({ id, context }) => [id, context.cluster.hosts.map(toNodeId)]))
    const own = clusters.get(node)
    const other = own && [...clusters.values()].find((members) => !members.some((id) => own.includes(id)))
    if (!own || !other) continue

    const text = `there are two clusters, one with ${names(...other)} and one with ${names(...own)}. Each has a replica of every shard and continues without the other`
    return [{ kind: 'split-brain', at, text, nodes: [...other, ...own] }]
  }
  return []
}

/** Returns why a host has shut down since the fault. */
function describeStop(host: NodeId, at: Micros, context: Context): string | undefined {
  const stop = getNotesUntil(at, context, ...STOP_NOTES).find(({ node }) => node === host)
  if (!stop) return undefined

  const name = context.names(host)
  const { left, hosts, lowest } = stop.values
  if (stop.note === 'stopsIncomplete')
    return `${name} shuts down, because a shard has no replica on the remaining servers`
  const side =
    stop.note === 'stopsAsHalf'
      ? `half of the servers, without the tie-breaker ${context.names(String(lowest))}`
      : `${left} of ${hosts} servers`
  return `${name} shuts down to prevent a split brain, because its side has only ${side}`
}

/** Returns the replicas of the request's shard, leader first, according to a host that is serving. */
function getReplicas({ request, at }: Pick<ComparedResult, 'request' | 'at'>, { run }: Context): readonly NodeId[] {
  const [cluster] = run
    .serversAt(at)
    .flatMap((host) => (host.up === 'up' && isServing(host) ? host.context.cluster : []))
    .toSorted((a, b) => b.epoch - a.epoch)
  const key = request?.op.key
  return cluster && key !== undefined ? getPartitionHosts(cluster, getPartitionForKey(cluster.catalog, key)) : []
}

function explainLostWrite(result: ComparedResult, context: Context): string | undefined {
  const { fact, at } = result
  const { action, config, run, from, names } = context
  if (at === from && action.do === 'restart' && config.commandLog === 'off')
    return `${fact}. Without a command log, a restart cannot bring back what was only in memory`

  const reset = run.notes('discards').find((note) => note.at === at)
  if (reset && !config.rules['partition-detection'])
    return `${fact}. ${names(reset.node)} had continued as a separate cluster, and discards its data to rejoin`

  const isDown = (id: NodeId, time: Micros) => run.serversAt(time).some((host) => host.id === id && host.up === 'down')
  const replicas = getReplicas({ ...result, at: at - 1 }, context)
  const candidates = replicas.length > 0 ? replicas : getServerIds(at, context)
  const crashed = candidates.filter((id) => isDown(id, at) && !isDown(id, at - 1))
  if (crashed.length === 0) return undefined

  const role = plural(crashed.length, 'was the last running replica', 'were the last running replicas')
  const storage = config.commandLog === 'off' ? 'kept it only in memory' : 'had not yet flushed the command log'
  return `${fact}. ${names(...crashed)} ${role} of that data, and ${storage}`
}

function explainViolation(result: ComparedResult, context: Context): string | undefined {
  const { fact, check } = result
  const { reads, rules } = context.config
  if (check === 'same-calls-same-rows')
    return `${fact}. Each replica executes the call itself, so it must be deterministic`
  if (check === 'no-dirty-reads' && reads === 'fast')
    return `${fact}. A fast read does not wait until every replica has executed the call`

  const splits = !rules['partition-detection'] && 'continued as a separate cluster instead of shutting down'
  const overlaps = 'started a call while another call was still running'
  return explainUnsafeStep(result, { overlaps, goesOnAlone: splits, goesOn: splits }, context)
}

function explainIdleHost({ at }: ComparedResult, context: Context): string | undefined {
  const { run, from, isRepair, names } = context
  const host = run.serversAt(from - 1).find(({ id }) => id === getTarget(context))
  if (host && !isRepair && !isServing(host)) return `${names(host.id)} had already left the cluster`

  const isDatabaseUp = run.serversAt(at).some((other) => other.up === 'up' && isServing(other))
  return isDatabaseUp
    ? undefined
    : 'the database is down, and a server that has left the cluster must restart to rejoin'
}

function explainFailover({ fact, at, nodes }: ComparedResult, context: Context): string | undefined {
  const { run, names } = context
  const hosts = run.serversAt(at).find(({ id }) => id === nodes[0])?.context.cluster.hosts ?? []
  const removed = getPeers(getNotesUntil(at, context, 'misses')).filter(
    (id) => !hosts.some((host) => toNodeId(host) === id),
  )
  if (removed.length === 0) return undefined
  return `${fact}, because the heartbeats of ${names(...removed)} timed out, and the remaining servers have a replica of every shard`
}

function explainUnavailable(result: ComparedResult, context: Context) {
  const { fact, request, at } = result
  const { run, names } = context
  if (!request) return undefined

  const reply = result.undelivered.find(({ to, message }) => to === request.client && message.type === 'redirect')
  if (reply?.why === 'dropped') return `${fact}, because ${describeLossCause(reply, context)}`

  const reached = getReachableServers(request.client, at, context)
  const getHosts = (time: Micros) => run.serversAt(time).filter(({ id }) => reached.includes(id))
  const usuallyStopped = context.baseline.notes(...STOP_NOTES).map(({ node }) => node)
  if (!getHosts(run.to).some(isServing)) {
    const stop = run.notes(...STOP_NOTES).find(({ node }) => reached.includes(node) && !usuallyStopped.includes(node))
    if (stop)
      return { text: describeStop(stop.node, stop.at, context) ?? fact, at: Math.max(at, stop.at), detail: fact }
    if (!getHosts(at).some(isServing)) {
      const left = `${names(...reached)} ${plural(reached.length, 'has', 'have')} left the cluster, and only a running cluster can admit a server`
      const text = explainLostRequest(result, () => undefined, context)
      return text ? { text, detail: `A retry would not help: ${left}` } : `${fact}, because ${left}`
    }
  }

  const [leader] = getReplicas(result, context)
  const unreachable = leader && describeUnreachable(request.client, [leader], at, context)
  if (unreachable) return `${fact}, because only the leader of its shard executes a call, and ${unreachable}`

  const queue = run.serversAt(at).find(({ id }) => id === leader)?.context.queue ?? []
  const queued = queue.find(({ call }) => call.id === request.op.id)
  const isBehind = queue.some((other) => other.isBlocked && other !== queued && other.partition === queued?.partition)
  const fragment = run.undelivered.find(
    (sent) => sent.at <= at && ['stand', 'stands', 'goOn'].includes(sent.message.type),
  )
  if (isBehind && fragment)
    return `${fact}, because it is queued behind a call that waits for every shard, and ${describeLossCause(fragment, context)}`

  const lost = result.undelivered.find(({ from, to }) => from !== request.client && to !== request.client)
  if (!lost) return explainLostRequest(result, () => undefined, context)
  return `${fact}, because a call waits for every replica that it involves, and ${describeLossCause(lost, context)}`
}

function explainStall(result: ComparedResult, context: Context): string | undefined {
  const { fact, undelivered } = result
  const suspects = getPeers(getNotesOfRequest(result, context, 'misses'))
  if (suspects.length > 0)
    return `${fact}, because a call waits for every replica of its shard, until the cluster removes a server whose heartbeats time out`

  const isResent = undelivered.some(({ message }) => message.type === 'run' || message.type === 'ran')
  return isResent
    ? `${fact}, because the shard’s leader waits for every replica, and had to resend the call`
    : undefined
}

const MESSAGE_REASONS = {
  lost: {
    heartbeat: 'the next heartbeat arrives before the failure detection timeout',
    ran: 'the replica’s next heartbeat also reports which calls it has executed',
  },
  duplicated: 'calls are numbered and heartbeats only repeat a state, so a copy changes nothing',
}

function explainTolerated(result: ComparedResult, context: Context) {
  const aboutMessage = explainToleratedMessage(result, context, MESSAGE_REASONS)
  if (aboutMessage) return aboutMessage

  const replicas = getReplicas(result, context)
  if (replicas.length === 0) return undefined

  const stopped = describeStopped(replicas, result.at, context)
  const isFastRead = result.request?.op.op === 'read' && context.config.reads === 'fast'
  if (isFastRead) return `${result.fact}, because a fast read needs only one replica of its shard`
  if (stopped && (result.request?.calledAt ?? 0) < context.from)
    return `${result.fact}, but only because every replica had already executed the call. Now ${stopped}`
  return `${result.fact}, because a call needs only the ${plural(replicas.length, 'server', 'servers')} of its own shard, ${context.names(...replicas)}`
}

function explainRecovered({ fact, at }: ComparedResult, context: Context): string | undefined {
  const { run, names } = context
  const stopped = run
    .serversAt(run.to)
    .flatMap(({ id, up, context: host }) => (up === 'up' && host.isStopped ? id : []))
  if (stopped.length > 0)
    return `${fact}, but ${names(...stopped)} ${plural(stopped.length, 'stays', 'stay')} shut down. A server that has left the cluster must restart to rejoin`

  const [joined] = getNotesUntil(at, context, 'isTakenIn')
  if (joined)
    return `${fact}. ${names(joined.node)} rejoined the cluster as a new member, which gets a copy of its shards`
  return undefined
}
