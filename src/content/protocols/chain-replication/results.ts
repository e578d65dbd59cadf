import {
  describeTimeoutCause,
  describeUnreachable,
  explainCutOffClient,
  explainDelay,
  explainToleratedMessage,
  getNotesOfRequest,
  getNotesUntil,
  getPeers,
  isClockFault,
  type ComparedResult,
  type Micros,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './nodes.ts'

type Context = ResultContext<State>

export const results: ResultRules<State> = {
  clocks: () => 'the head orders writes without a clock. Clocks time only the heartbeats and the tail’s lease',

  find: findFalseSuspicion,

  explain(result, context) {
    switch (result.kind) {
      case 'failover':
        return explainFailover(result, context)
      case 'blocked':
      case 'rejected':
        return explainCutOffClient(result, context) ?? explainBlocked(result, context)
      case 'delayed':
        return explainStall(result, context) ?? explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      default:
        return undefined
    }
  },
}

/** Returns the master, and the chain according to it. */
function getChain(at: Micros, { run }: Context) {
  const [master] = run.serversAt(at)
  return { master: master?.id ?? '', chain: master?.context.disk.membership.chain ?? [] }
}

const formatChain = (at: Micros, context: Context): string =>
  getChain(at, context)
    .chain.map((id) => context.names(id))
    .join(' → ')

function findFalseSuspicion(context: Context): readonly Result[] {
  const { run, isRepair, names } = context
  const [removal] = run.notes('removes')
  if (!removal || isRepair) return []

  const { node: watcher, at } = removal
  const peer = String(removal.values['peer'])
  if (run.serversAt(at).find(({ id }) => id === peer)?.up !== 'up') return []
  const cause = describeTimeoutCause({ watcher, peer, signal: 'heartbeats' }, at, context)
  const text = `the master removes ${names(peer)} from the chain although it is running, because ${cause ?? 'its heartbeats timed out'}`
  const others = getPeers(run.notes('removes').filter((note) => note.at === at && note !== removal))
  return [{ kind: 'declared-dead', at, text, detail: others.length > 0 ? `It also removes ${names(...others)}` : '' }]
}

function explainFailover({ fact, at, nodes }: ComparedResult, context: Context): string | null | undefined {
  // A server that restarts with an old configuration only believes that it is the head.
  if (getChain(at, context).chain[0] !== nodes[0]) return null

  const removed = getPeers(getNotesUntil(at, context, 'removes'))
  if (removed.length === 0) return undefined
  return `${fact}, because the master got no heartbeat from ${context.names(...removed)} in time and shortened the chain`
}

function explainBlocked({ fact, request, at }: ComparedResult, context: Context): string | undefined {
  const { run, names } = context
  const { master, chain } = getChain(at, context)
  const head = chain[0] ?? ''
  const tail = chain.at(-1) ?? ''
  if (!request) return undefined

  const [masterEpoch = 0, ...epochs] = run.serversAt(at).map((server) => server.context.disk.membership.epoch)
  if (epochs.some((epoch) => epoch > masterEpoch))
    return `${fact}, because the master has lost the current configuration, so the tail cannot renew its lease`

  const isWrite = request.op.op === 'write'
  const brokenLink = chain
    .map((id, i) => describeUnreachable(chain[i - 1] ?? id, [id], at, context))
    .find((reason) => reason !== undefined)
  const isMasterRunning = run.serversAt(at)[0]?.up === 'up'
  if (isWrite && brokenLink !== undefined) {
    const remark = isMasterRunning ? '' : '. The master is not running either'
    return `${fact}, because a write must pass through the whole chain, and ${brokenLink}${remark}`
  }

  const noLease = describeUnreachable(tail, [master], at, context)
  if (noLease !== undefined)
    return `${fact}, because the tail, ${names(tail)}, responds only with a lease from the master, and ${noLease}`

  const noHead = isWrite ? describeUnreachable(request.client, [head], at, context) : undefined
  if (noHead !== undefined) return `${fact}, because a write must enter at the head, and ${noHead}`
  const noTail = describeUnreachable(request.client, [tail], at, context)
  return noTail && `${fact}, because only the tail responds to clients, and ${noTail}`
}

function explainStall(result: ComparedResult, context: Context): string | undefined {
  const { fact, undelivered } = result
  const { names } = context

  const removed = getPeers(getNotesOfRequest(result, context, 'removes'))
  if (removed.length > 0) return `${fact}, because the chain stalls until the master removes ${names(...removed)}`

  const lost = undelivered.find(({ message }) => message.type === 'append')
  if (lost)
    return `${fact}, because every server in the chain must store it, and the update to ${names(lost.to)} had to be resent`

  const [refusal] = getNotesOfRequest(result, context, 'leaseOver')
  return refusal && `${fact}, because the tail, ${names(refusal.node)}, serves no reads until it has a valid lease`
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, at } = result
  const { names } = context
  const aboutMessage = explainToleratedMessage(result, context, {
    lost: {
      beat: 'the next heartbeat arrives before the master removes the server',
      lineup: 'the master sends the configuration again in response to the next heartbeat',
      stored: 'the tail replies to the client directly, and a later ack covers all earlier updates',
    },
    duplicated: 'updates have sequence numbers and configurations have epochs, so a copy changes nothing',
  })
  if (aboutMessage) return aboutMessage

  const { chain } = getChain(at, context)
  if (chain.length === 1) return `${fact}, because it needs only ${names(...chain)}, which is both head and tail`
  return `${fact}, because it needs only the chain ${formatChain(at, context)}, which still works`
}

function explainRecovered({ fact, at, detail = '' }: ComparedResult, context: Context): string | Partial<Result> {
  const { run, from, names } = context
  const admissions = run.notes('admits')
  const shownAt = Math.max(at, admissions.at(-1)?.at ?? at)
  const chain = formatChain(shownAt, context)
  if (chain !== formatChain(run.to, context)) return fact

  if (admissions.length > 0) {
    const text = `the master had removed ${names(...getPeers(admissions))}, and a server rejoins at the tail with a copy of all data. The chain is now ${chain}`
    return { at: shownAt, text, detail: `${fact}. ${detail}`.trim() }
  }
  if (chain !== formatChain(from - 1, context)) return `${fact}, because the master has shortened the chain to ${chain}`
  return `${fact}, because the chain ${chain} works without a new configuration`
}
