import {
  describeTimeoutCause,
  describeUnreachable,
  describeWipe,
  explainCutOffClient,
  explainDelay,
  explainIdle,
  explainLostRequest,
  explainToleratedMessage,
  explainUnsafeStep,
  findReadAt,
  getNewNotes,
  getNotesOfRequest,
  getNotesUntil,
  getPeers,
  getTarget,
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
  question: () => 'Can an update pass through the whole chain, from head to tail?',

  clocks: () => 'the head orders writes without a clock. Clocks time only the heartbeats and the tail’s lease',

  find: findFalseSuspicion,

  explain(result, context) {
    switch (result.kind) {
      case 'lost-write':
      case 'violation':
        return explainUnsafe(result, context)
      case 'failover':
        return explainFailover(result, context)
      case 'blocked':
      case 'rejected':
      case 'outcome-unknown':
        return (
          explainCutOffClient(result, context) ??
          explainBlocked(result, context) ??
          explainLostRequest(result, () => undefined, context) ??
          explainStall({ ...result, undelivered: [] }, context)
        )
      case 'delayed':
        return explainStall(result, context) ?? explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
      case 'same-outcome':
        return (
          explainRemoval(context) ??
          (result.note ? undefined : explainIdle(result, MESSAGE_REASONS, undefined, context))
        )
      default:
        return undefined
    }
  },
}

/** Returns the master, and the configuration according to it. */
function getChain(at: Micros, { run }: Context) {
  const master = run.serversAt(at).find(({ context }) => context.kind === 'master')
  const { chain = [], epoch = 0 } = master?.context.disk.membership ?? {}
  return { master: master?.id ?? '', isMasterRunning: master?.up === 'up', chain, epoch }
}

const formatChain = (at: Micros, context: Context): string =>
  getChain(at, context)
    .chain.map((id) => context.names(id))
    .join(' → ')

function findFalseSuspicion(context: Context): readonly Result[] {
  const { run, isRepair, names } = context
  const isRunning = (id: string, at: Micros) =>
    run.serversAt(at).some((server) => server.id === id && server.up === 'up')
  const removal = run.notes('removes').find(({ values, at }) => isRunning(String(values['peer']), at))
  if (!removal || isRepair) return []

  const { node: watcher, at } = removal
  const peer = String(removal.values['peer'])
  const cause = describeTimeoutCause({ watcher, peer, signal: 'heartbeats' }, at, context)
  const text = `the master removes ${names(peer)} from the chain although it is running, because ${cause ?? 'its heartbeats timed out'}`
  const others = getPeers(run.notes('removes').filter((note) => note.at === at && note !== removal))
  return [
    {
      kind: 'declared-dead',
      at,
      text,
      nodes: [peer],
      detail: others.length > 0 ? `It also removes ${names(...others)}` : '',
    },
  ]
}

/** Explains a repair of the chain that no request shows. */
function explainRemoval(context: Context): Partial<Result> | undefined {
  const removal = getNewNotes(context, 'removes').find(({ values }) => values['peer'] === getTarget(context))
  if (!removal) return undefined

  const text = `the master gets no heartbeat from ${context.names(...getPeers([removal]))}, and removes it. The chain is now ${formatChain(removal.at, context)}`
  return { kind: 'tolerated', at: removal.at, text }
}

function explainUnsafe(result: ComparedResult, context: Context): string | undefined {
  const { kind, at, check, nodes } = result
  const wipe = check === 'update-propagation' && describeWipe(nodes.slice(0, 1), context)
  if (wipe)
    return `${wipe}, so it has forgotten updates that it had already passed down the chain to ${context.names(...nodes.slice(1))}`

  const read = kind === 'violation' ? findReadAt(at, context) : undefined
  const server = read?.responder ?? read?.op.to
  if (read && server !== undefined && !getChain(at, context).chain.includes(server))
    return `${context.names(read.client)}’s read is stale, because ${context.names(server)} still answers as the tail after the master has removed it`

  return explainUnsafeStep(
    result,
    { sendsNothing: 'did not resend the unacknowledged updates to its new successor' },
    context,
  )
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
  const { master, isMasterRunning, chain, epoch } = getChain(at, context)
  const head = chain[0] ?? ''
  const tail = chain.at(-1) ?? ''
  if (!request) return undefined

  if (run.serversAt(at).some((server) => server.context.disk.membership.epoch > epoch))
    return `${fact}, because the master has lost the current configuration, so the tail cannot renew its lease`

  const isWrite = request.op.op === 'write'
  const brokenLink = chain
    .map((id, i) => describeUnreachable(chain[i - 1] ?? id, [id], at, context))
    .find((reason) => reason !== undefined)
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

  const removed = getPeers(getNotesOfRequest(result, context, 'removes').filter(({ at }) => at <= result.at))
  if (removed.length > 0) return `${fact}, because the chain stalls until the master removes ${names(...removed)}`

  const lost = undelivered.find(({ message }) => message.type === 'append')
  if (lost)
    return `${fact}, because every server in the chain must store it, and the update to ${names(lost.to)} had to be resent`

  const [refusal] = getNotesOfRequest(result, context, 'leaseOver', 'joinsStill')
  const condition = refusal?.note === 'leaseOver' ? 'a valid lease' : 'caught up'
  return refusal && `${fact}, because the tail, ${names(refusal.node)}, serves no reads until it has ${condition}`
}

const MESSAGE_REASONS = {
  lost: {
    beat: 'the next heartbeat arrives before the master removes the server',
    lineup: 'the master sends the configuration again in response to the next heartbeat',
    stored: 'the tail replies to the client directly, and a later ack covers all earlier updates',
  },
  duplicated: 'updates have sequence numbers and configurations have epochs, so a copy changes nothing',
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, at } = result
  const { names } = context
  const aboutMessage = explainToleratedMessage(result, context, MESSAGE_REASONS)
  const removal = explainRemoval(context)
  if (aboutMessage || removal) return aboutMessage ?? { ...removal, at: Math.max(at, removal?.at ?? at), detail: fact }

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
