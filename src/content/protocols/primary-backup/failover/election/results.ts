import {
  describeMissingQuorum,
  explainToleratedMessage,
  explainWithLeader,
  getNotesOfRequest,
  getNotesUntil,
  getReachableServers,
  getRunningLeaders,
  getRunningServers,
  getTarget,
  isClockFault,
  majorityOf,
  type ComparedResult,
  type LeaderAlgorithm,
  type Micros,
  type NodeId,
  type NodeState,
  type Quorum,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import { hasLog, isPrimary } from '../../server.ts'
import { getWriteMajority, parseServerList } from './members.ts'
import type { State } from './server.ts'
import type { Config } from '../../spec.ts'
import { hasWrite } from '../observed-servers.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  clocks: () =>
    'the primary orders writes by their position in its log. Clocks only time heartbeats and failure detection',

  find: findConflictingWrites,

  explain: (result, context) =>
    explainOwn(result, context) ?? explainWithLeader(result, context, describePrimaryBackup(context)),
}

function explainOwn(result: ComparedResult, context: Context) {
  switch (result.kind) {
    case 'lost-write':
      return explainLostWrite(result, context)
    case 'split-brain':
      return explainSplitBrain(result, context)
    case 'blocked':
    case 'rejected':
      return (
        explainManualFailover(result, context) ??
        explainNoCandidate(result, context) ??
        explainRefusedCandidate(result, context) ??
        explainMissingCopy(result, context)
      )
    case 'delayed':
      return explainFallback(result, context)
    case 'tolerated':
      return isClockFault(context) ? undefined : (explainLateStepDown(context) ?? explainTolerated(result, context))
    case 'unchanged':
    case 'same-outcome':
      return explainLateStepDown(context) ?? explainWaitForOperator(result, context)
    default:
      return undefined
  }
}

const getArbiterId = ({ run, from }: Context) => run.serversAt(from).find(({ leaf }) => leaf.path === 'arbiter')?.id

const canBeElected = (server: NodeState<State>, { neverPromote }: Config): boolean =>
  hasLog(server) &&
  server.context.voters.includes(server.id) &&
  !parseServerList(neverPromote, server.context.members).includes(server.id)

/** Returns the servers that must store a write before the primary acknowledges it. */
function getCommitQuorum({ id, context }: NodeState<State>, { ack, nonVoting }: Config): Quorum {
  const { members, disk, arbiter } = context
  const noun = arbiter === null ? 'servers' : 'data servers'
  if (ack === 'majority') return { node: id, ...getWriteMajority(context), noun: nonVoting ? `voting ${noun}` : noun }

  const voters = ack === 'sync' && disk.syncStandbys ? [id, ...disk.syncStandbys] : members
  const need = { async: 1, 'semi-sync': 2, sync: voters.length }[ack]
  return { node: id, voters, need, noun }
}

const RESENDS = 'the next heartbeat shows the primary which entries the backup lacks'

function explainLostHeartbeat(context: Context): string | undefined {
  const { config, run, action, from } = context
  const receiver = run.serversAt(from).find(({ id }) => 'to' in action && id === action.to)

  if (receiver && receiver.id === getArbiterId(context)) return 'an arbiter never starts an election'
  if (config.failover === 'manual') return 'with manual failover, a backup never promotes itself'
  if (receiver && !canBeElected(receiver, config))
    return 'that backup is excluded from promotion and starts no election'
  if (run.notes('elected', 'tookOver').length > 0) return undefined
  return run.notes('soundsOut').length > 0
    ? 'a backup that times out gets no majority to replace the primary'
    : 'the next one arrives before the backup’s failure detection timeout'
}

