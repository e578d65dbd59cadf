import type { StateTable, StateTableDefinition, StateTableInput } from '../../../core/engine/state-table-types.ts'
import { getBenOrPhaseMessages, type BenOrConfig, type BenOrMessage, type BenOrState } from './definitions.ts'
import { getBenOrDeliveryHint } from './manual-delivery-hints.ts'

type Input = StateTableInput<BenOrState, BenOrConfig>

const COLUMNS = ['round', 'phase', 'x', 'counted', 'decision']

function getCells(node: BenOrState) {
  const { round, awaits, estimate, decision } = node
  const counted = getBenOrPhaseMessages(node).map(({ value }) => value)
  return [
    awaits && String(round),
    awaits && (awaits === 'report' ? '1' : '2'),
    String(estimate),
    counted.join(' '),
    decision && { text: String(decision.value), status: 'sure' as const },
  ]
}

const getNodeTable = ({ servers }: Input): StateTable => ({
  title: 'Current phase',
  columns: COLUMNS.map((label) => ({ label })),
  rows: servers.map(({ id, context, byzantine }) => ({
    label: id,
    cells: context.hasCrashed || byzantine ? COLUMNS.map(() => null) : getCells(context),
  })),
})

function getEstimateTable({ servers }: Input): StateTable {
  const last = Math.max(1, ...servers.map(({ context }) => context.round))
  const length = Math.max(1, ...servers.map(({ context }) => context.recentEstimates.length))
  const rounds = Array.from({ length }, (_, i) => last - length + 1 + i)
  return {
    title: 'Estimate x at the start of each round',
    columns: rounds.map((round) => ({ label: String(round) })),
    rows: servers.map(({ id, context: { recentEstimates, round: current } }) => ({
      label: id,
      cells: rounds.map((round) => recentEstimates[recentEstimates.length - 1 - current + round]?.toString() ?? null),
    })),
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getNodeTable(input), getEstimateTable(input)],
  messageFields: ({ type, round, value }: BenOrMessage) => [
    ['r', String(round)],
    [type === 'report' ? 'x' : 'v', String(value)],
  ],
  messageCost({ servers: { length: n } }: Input) {
    const perPhase = `n(n − 1) = ${n * (n - 1)}`
    return {
      per: 'per round',
      byType: { report: perPhase, propose: perPhase },
      total: `2n(n − 1) = ${2 * n * (n - 1)}`,
      footnote: 'Without crashes. A node that decides takes part in one more round.',
    }
  },
  schedulerAdvice: getBenOrDeliveryHint,
}
