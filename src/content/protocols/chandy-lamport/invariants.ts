import type { Invariant, Metric, NodeId, NodeState, StepInfo } from '../../../core/engine/protocol.ts'
import type { Bank, On, Tally } from './definitions.ts'

/** The count that this step has finished. */
function finishedIn(before: NodeState<Bank>, after: NodeState<Bank>): Tally | undefined {
  const { tallies } = before.context.disk
  if (after.context.disk.tallies === tallies) return undefined
  const wasOpen = ({ id }: Tally): boolean => tallies.find((each) => each.id === id)?.missing.length !== 0
  return after.context.disk.tallies.find((tally) => tally.missing.length === 0 && wasOpen(tally))
}

interface InFlight {
  readonly from: NodeId
  readonly to: NodeId
  readonly nth: number
  readonly amount: number
}

/** Follows the messages, not the balances: tampering, duplicates and lost disks also change a balance. */
function inFlightAfter(
  away: readonly InFlight[],
  { type, from, message }: StepInfo,
  before: NodeState<Bank>,
  { id, context: { disk } }: NodeState<Bank>,
): readonly InFlight[] {
  if (type === 'payment') {
    const { nth } = message as On<'payment'>['message']
    const index = away.findLastIndex((each) => each.from === from && each.to === id && each.nth === nth)
    return index < 0 ? away : away.toSpliced(index, 1)
  }
  if (type !== 'request') return away
  const sent = Object.entries(disk.sent).flatMap(([to, posted]) => {
    const last = posted === before.context.disk.sent[to] ? undefined : posted.at(-1)
    return last?.type === 'payment' ? [{ from: id, to, nth: posted.length - 1, amount: last.amount }] : []
  })
  return [...away, ...sent]
}

interface Counting {
  /** Payments move it, and make none. */
  readonly money: number
  /** The payments that were sent and have not been delivered. */
  readonly away: readonly InFlight[]
  /** Some count is over. */
  readonly isCounted: boolean
}

/** It may be on its way still, or lost there: that shows in no bank. */
const awayText = ({ away }: Counting): string =>
  away.length > 0 ? `: ${away.reduce((sum, { amount }) => sum + amount, 0)} had been sent and had not arrived` : ''

const countsAll: Invariant<Counting, Bank> = {
  id: 'counts-all-money',
  title: 'A count finds all the money that the banks began with',
  of: 'count',
  start: (banks) => ({
    money: banks.reduce((sum, { context }) => sum + context.disk.balance, 0),
    away: [],
    isCounted: false,
  }),
  step(before, event, was, is) {
    const away = inFlightAfter(before.away, event, was, is)
    const h = away === before.away ? before : { ...before, away }
    const found = finishedIn(was, is)
    if (!found) return { state: h }
    const counted = { ...h, isCounted: true }
    if (found.sum === h.money) return { state: counted }
    const why = `${is.id} counted ${found.sum}, but the banks began with ${h.money}${awayText(h)}.`
    return { state: counted, violation: { why, nodes: [is.id] } }
  },
  whyOpen: ({ isCounted }) => (isCounted ? undefined : 'No count is over yet.'),
}

export const invariants = [countsAll]

/** By the last count that is over. */
const counted: Metric<number | null, Bank> = {
  id: 'counted',
  title: 'Money counted',
  unit: 'euros',
  of: 'count',
  start: () => null,
  step: (h, _event, before, after) => finishedIn(before, after)?.sum ?? h,
  value: (h) => h,
}

/** Markers and reports that have arrived. */
const countMessages: Metric<number, Bank> = {
  id: 'countMessages',
  title: 'Messages for the count',
  unit: 'messages',
  of: 'count',
  start: () => 0,
  step: (h, { type }) => (type === 'marker' || type === 'report' ? h + 1 : h),
  value: (h) => h,
}

export const measures = [counted, countMessages]
