import { chunkedListSlice, isSameJsonValue, type Micros } from '#kit'
import {
  because,
  describeLossCause,
  formatTimingFault,
  explainLostResponse,
  explainRuleOff,
  getArrivals,
  getCopy,
  getDropped,
  getField,
  getNewLosses,
  getNotesOfRequest,
  getNotesUntil,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import type { ServerState } from '../server.ts'
import type { Config, NoteName } from '../spec.ts'

type Context = ResultContext<ServerState, Config, NoteName>

export const results: ResultRules<ServerState, Config, NoteName> = {
  workTimers: ['charge'],
  question: () => 'Does each message take effect exactly once?',

  clocks({ run, previous }) {
    if (!isSameJsonValue(listEffects(run), listEffects(previous))) return undefined
    return 'clocks only time the retries and the expiry of idempotency keys, and here that changes no outcome'
  },

  find: (context) => [findRetransmission(context), findFinalLoss(context)],

  explain(statement, context) {
    switch (statement.kind) {
      case 'violation':
        return explainViolation(statement, context)
      case 'different-result':
      case 'lost-write':
        return explainOtherBalance(statement, context)
      case 'blocked':
      case 'outcome-unknown':
        return explainLostResponse(statement, context) ?? explainNoResponse(statement, context)
      case 'delayed':
      case 'tolerated':
      case 'recovered':
        return explainSuccess(statement, context)
      default:
        return undefined
    }
  },
}

/** Returns the id of a request once for each time that it has taken effect. */
const listEffects = (run: Context['run'], at = run.to): readonly string[] =>
  run.serversAt(at).flatMap(({ context }) => chunkedListSlice(context.disk.effects).map(({ id }) => id))

function findRetransmission(context: Context): OwnFinding | undefined {
  const { run, config, names } = context
  const dropped = getDropped(context)
  if (!dropped || !['data', 'ack'].includes(dropped.message.type)) return undefined

  const id = String(getField(dropped.message, 'id'))
  const ack = run.events.find((event) => event.kind === 'return' && event.op === id && event.outcome === 'ok')
  const resend = run.events
    .filter((event) => event.kind === 'send')
    .find(({ at, message }) => at > dropped.sentAt && message.type === 'data' && getField(message, 'id') === id)
  if (!ack || !resend) return undefined

  const describe = () => {
    const isRecognized = config.rules.numbers && getNotesUntil(ack.at, context, 'repetition').length > 0
    const duplicates = isRecognized ? ', and sequence numbers reveal duplicates' : ''
    return `${names(resend.node)} retransmits a message until it is acknowledged${duplicates}`
  }
  return {
    kind: 'tolerated',
    at: ack.at,
    subject: { type: 'request', id },
    nodes: [dropped.to],
    events: [resend.id, ack.id],
    describe,
  }
}

/** A sender that expects no acknowledgement has the same outcome whether or not its message arrives. */
function findFinalLoss(context: Context): OwnFinding | undefined {
  const { run, previous, actionIsRepair, names } = context
  const getId = ({ message }: UndeliveredMessage) => String(getField(message, 'id'))
  const isUnawaited = (sent: UndeliveredMessage) =>
    run.worldAt(sent.at).operations.some(({ op, returnedAt }) => op.id === getId(sent) && returnedAt === sent.sentAt)
  const isMissed = (sent: UndeliveredMessage) =>
    listEffects(previous).includes(getId(sent)) && !listEffects(run).includes(getId(sent))
  const lost = getNewLosses(context).find((sent) => sent.message.type === 'data' && isUnawaited(sent) && isMissed(sent))
  if (!lost || actionIsRepair) return undefined

  const describe = () =>
    `${names(lost.to)} misses a message, because ${describeLossCause(lost, context)}, and ${names(lost.from)} does not wait for an acknowledgement`
  const subject = { type: 'message', id: getId(lost) }
  const labels = [{ text: 'missed a message' }]
  return { kind: 'different-result', at: lost.at, subject, nodes: [lost.to], events: [lost.send], describe, labels }
}

function explainViolation(statement: Statement, context: Context): string | undefined {
  const { fact, check, at, nodes } = statement
  const { config, history, run } = context
  const isCharge = history.notes('charged').some((note) => note.at === at)
  if (!isCharge) return explainRuleOff(statement, { numbers: 'the messages have no sequence numbers' }, context)
  if (check !== 'no-duplicate-effects') return undefined
  if (!config.rules.keys) return because(fact, 'without an idempotency key a repeated request looks like a new one')

  const repeated = listEffects(run, at).at(-1) ?? ''
  const hasExpired = history
    .notes('keyExpired')
    .some((note) => note.at <= at && nodes.includes(note.node) && listEffects(run, note.at).includes(repeated))
  return because(
    fact,
    hasExpired ? 'its idempotency key had expired' : 'the repeated request matched no stored idempotency key',
  )
}

function explainOtherBalance({ kind, fact, at }: Statement, context: Context): string | undefined {
  const { run, previous, from, config, names } = context
  const effects = listEffects(run, at)
  const erasesCharge = (time: Micros) => listEffects(run, time - 1).some((id) => !effects.includes(id))
  const since = kind === 'lost-write' ? 0 : from
  const wipe = run.actions.findLast(
    (action) => action.entry.do === 'wipe' && action.at >= since && action.at <= at && erasesCharge(action.at),
  )
  if (wipe) return because(fact, `${names(...wipe.nodes)} lost its disk, with its charges and idempotency keys`)
  if (kind === 'lost-write' || config.rules.keys) return undefined

  const countRepeats = (ids: readonly string[]) => ids.length - new Set(ids).size
  if (countRepeats(effects) === countRepeats(listEffects(previous, at))) return undefined
  return because(fact, 'without an idempotency key every copy of a request that arrives is charged')
}

function explainNoResponse({ fact, request, at }: Statement, context: Context): Wording | undefined {
  const { history, config, names } = context
  const isAttempt = ({ message }: Pick<UndeliveredMessage, 'message'>) =>
    message.type === 'charge' && getField(message, 'id') === request?.op.id
  const attempts = history.undelivered.filter(isAttempt)
  const lost = attempts.findLast((attempt) => attempt.at <= at)
  if (!request || !lost) return undefined

  const cause = describeLossCause(lost, context)
  const remark = `Without a response, ${names(request.client)} cannot tell whether the request took effect`
  if (config.clientRetries === 0) return { text: because(fact, `${cause} and the request is not retried`), remark }

  const hasArrived = getArrivals(lost.to, { since: lost.sentAt, until: history.to }, context).some(isAttempt)
  const stopsAll = !hasArrived && attempts.filter(({ why }) => why === lost.why).length > 1
  return { text: because(fact, stopsAll ? `${cause}, and retries do not help` : cause), remark }
}

function explainSuccess(statement: Statement, context: Context): Wording | undefined {
  const { fact, kind, request } = statement
  const { run, names } = context
  const isChargedOnce = listEffects(run).filter((id) => id === request?.op.id).length === 1
  const charge = context.history.notes('charged', 'recognised').find(({ values }) => values['from'] === request?.client)
  if (!request || !charge || !isChargedOnce) return undefined

  const repeat = getNotesOfRequest(statement, context, 'recognised').find(
    ({ values }) => values['from'] === request.client,
  )
  if (repeat) {
    const remark = `${names(repeat.node)} recognized the repeated idempotency key, and charged only once`
    const fault = run.actions.find(({ entry }) => entry === context.action)
    const timing = kind === 'delayed' && fault && formatTimingFault(fault, context)
    return timing ? { text: because(fact, timing), remark } : `${fact}: ${remark}`
  }

  const retry = getNotesOfRequest(statement, context, 'askedAgain', 'resumed').findLast(
    ({ node }) => node === request.client,
  )
  if (retry) {
    const reason = `${names(request.client)} retried after ${retry.note === 'resumed' ? 'a restart' : 'a timeout'}`
    return { text: because(fact, reason), remark: 'The account is charged only once' }
  }
  if (kind === 'delayed' || getCopy(context)) return undefined
  return `${fact} and is charged once, because both the request and its response arrive`
}
