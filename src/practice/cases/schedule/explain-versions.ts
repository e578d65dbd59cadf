import type { WorksheetAnswerSection } from '../case-kind.ts'
import { toVerdictAnswer } from '../verdicts.ts'
import type { TxnScheduleConflict } from './conflicts.ts'
import { describeScheduleStep, formatTxnOrder, formatTxnPath } from './descriptions.ts'
import { formatScheduleOperation, formatTxnName } from './notation.ts'
import type { TxnScheduleAnalysis, TxnScheduleSolution } from './solve.ts'

function describeDependency({ first, second }: TxnScheduleConflict): string {
  const earlier = formatScheduleOperation(first)
  const later = formatScheduleOperation(second)
  if (second.action === 'r') return `${later} reads the version of ${earlier}`
  return `${earlier} ${first.action === 'r' ? 'reads' : 'writes'} an older version than that of ${later}`
}

function explainGraph({ cycle }: TxnScheduleAnalysis): string {
  const convention =
    'The versions of an item are ordered by their commits, with those of active transactions last. Aborted transactions are left out.'
  if (cycle.length === 0) return `The precedence graph has no cycle. ${convention}`

  const reasons = cycle.map(
    (edge) => `${describeDependency(edge)}, so ${formatTxnName(edge.from)} must come before ${formatTxnName(edge.to)}.`,
  )
  return `${reasons.join(' ')} The precedence graph has the cycle ${formatTxnPath(cycle)}. ${convention}`
}

function explainSerialOrder({ viewOrders }: TxnScheduleAnalysis): string {
  const order = viewOrders?.list[0]
  if (!order) return 'In every serial order, some read would see another version than the one that it names.'
  if (order.length === 0) return 'Every transaction aborts.'
  return `In the serial order ${formatTxnOrder(order)}, every read sees the version that it names.`
}

export function explainMultiversionSerializability(
  { fields }: TxnScheduleSolution,
  evidence: TxnScheduleAnalysis,
): WorksheetAnswerSection {
  const { edges, unserializableRead } = evidence
  const obstacle =
    unserializableRead &&
    `${describeScheduleStep(unserializableRead.read)} ${unserializableRead.problem}. That cannot happen in a serial order.`
  const rows = edges.map((edge) => [formatTxnPath([edge]), describeDependency(edge)])
  return {
    title: 'Serializability',
    answers: [
      toVerdictAnswer('conflict-serializable', fields.conflictSerializable, () => obstacle ?? explainGraph(evidence)),
      toVerdictAnswer('one-copy serializable', fields.viewSerializable, () => obstacle ?? explainSerialOrder(evidence)),
    ],
    ...(rows.length > 0 && { table: [['Edge', 'Reason'], ...rows] }),
  }
}
