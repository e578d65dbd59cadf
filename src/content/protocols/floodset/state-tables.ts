import type { StateTable, StateTableDefinition, StateTableInput } from '../../../core/engine/state-table-types.ts'
import { formatFloodSetValues, getFloodSetRoundSchedule } from './definitions.ts'
import type { FloodSetConfig, FloodSetMessage, FloodSetState } from './definitions.ts'

type Input = StateTableInput<FloodSetState, FloodSetConfig>

function getKnownValuesTable({ servers, config }: Input): StateTable {
  const count = Math.max(
    getFloodSetRoundSchedule(config).count,
    ...servers.map(({ context }) => context.history.length),
  )
  const rounds = Array.from({ length: count }, (_, i) => i + 1)
  return {
    title: 'W in each round',
    columns: ['input', ...rounds.map(String), 'decision'].map((label) => ({ label })),
    rows: servers.map(
      ({ id, byzantine, context: { input, history, known, round: current, decision, hasCrashed } }) => ({
        label: id,
        cells: [
          String(input),
          ...rounds.map((round) => {
            const values = history[round - 1] ?? (round === current ? known : undefined)
            const status = hasCrashed ? 'out' : round > history.length ? 'open' : 'plain'
            return values ? ({ text: values.join(' '), status } as const) : null
          }),
          decision === null || byzantine ? null : { text: String(decision), status: 'sure' },
        ],
      }),
    ),
    legend: { open: 'round in progress', out: 'lost in the crash' },
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getKnownValuesTable(input)],
  messageFields: ({ round, values }: FloodSetMessage) => [
    ['round', String(round)],
    ['W', formatFloodSetValues(values)],
  ],
  messageCost({ servers: { length: n }, config }: Input) {
    const { count } = getFloodSetRoundSchedule(config)
    const total = `${count === config.f + 1 ? '(f + 1)' : count}·n(n − 1) = ${count * n * (n - 1)}`
    return {
      per: 'per run',
      byType: { values: total },
      total,
      footnote: 'Without crashes. If a node crashes while sending, all its messages of that round count as sent.',
    }
  },
}