function describePrimaryBackup(context: Context): LeaderAlgorithm<State> {
  const { config, names } = context
  return {
    words: {
      leader: 'primary',
      epoch: 'term',
      quorum: config.ack === 'majority' ? 'a majority' : 'enough servers',
      signal: 'heartbeats',
      election: 'to become primary',
    },
    timeoutNotes: ['soundsOut', 'tookOver'],
    lost: {
      ship: `${RESENDS}, and it resends them`,
      shipAck: 'the backup acknowledges its whole log again in its reply to the next heartbeat',
      arbiterAck: 'the arbiter responds to every heartbeat, and no write waits for it',
      heartbeat: explainLostHeartbeat(context),
    },
    duplicated: 'log entries have fixed positions and requests have IDs, so a copy changes nothing',

    isLeader: ({ leaf }) => leaf.path === 'primary',
    getEpoch: ({ context: { disk } }) => disk.epoch,
    getQuorum: ({ id, context: { voters } }) => ({
      node: id,
      voters,
      need: config.rules['majority-to-promote'] ? majorityOf(voters.length) : 1,
      noun: config.nonVoting ? 'voting servers' : 'servers',
    }),
    servesClients: (server) => isPrimary(server) || canBeElected(server, config),
    getCommitQuorum: (server) => getCommitQuorum(server, config),

    describeElection({ id }, at) {
      const { votes, members } = getNotesUntil(at, context, 'elected').find((note) => note.at === at)?.values ?? {}
      return votes === undefined ? undefined : `${votes} of ${members} servers elected ${names(id)}`
    },

    describeCatchUp({ id }, at) {
      const [demoted] = getNotesUntil(at, context, 'gaveWay')
      return demoted
        ? `${names(demoted.node)} saw the higher term of ${names(id)} and became its backup`
        : `the primary, ${names(id)}, sends each backup the entries that it lacks`
    },
  }
}

/** Returns the running primaries, newest first. */
const getPrimaries = (at: Micros, context: Context) => getRunningLeaders(at, context, describePrimaryBackup(context))

function explainSplitBrain({ fact, at }: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { config, run, names } = context
  const [newer, older] = getPrimaries(at, context)
  if (!newer || !older) {
    const demoted = getNotesUntil(at, context, 'gaveWay', 'steppedDown').at(-1)
    const reason = demoted?.note === 'gaveWay' ? 'saw the higher term' : 'timed out without a majority'
    if (demoted?.at === context.from && context.action.do === 'resume') {
      const text = `${names(demoted.node)} resumed as an outdated primary, but it ${reason} and stepped down at once`
      return { kind: 'recovered', at: demoted.at, text, detail: '' }
    }
    return demoted && `${fact}, until ${names(demoted.node)} ${reason} and stepped down`
  }

  const isSafe = config.ack === 'majority' || config.ack === 'sync'
  const quorum = getCommitQuorum(older, config)
  const missing = isSafe ? describeMissingQuorum(quorum, 'to acknowledge a write', run.worldAt(at), context) : undefined
  if (missing !== undefined)
    return {
      text: `${fact}, but ${missing}`,
      detail: `${names(older.id)} cannot acknowledge a write, so no acknowledged write is at risk`,
    }

  const isSlow = run.worldAt(at).nodes.some(({ state, slowUs }) => state.id === older.id && slowUs > 0)
  if (isSlow)
    return `${fact}. There was a failover to ${names(newer.id)}, but ${names(older.id)} is slow, not dead, and still accepts writes`

  const election = getNotesUntil(at, context, 'elected', 'tookOver').find(({ node }) => node === newer.id)
  const takeover = election?.note === 'tookOver' ? 'promoted itself' : 'was elected'
  return `${fact}. ${names(newer.id)} ${takeover} in term ${newer.context.disk.epoch}, but ${names(older.id)} has not seen that term and still accepts writes`
}

