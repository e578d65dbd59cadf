import {
  chunkedListSlice,
  countWithNoun,
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  findNoteBeforeResult,
  getDropped,
  getField,
  isClockFault,
  type ComparedResult,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { ServerState } from './server.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<ServerState, Config>

export const results: ResultRules<ServerState, Config> = {
  clocks: () =>
    'clocks only time the retries and how long an idempotency key is kept, and no payment was charged twice because of them',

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
      { kind: 'tolerated', at: ack.at, text: `the sender retransmits a message until it is acknowledged${duplicates}` },
    ]
  },

  explain(result, context) {
    switch (result.kind) {
      case 'blocked':
      case 'outcome-unknown':
        return explainNoResponse(result, context)
      case 'delayed':
      case 'tolerated':
      case 'recovered':
        return result.kind === 'tolerated' && isClockFault(context) ? undefined : explainSuccess(result, context)
      default:
        return undefined
    }
  },
}

function explainNoResponse({ fact, request, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { run, config, names } = context
  const [server] = run.serversAt(at)
  if (!request || !server) return undefined

  const obstacle =
    describeUnreachable(request.client, [server.id], at, context) ?? describeStopped([request.client], at, context)
  if (!obstacle) return undefined
  const retries =
    config.clientRetries > 0
      ? `up to ${countWithNoun(config.clientRetries, 'retry', 'retries')} cannot help, because`
      : 'it is not retried, and'
  const detail = `Without a response, ${names(request.client)} cannot tell whether the account was charged.`
  return { text: `${fact}: ${retries} ${obstacle}`, detail }
}

function explainSuccess(result: ComparedResult, context: Context): string | undefined {
  const { fact, kind, request, at } = result
  const { run, action, config, names } = context
  const [server] = run.serversAt(run.to)
  if (!request || !server) return undefined
  const charges = chunkedListSlice(server.context.disk.effects).filter(({ id }) => id === request.op.id)
  if (charges.length !== 1) return undefined

  const slowLink = describeSlowLink(at, context)
  if (kind === 'delayed' && slowLink) return `${fact}, because ${slowLink}. The account is charged only once`
  if (findNoteBeforeResult(result, context, 'recognised'))
    return `${fact}: ${names(server.id)} recognized the repeated idempotency key, and charged only once`
  if (findNoteBeforeResult(result, context, 'askedAgain', 'resumed'))
    return `${fact}, because ${names(request.client)} retried after a timeout. The account is charged only once`
  if (kind === 'delayed') return undefined
  return action.do === 'duplicate' && config.rules.keys
    ? `${fact}, and is charged only once, because a duplicate has the same idempotency key`
    : `${fact} and is charged once, because both the request and its response arrive`
}
