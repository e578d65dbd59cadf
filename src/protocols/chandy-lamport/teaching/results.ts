import { isSameJsonValue, type Micros, type NodeId } from '#kit'
import {
  aboutEvent,
  because,
  describeLossCause,
  describeStopped,
  explainLostResponse,
  explainRuleOff,
  findNoteBeforeResult,
  getArrivals,
  getCopy,
  getField,
  getNotesUntil,
  type Finding,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Revision,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import type { Config, NoteName, State } from '../protocol.ts'

type Context = ResultContext<State, Config, NoteName>

const CHANNELS = 'The paper assumes reliable FIFO channels, which these banks build with sequence numbers'
const REPORTS = 'The paper leaves open how the recorded states are collected, and here each bank sends one report'

export const results: ResultRules<State, Config, NoteName> = {
  question: () => 'Can a snapshot complete, and does it count all the money?',

  clocks: () => 'messages, not clocks, determine when each bank records its balance',

  find: (context) => [findLatePayment(context), findLostBalance(context)],

  review: (finding, context) => (finding.kind === 'outcome-unknown' ? reviewLateSnapshot(finding, context) : undefined),

  explain(statement, context) {
    const { kind, request } = statement
    if (kind === 'violation') return explainWrongTotal(statement, context)
    if (request?.op.op !== 'count') return explainPayment(statement, context)

    switch (kind) {
      case 'blocked':
      case 'outcome-unknown':
        return explainLostResponse(statement, context) ?? explainIncomplete(statement, context)
      case 'delayed':
        return explainLateness(statement, context)
      case 'tolerated':
      case 'recovered':
        return explainComplete(statement, context)
      default:
        return undefined
    }
  },
}

const describeNeed = ({ config }: Context): string =>
  config.rules.markers ? 'a marker on every channel' : 'a report from every bank'

// Payments

function explainPayment(statement: Statement, context: Context): Wording | undefined {
  const { kind, fact } = statement
  if (kind === 'outcome-unknown') return explainLostResponse(statement, context)
  if (
    kind !== 'tolerated' ||
    context.delayed ||
    !statement.request ||
    !findNoteBeforeResult(statement, context, 'pays')
  )
    return undefined
  return because(fact, 'a bank confirms a payment when it sends the money, without waiting for the other bank')
}

/** Finds the snapshot that records a delayed payment as in transit. */
function findLatePayment(context: Context): OwnFinding | undefined {
  const { run, delayed, names } = context
  if (delayed?.message.type !== 'payment') return undefined

  const amount = Number(getField(delayed.message, 'amount'))
  const count = run
    .notes('countsArrival')
    .find(({ node, values }) => node === delayed.to && values['from'] === delayed.from && values['amount'] === amount)
  if (!count) return undefined

  const describe = () => ({
    text: `${names(count.node)} records ${names(delayed.from)}’s payment of ${amount} as in transit, because it arrives between recording the balance and that channel’s marker`,
    remark: describeResend(context.from, count.at, context),
  })
  return { kind: 'tolerated', ...aboutEvent(count, { type: 'payment' }), describe }
}

/** A wipe changes the total, even if no snapshot counts it. */
function findLostBalance({ action, run, from, config, names }: Context): OwnFinding | undefined {
  if (action.do !== 'wipe' || !run.actions.some(({ entry, at }) => entry.do === 'wipe' && at === from)) return undefined

  const balance = getBalance(action.node, from - 1, run)
  if (balance === undefined || balance === config.startsWith) return undefined

  const describe = () =>
    `${names(action.node)} has lost its disk, so its balance goes from ${balance} back to ${config.startsWith}, and the banks’ total changes`
  const labels = [{ text: `balance reset to ${config.startsWith}`, detail: `was ${balance}` }]
  return { kind: 'different-result', at: from, subject: { type: 'balance' }, nodes: [action.node], describe, labels }
}

const getBalance = (bank: NodeId, at: Micros, run: Context['run']) =>
  run.serversAt(at).find(({ id }) => id === bank)?.context.disk.balance

// Snapshots

function explainIncomplete(statement: Statement, context: Context): Wording | undefined {
  const { request, at } = statement
  const { run, history } = context
  const snapshots = run.serversAt(run.to).flatMap((bank) => bank.context.disk.globalSnapshots)
  const snapshot = snapshots.find(({ requestId }) => requestId === request?.op.id)
  if (!snapshot) return undefined

  const { id, awaitedBanks } = snapshot
  const isNeeded = ({ from, to, message }: UndeliveredMessage) =>
    getField(message, 'count') === id && awaitedBanks.includes(message.type === 'report' ? from : to)
  const isResent = ({ from, to, message, sentAt }: UndeliveredMessage) =>
    getArrivals(to, { since: sentAt, until: run.to }, context).some(
      (arrival) => arrival.messageId.from === from && isSameJsonValue(arrival.message, message),
    )
  const missing = history.undelivered.filter((lost) => lost.at <= at && isNeeded(lost) && !isResent(lost))

  // If the snapshot is blocked anyway, the cause is an obstacle that the run has without the action too.
  const isLostAnyway = ({ from, to, why, sentAt }: UndeliveredMessage) =>
    context.previous.undelivered.some(
      (other) => other.from === from && other.to === to && other.why === why && other.sentAt === sentAt,
    )
  const lost = missing.find(isLostAnyway) ?? missing[0]
  const need = lost?.message.type === 'marker' ? describeNeed(context) : 'a report from every bank'
  const cause = lost ? describeLossCause(lost, context, missing) : describeStopped(awaitedBanks, at, context)
  if (!cause) return undefined

  const nodes = run
    .serversAt(run.to)
    .flatMap((bank) => (bank.context.disk.globalSnapshots.includes(snapshot) ? bank.id : []))
  const labels = [{ nodes, text: 'snapshot incomplete', until: run.to }]
  const remark = lost?.message.type === 'report' ? REPORTS : undefined
  return { text: `the snapshot needs ${need}, but ${cause}`, remark, labels, missing }
}

function describeResend(since: Micros, until: Micros, context: Context): string | undefined {
  const { names } = context
  const gap = getNotesUntil(until, context, 'waits').find(({ at }) => at >= since)
  return (
    gap &&
    `${names(gap.node)} noticed a gap in the FIFO channel from ${names(String(gap.values['from']))} and asked for a retransmission`
  )
}

function explainLateness({ fact, request, at }: Statement, context: Context): Wording | undefined {
  const { run, previous } = context
  const hasNewGap = run.notes('waits').length > previous.notes('waits').length
  const resend = hasNewGap && describeResend(request?.calledAt ?? at, at, context)
  return resend ? { text: because(fact, resend), remark: CHANNELS } : undefined
}

function reviewLateSnapshot({ request }: Finding, context: Context): Revision | undefined {
  if (request?.op.op !== 'count' || request.late?.outcome !== 'ok') return undefined

  const { at, value } = request.late
  const describe = () => {
    // A slow bank loses no message, so any gap is that of another fault.
    const resend = context.action.do === 'slow' ? undefined : describeResend(request.calledAt, at, context)
    const reason = resend ?? 'the banks wait for its messages without a timeout'
    return {
      text: because(`the snapshot completes with a total of ${Number(value)}`, reason),
      remark: `${context.names(request.client)}’s request had timed out by then`,
    }
  }
  const labels = [{ text: 'got the snapshot late' }]
  return {
    kind: context.actionIsRepair ? 'recovered' : 'delayed',
    at,
    subject: { type: 'snapshot' },
    nodes: [request.client],
    describe,
    labels,
  }
}

function explainComplete({ request, at }: Statement, context: Context): Wording | undefined {
  const { rules } = context.config
  if (request?.outcome !== 'ok') return undefined

  const fact = `the snapshot completes with a total of ${Number(request.value)}`
  const resend = describeResend(request.calledAt, at, context)
  if (resend) return { text: because(fact, resend), remark: CHANNELS }

  const copy = getCopy(context)
  const isNumbered = copy && copy.at <= at && ['payment', 'marker'].includes(copy.message.type) && rules['in-order']
  if (isNumbered)
    return { text: because(fact, 'a bank ignores a sequence number that it has already seen'), remark: CHANNELS }
  if (!rules.markers) return because(fact, 'every bank reports its balance')
  return because(fact, 'every channel between the banks delivers its marker, and every bank reports')
}

const RULE_REASONS = {
  markers: 'without markers, no bank records the payments that are in transit',
  'count-what-arrives': 'no bank records the payments that arrive before a channel’s marker',
  'in-order': 'a marker and a payment changed places on a channel that is not FIFO',
}

function explainWrongTotal(statement: Statement, context: Context): Wording | undefined {
  const { run, history, config, names } = context
  if (statement.check !== 'counts-all-money') return undefined

  const changesBalance = (bank: NodeId, at: Micros) =>
    (getBalance(bank, at - 1, run) ?? config.startsWith) !== config.startsWith
  const recordsLater = (bank: NodeId, at: Micros) =>
    history.notes('begins', 'isCounted').some((note) => note.node === bank && note.at >= at && note.at <= statement.at)
  const wipe = run.actions.findLast(
    ({ entry, nodes, at }) => entry.do === 'wipe' && nodes.some((id) => changesBalance(id, at) && recordsLater(id, at)),
  )

  // A wipe comes first, because with a rule on it can block the snapshot, which then has no wrong total.
  const fact = 'the snapshot’s total is wrong'
  const text = wipe
    ? because(fact, `${names(...wipe.nodes)} lost its balance with its disk`)
    : (explainRuleOff({ ...statement, fact }, RULE_REASONS, context) ?? fact)
  return { text, remark: statement.fact }
}