/** Updates a lasting split brain when each primary has acknowledged a write that the other lacks. */
function findConflictingWrites(context: Context): readonly Result[] {
  const { config, run, from, names, formatRequest } = context
  const [newer, older] = getPrimaries(run.to, context)
  if (!newer || !older || (config.ack !== 'async' && config.ack !== 'semi-sync')) return []

  const { operations } = run.worldAt(run.to)
  const findOwnWrite = (primary: NodeState<State>, rival: NodeState<State>) =>
    operations.find(({ op, outcome }) => outcome === 'ok' && hasWrite(primary, op.id) && !hasWrite(rival, op.id))
  const first = findOwnWrite(older, newer)
  const second = findOwnWrite(newer, older)
  if (!first || !second) return []

  const at = Math.max(from, first.returnedAt ?? from, second.returnedAt ?? from)
  const [left, right] = [first, second].map((write) => `${names(write.client)}’s ${formatRequest(write)}`)
  const text = `${names(older.id, newer.id)} are both primary. ${names(older.id)} acknowledged ${left}, and ${names(newer.id)} acknowledged ${right}`
  const detail = `${names(older.id)} has not seen the newer term, and ${describeEarlyReply(older.id, first.returnedAt ?? at, context)}. Only one of the two writes can survive`
  return [{ kind: 'split-brain', at, text, detail, nodes: [older.id, newer.id] }]
}

/** Returns why a primary has acknowledged a write at `at` that a failover can lose. */
function describeEarlyReply(primary: NodeId, at: Micros, { config, history }: Context): string {
  if (config.ack === 'async') return 'replied without waiting for a backup'

  const mode = history.notes('fellBack', 'waitsAgain').findLast((note) => note.node === primary && note.at <= at)
  return mode?.note === 'fellBack'
    ? 'fell back to asynchronous replication when no backup answered in time'
    : 'waited for only one backup'
}

function explainLostWrite({ fact, request, at }: ComparedResult, context: Context): string | undefined {
  const { config, names } = context
  const [primary] = getPrimaries(at, context)
  const primariesAtReply = request?.returnedAt === undefined ? [] : getPrimaries(request.returnedAt, context)
  const writer = primariesAtReply.findLast((server) => request && hasWrite(server, request.op.id))?.id
  const isEarly = config.ack === 'async' || config.ack === 'semi-sync'
  if (!request || !primary || writer === undefined || writer === primary.id || !isEarly) return undefined
  if (hasWrite(primary, request.op.id)) return undefined

  const reply = `${names(writer)} ${describeEarlyReply(writer, request.returnedAt ?? at, context)}`
  const hasRolledBack = getNotesUntil(at, context, 'rolledBack').some(({ node }) => node === writer)
  return hasRolledBack
    ? `${fact}. ${reply}, and has now rolled back its log to match the new primary, ${names(primary.id)}`
    : `${fact}. ${reply}, and the new primary, ${names(primary.id)}, never received that part of the log`
}

function explainManualFailover({ fact, at }: ComparedResult, context: Context): string | undefined {
  if (context.config.failover !== 'manual' || getPrimaries(at, context).length > 0) return undefined
  return `${fact}, because no primary is running, and with manual failover only an operator can promote a backup`
}

function explainWaitForOperator({ at }: ComparedResult, context: Context): Partial<Result> | undefined {
  if (context.config.failover !== 'manual' || getPrimaries(at, context).length > 0) return undefined

  const text = 'no primary is running, and with manual failover only an operator can promote a backup'
  return { kind: getPrimaries(context.from - 1, context).length > 0 ? 'blocked' : 'unchanged', text }
}

/** Explains a request whose client reaches only servers that start no election. */
function explainNoCandidate({ fact, at, request }: ComparedResult, context: Context): string | undefined {
  const { config, names } = context
  const running = getRunningServers(at, context)
  const able = running.filter((server) => isPrimary(server) || canBeElected(server, config))
  if (running.length === 0 || config.failover === 'manual') return undefined

  if (able.length === 0) {
    if (running.some(hasLog))
      return `${fact}, because no primary is running, and every running backup is excluded from promotion`
    return config.arbiters > 0
      ? `${fact}, because no data server is running, and an arbiter cannot become primary`
      : undefined
  }

  const reached = request ? getReachableServers(request.client, at, context) : []
  if (!request || reached.length === 0 || able.some(({ id }) => reached.includes(id))) return undefined
  return `${fact}, because ${names(request.client)} reaches only ${names(...reached)}, which cannot start an election`
}

