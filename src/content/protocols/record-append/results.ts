import {
  describeMissingQuorum,
  describeUnreachable,
  explainDelay,
  explainIdle,
  explainSlowLink,
  explainToleratedMessage,
  explainUnreachableReplica,
  explainUnsafeStep,
  getServerIds,
  isClockFault,
  type ComparedResult,
  type Micros,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './protocol.ts'

type Context = ResultContext<State>

export const results: ResultRules<State> = {
  question: () => 'Does every replica store each acknowledged record, and how many times?',

  clocks: () => 'the servers do not use clocks. The primary orders the records by assigning their offsets',

  explain(result, context) {
    switch (result.kind) {
      case 'violation':
      case 'lost-write':
        return explainUnsafe(result, context)
      case 'different-result':
        return `${result.fact}, because a read returns one replica’s file as it is, and each attempt to append gets its own offset`
      case 'blocked':
        return explainBlocked(result, context)
      case 'outcome-unknown':
        return explainTimeout(result, context)
      case 'delayed':
        return explainRetry(result, context) ?? explainDelay(result, context)
      case 'tolerated':
        return isClockFault(context) ? undefined : explainTolerated(result, context)
      case 'recovered':
        return explainRecovered(result, context)
      case 'unchanged':
        return explainIdle(
          result,
          { lost: {}, duplicated: undefined },
          'an append needs every replica, and a read needs one',
          context,
        )
      default:
        return undefined
    }
  },
}

const getPrimary = (at: Micros, { run }: Context) => run.serversAt(at).find(({ leaf }) => leaf.machine.id === 'primary')

function explainUnsafe(result: ComparedResult, context: Context): string | undefined {
  if (result.check === 'counted-once' && !context.config.rules['readers-check'])
    return `${result.fact}. A failed append leaves gaps and its retry leaves duplicates, which this reader does not skip`
  return explainUnsafeStep(result, { doesNotWait: 'sent an OK before every replica had the record' }, context)
}

function explainBlocked(result: ComparedResult, context: Context) {
  const { fact, request, at } = result
  const { run, names } = context
  const voters = getServerIds(context.from, context)
  const primary = getPrimary(at, context)?.id ?? ''
  if (request?.op.op !== 'append') return explainUnreachableReplica(result, context)

  const unreachable = describeUnreachable(request.client, [primary], at, context)
  if (unreachable !== undefined) {
    return {
      text: `${fact}, because only the primary, ${names(primary)}, assigns offsets, and ${unreachable}`,
      detail: 'In GFS, the master would replace a failed primary. Here the primary is fixed',
    }
  }
  const quorum = { node: primary, voters, need: voters.length, noun: 'replicas' }
  return describeMissingQuorum(quorum, 'to acknowledge an append', run.worldAt(at), context)
}

function explainTimeout(result: ComparedResult, context: Context) {
  const { action, from, config } = context
  const servers = getServerIds(from, context)
  const isReplicaSlow = action.do === 'slowLink' && servers.includes(action.from) && servers.includes(action.to)
  const waitsForAll = isReplicaSlow && result.request?.op.op === 'append' && config.rules['all-copies-first']
  const reason = waitsForAll ? 'the primary waits for every replica' : 'the client gives up after its retries'

  const text = explainSlowLink(result, reason, context)
  const detail = describeCopies(result, context)
  return text && detail ? { text, detail } : text
}

function explainRetry(result: ComparedResult, context: Context): string | undefined {
  const copies = describeCopies(result, context)
  return copies && `${result.fact}. ${copies}`
}

/** Describes a record that the primary has placed more than once. */
function describeCopies({ request, at }: ComparedResult, context: Context): string | undefined {
  const { names } = context
  const primary = getPrimary(at, context)
  const copies = primary?.context.disk.file.filter((record) => record && record.id === request?.op.id).length ?? 0
  if (!primary || copies < 2) return undefined
  return `Each repeated request gets a new offset, so ${names(primary.id)} now stores the record ${copies === 2 ? 'twice' : `${copies} times`}`
}

function explainTolerated(result: ComparedResult, context: Context) {
  const { fact, request, at } = result
  const retry = explainRetry(result, context)
  const isComplete = context.run
    .serversAt(at)
    .every(({ context: { disk } }) => disk.file.some((record) => record?.id === request?.op.id))
  const aboutMessage = explainToleratedMessage(result, context, {
    lost: {},
    duplicated:
      context.action.do === 'duplicate' && getServerIds(context.from, context).includes(context.action.from)
        ? 'only a client’s request gets a new offset, so the record is not stored again'
        : undefined,
  })
  if (retry ?? aboutMessage) return retry ?? aboutMessage
  if (isComplete) return `${fact}, because the primary still gets the record to every replica`

  const isEarly = request?.op.op === 'append' && !context.config.rules['all-copies-first']
  return isEarly
    ? `${fact}, but only because a disabled safety rule lets the primary reply before every replica has the record`
    : undefined
}

function explainRecovered(result: ComparedResult, context: Context) {
  const { fact, at } = result
  const { run, names } = context
  if (!context.config.rules['all-copies-first'] || result.request?.op.op !== 'append') return undefined

  const gaps = run.notes('leavesGap').filter((note) => note.at <= at)
  const text = `${fact}, because the primary gets the record to every replica`
  if (gaps.length === 0) return text
  return {
    text,
    detail: `The failed attempts leave gaps on ${names(...gaps.map(({ node }) => node))}, which readers must skip`,
  }
}
