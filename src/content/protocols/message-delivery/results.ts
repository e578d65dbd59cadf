import {
  chunkedListSlice,
  countWithNoun,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  describeWipe,
  explainLostResponse,
  explainNoEffect,
  findNoteBeforeResult,
  getDropped,
  getField,
  getServerIds,
  isClockFault,
  type ComparedResult,
  type Micros,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { ServerState } from './server.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<ServerState, Config>

export const results: ResultRules<ServerState, Config> = {
  question: () => 'Does each message take effect exactly once?',

  clocks: () => 'clocks only time the retries and the expiry of idempotency keys, and here that changes no outcome',

  find(context) {
    const dropped = getDropped(context)
    const isStream = dropped?.message.type === 'data' || dropped?.message.type === 'ack'
    const ack =
      isStream &&
      context.run.events.find(
        (event) => event.kind === 'return' && event.op === getField(dropped.message, 'id') && event.outcome === 'ok',
      )
    if (!ack) return []
    const duplicates = context.config.rules.numbers ? ', and sequence numbers reveal duplicates' : ''
    return [
      {
        kind: 'tolerated',
        at: ack.at,
        nodes: [dropped.to],
        text: `the sender retransmits a message until it is acknowledged${duplicates}`,
      },
    ]
  },

  explain(result, context) {
    switch (result.kind) {
      case 'violation':
        return explainViolation(result, context)
      case 'different-result':
      case 'lost-write': {
        const wipe = describeWipe(getServerIds(result.at, context), context)
        if (wipe) return `${result.fact}, because ${wipe}, with its charges and idempotency keys`
        if (result.kind === 'lost-write' || context.config.rules.keys) return undefined
        return `${result.fact}, because without an idempotency key every copy of a request that arrives is charged`
      }
      case 'unchanged':
        return explainNoEffect(result, 'the sender has nothing left to send, and resends nothing', context)
      case 'blocked':
      case 'outcome-unknown':
        return explainNoResponse(result, context) ?? explainLostResponse(result, context)
      case 'delayed':
      case 'tolerated':
      case 'recovered':
        return result.kind === 'tolerated' && isClockFault(context) ? undefined : explainSuccess(result, context)
      default:
        return undefined
    }
  },
}

function explainViolation({ fact, check, at }: ComparedResult, { config: { rules }, history }: Context) {
  if (check === 'no-silent-gaps')
    return rules.numbers ? undefined : `${fact}, because the messages have no sequence numbers`
  if (check !== 'no-duplicate-effects') return undefined

  if (!rules.keys) return `${fact}, because without an idempotency key a repeated request looks like a new one`
  const hasExpired = history.notes('keyExpired').some((note) => note.at <= at)
  return `${fact}, because ${hasExpired ? 'its idempotency key had expired' : 'the repeated request matched no stored idempotency key'}`
}

/** Returns the server of a request. A client that names none uses the first. */
const findServer = ({ op }: NonNullable<ComparedResult['request']>, at: Micros, { run }: Context) =>
  run.serversAt(at).find(({ id }) => id === (op.to ?? id))

function explainNoResponse({ kind, fact, request, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { config, names } = context
  const server = request && findServer(request, at, context)
  if (!request || !server) return undefined

  const obstacle =
    describeUnreachable(request.client, [server.id], at, context) ?? describeStopped([request.client], at, context)
  if (!obstacle) return undefined
  const retries =
    config.clientRetries > 0
      ? `up to ${countWithNoun(config.clientRetries, 'retry', 'retries')} cannot help, because`
      : 'it is not retried, and'
  const detail = `Without a response, ${names(request.client)} cannot tell whether the request took effect.`
  return { text: `${fact}: ${retries} ${obstacle}`, ...(kind === 'blocked' && { detail }) }
}

function explainSuccess(result: ComparedResult, context: Context): string | undefined {
  const { fact, kind, request, at } = result
  const { run, action, config, names } = context
  const server = request && findServer(request, run.to, context)
  if (!request || !server) return undefined
  const charges = chunkedListSlice(server.context.disk.effects).filter(({ id }) => id === request.op.id)

  const slowLink = describeSlowLink(at, context)
  if (kind === 'delayed' && slowLink) return `${fact}, because ${slowLink}`
  if (charges.length !== 1) return undefined
  if (findNoteBeforeResult(result, context, 'recognised'))
    return `${fact}: ${names(server.id)} recognized the repeated idempotency key, and charged only once`
  if (findNoteBeforeResult(result, context, 'askedAgain', 'resumed'))
    return `${fact}, because ${names(request.client)} retried after a timeout. The account is charged only once`
  if (kind === 'delayed') return undefined
  return action.do === 'duplicate' && config.rules.keys
    ? `${fact}, and is charged only once, because a duplicate has the same idempotency key`
    : `${fact} and is charged once, because both the request and its response arrive`
}