/** Explains that no primary is elected, because an excluded server has a newer log than the candidate. */
function explainRefusedCandidate({ fact, at }: ComparedResult, context: Context) {
  const { config, run, names } = context
  if (getPrimaries(at, context).length > 0 || run.notes('elected').length > 0) return undefined

  const excluded = run.serversAt(at).flatMap((server) => (canBeElected(server, config) ? [] : server.id))
  const refusal = run.notes('refusesBehind').find(({ node }) => excluded.includes(node))
  if (!refusal) return undefined

  const candidate = names(String(refusal.values['candidate']))
  const reason = `${names(refusal.node)} is excluded from promotion, and does not vote for ${candidate}, whose log is behind`
  return { text: `${fact}, because no primary is elected. ${reason}`, at: Math.max(at, refusal.at) }
}

/** Explains a write whose primary reaches the arbiter, but too few servers with data. That may follow a failover. */
function explainMissingCopy({ kind, request, at: blockedAt }: ComparedResult, context: Context) {
  const { config, run, names, formatRequest } = context
  const arbiter = getArbiterId(context)
  const [primary] = getPrimaries(run.to, context)
  if (kind !== 'blocked' || arbiter === undefined || !primary || !request || !hasWrite(primary, request.op.id))
    return undefined

  const at = Math.max(blockedAt, run.notes('elected').at(-1)?.at ?? 0)
  const purpose = `to commit ${formatRequest(request)}`
  const missing = describeMissingQuorum(getCommitQuorum(primary, config), purpose, run.worldAt(at), context)
  if (missing === undefined || !getReachableServers(primary.id, at, context).includes(arbiter)) return undefined
  return { at, text: `${missing}. The arbiter, ${names(arbiter)}, votes but stores no data` }
}

/** A request right after the fault can still succeed, although the primary is about to step down for good. */
function explainLateStepDown(context: Context): Partial<Result> | undefined {
  const { run, baseline, names } = context
  const last = run.notes('steppedDown', 'elected', 'tookOver').at(-1)
  if (getPrimaries(run.to, { ...context, run: baseline }).length === 0) return undefined
  if (last?.note !== 'steppedDown' || getPrimaries(run.to, context).length > 0) return undefined

  const text = `${names(last.node)} stepped down, because it did not hear from a majority of the voters. No server accepts writes`
  return { kind: 'blocked', at: last.at, text, detail: '', nodes: [last.node] }
}

function explainFallback(result: ComparedResult, context: Context): string | undefined {
  const [fallback] = getNotesOfRequest(result, context, 'fellBack')
  if (!fallback) return undefined
  return `${result.fact}, because ${context.names(fallback.node)} waited for a backup in vain, and then fell back to asynchronous replication`
}

function describeWhyNoWait({ context: state }: NodeState<State>, context: Context): string | undefined {
  const { ack } = context.config
  if (ack === 'async') return 'replicates asynchronously and does not wait for any backup'
  if (ack === 'semi-sync') return 'replicates semi-synchronously and waits for at most one backup'
  if (ack === 'majority' && getWriteMajority(state).need === 1)
    return 'is the only voter with data, so a majority write needs only one copy'

  const target = getTarget(context)
  if (target === state.arbiter) return 'does not wait for the arbiter, which stores no data'

  const isNonVoting = state.members.some((id) => id === target && !state.voters.includes(id))
  return ack === 'majority' && isNonVoting ? 'does not wait for a server without a vote' : undefined
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, at } = result
  const { names } = context
  const [primary] = getPrimaries(at, context)
  const reason = primary && describeWhyNoWait(primary, context)
  if (!primary || reason === undefined) return undefined

  const aboutMessage = explainToleratedMessage(result, context, describePrimaryBackup(context))
  return aboutMessage ?? `${fact}, because the primary, ${names(primary.id)}, ${reason}`
}
