import {
  describeLossCause,
  describeUnreachable,
  describeWipe,
  explainLostResponse,
  explainMissingRule,
  explainNoEffect,
  explainSlowLink,
  explainUnmetNeed,
  getServerIds,
  isClockFault,
  type ComparedResult,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { Config, State } from './protocol.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  question: () => 'Can a snapshot complete, and does it count all the money?',

  clocks: () => 'messages, not clocks, determine when each bank records its balance',

  explain(result, context) {
    if (result.kind === 'violation') return explainWrongTotal(result, context)
    if (result.kind === 'tolerated' && context.delayed?.message.type === 'payment')
      return explainLatePayment(result, context)
    if (result.kind === 'unchanged') {
      const idle = 'no payment or snapshot message follows, and a recorded balance is final'
      return explainLostBalance(context) ?? explainNoEffect(result, idle, context)
    }

    const lostResponse = ['blocked', 'outcome-unknown'].includes(result.kind) && explainLostResponse(result, context)
    if (lostResponse) return lostResponse
    if (result.request?.op.op !== 'count') return explainPayment(result, context)
    switch (result.kind) {
      case 'blocked':
        return explainIncomplete(result, context)
      case 'outcome-unknown':
        return explainLateSnapshot(result, context)
      case 'delayed':
        return (
          explainSlowLink(result, `a snapshot needs ${describeNeed(context)}`, context) ??
          explainResend(result, context)
        )
      case 'tolerated':
      case 'recovered':
        return explainComplete(result, context)
      default:
        return undefined
    }
  },
}

const describeNeed = ({ config }: Context): string =>
  config.rules.markers ? 'a marker on every channel' : 'a report from every bank'

function explainPayment(result: ComparedResult, context: Context): string | undefined {
  const { kind, fact, request } = result
  if (kind === 'blocked') return explainUnmetNeed(result, { request: 'a payment starts at the payer’s bank' }, context)
  if (kind !== 'tolerated' || !request || isClockFault(context) || context.delayed) return undefined
  return `${fact}, because a bank confirms a payment when it sends the money, without waiting for the other bank`
}

function explainIncomplete({ request, undelivered, at }: ComparedResult, context: Context): string | undefined {
  const { run, names } = context
  const snapshots = run.serversAt(run.to).flatMap((bank) => bank.context.disk.globalSnapshots)
  const snapshot = snapshots.find(({ requestId }) => requestId === request?.op.id)
  const [lost] = undelivered
  const cause = lost && describeLossCause(lost, context)

  if (!snapshot) return cause && `${names(lost.from)}’s request starts no snapshot, because ${cause}`
  if (snapshot.awaitedBanks.length === 0) return undefined
  if (cause) {
    const need = lost.message.type === 'report' ? 'a report from every bank' : describeNeed(context)
    return `the snapshot needs ${need}, but ${cause}`
  }

  const need = `the snapshot needs ${describeNeed(context)}`
  const [initiator = ''] = snapshot.id.split('/')
  const obstacle = describeUnreachable(initiator, snapshot.awaitedBanks, at, context)
  if (obstacle) return `${need}, but ${obstacle}`

  const wipe = describeWipe(getServerIds(context.run.to, context), context)
  return wipe && `${need}, but ${wipe}, including its channels’ sequence numbers`
}

function describeResend({ at }: ComparedResult, { run, names }: Context): string | undefined {
  const gap = run.notes('waits').find((note) => note.at <= at)
  return (
    gap &&
    `${names(gap.node)} noticed a gap in the FIFO channel from ${names(String(gap.values['from']))} and asked for a retransmission`
  )
}

function explainResend(result: ComparedResult, context: Context): string | undefined {
  const resend = describeResend(result, context)
  return resend && `${result.fact}, because ${resend}`
}

function explainLateSnapshot(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const { late, client = '' } = result.request ?? {}
  if (late?.outcome !== 'ok') return undefined

  const { at, value } = late
  const isOfSnapshot = ['marker', 'report'].includes(context.delayed?.message.type ?? 'marker')
  const wait = isOfSnapshot ? 'it waits for every marker and report, however late' : 'no bank gives up on it'
  const reason = describeResend({ ...result, at }, context) ?? wait
  const text = `the snapshot completes with a total of ${Number(value)}, because ${reason}`
  const detail = `${context.names(client)}’s request had timed out by then.`
  return { kind: context.isRepair ? 'recovered' : 'delayed', at, text, detail }
}

function explainComplete(result: ComparedResult, context: Context): string | undefined {
  const { action } = context
  if (isClockFault(context)) return undefined

  const fact = `the snapshot completes with a total of ${Number(result.request?.value)}`
  const resend = describeResend(result, context)
  if (resend) return `${fact}, because ${resend}`
  if (action.do === 'duplicate') return `${fact}, because a bank ignores a sequence number that it has already seen`
  if (!context.config.rules.markers) return `${fact}, because every bank reports its balance`
  return `${fact}, because every channel between the banks delivers its marker, and every bank reports`
}

/** Says how a snapshot deals with a delayed payment. */
function explainLatePayment(result: ComparedResult, context: Context): Partial<Result> | undefined {
  const { run, delayed, names } = context
  const count = run
    .notes('countsArrival')
    .find(({ node, values }) => node === delayed?.to && values['from'] === delayed.from)
  if (!count) return undefined

  const payment = `${names(String(count.values['from']))}’s payment of ${count.values['amount']}`
  const text = `${names(count.node)} records ${payment} as in transit, because it gets it after recording its balance and before that channel’s marker`
  return { at: count.at, text, detail: describeResend({ ...result, at: count.at }, context) ?? '' }
}

const MISSING_RULES = {
  'counts-all-money': {
    markers: 'without markers, no bank records the payments that are in transit',
    'count-what-arrives': 'no bank records the payments that arrive before a channel’s marker',
    'in-order': 'a marker and a payment changed places on a channel that is not FIFO',
  },
}

function explainWrongTotal(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const restart = describeWipe(getServerIds(context.run.to, context), context)
  if (restart) return `${result.fact}: ${restart}`
  return explainMissingRule(result, context.config.rules, MISSING_RULES, 'the snapshot’s total is wrong')
}

/** A wipe changes the total, even if no snapshot counts it. */
function explainLostBalance({ action, run, from, config, names }: Context): Partial<Result> | undefined {
  const bank = run.serversAt(from - 1).find(({ id }) => action.do === 'wipe' && id === action.node)
  if (!bank || bank.context.disk.balance === config.startsWith) return undefined

  const change = `from ${bank.context.disk.balance} back to ${config.startsWith}`
  const text = `${names(bank.id)} has lost its disk, so its balance goes ${change}, and the banks’ total changes`
  return { kind: 'different-result', at: from, nodes: [bank.id], text }
}
