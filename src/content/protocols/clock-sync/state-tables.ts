import type {
  MessageComplexity,
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { ClockSyncConfig, ClockSyncMessage, ClockSyncState } from './definitions.ts'
import { formatMsWithoutUnit, formatSignedMs, getCurrentClockOffset, getClockErrorBound } from './offset-estimates.ts'
import { isTimeServerOrCoordinator } from './rules.ts'

type Input = StateTableInput<ClockSyncState, ClockSyncConfig>

const toColumns = (...labels: readonly string[]) => labels.map((label) => ({ label }))

const getClientTable = ({ servers }: Input): StateTable => ({
  title: 'Latest synchronization (ms)',
  columns: toColumns('RTT', 'offset', 'bound'),
  rows: servers
    .filter(({ context }) => !isTimeServerOrCoordinator(context))
    .map(({ id, context: { estimate } }) => ({
      label: id,
      cells: estimate
        ? [
            formatMsWithoutUnit(estimate.sample.delay),
            formatSignedMs(estimate.sample.offset),
            `± ${formatMsWithoutUnit(estimate.bound)}`,
          ]
        : [null, null, null],
    })),
  footnote: 'The offset is the server’s estimated time minus the client’s time before the correction.',
})

/** Shows the samples of the selected client, or else of the first one. */
function getFilterTable({ servers, nodes, selected, config }: Input): StateTable {
  const clients = servers.filter(({ context }) => !isTimeServerOrCoordinator(context))
  const client = clients.find(({ id }) => id === selected) ?? clients[0]
  const { clock = { wall: 0, mono: 0 } } = nodes.find(({ state }) => state.id === client?.id) ?? {}
  const { samples = [], estimate } = client?.context ?? {}
  return {
    title: client ? `Clock filter of ${client.id} (ms)` : 'Clock filter',
    columns: toColumns('δ', 'θ', 'θ now', 'bound'),
    rows: samples.toReversed().map((sample, age) => ({
      label: age === 0 ? 'newest' : `${age} earlier`,
      cells: [
        {
          text: formatMsWithoutUnit(sample.delay),
          ...(sample.origin === estimate?.sample.origin && { status: 'sure' }),
        },
        formatSignedMs(sample.offset),
        formatSignedMs(getCurrentClockOffset(sample, clock)),
        `± ${formatMsWithoutUnit(getClockErrorBound(sample, clock.mono, config))}`,
      ],
    })),
    legend: { sure: 'in use' },
    footnote:
      samples.length > 0 ? '“θ now” is θ minus all later changes to the client’s clock.' : 'There is no sample yet.',
  }
}

function getRoundTable({ servers }: Input): StateTable {
  const { samples = [], result } = servers.find(({ context }) => isTimeServerOrCoordinator(context))?.context ?? {}
  return {
    title: 'The coordinator’s latest round (ms)',
    columns: toColumns('RTT', 'offset', 'adjustment'),
    rows: servers.map(({ id }) => {
      const sample = samples.find(({ peer }) => peer === id)
      const clock = result?.clocks.find(({ node }) => node === id)
      const rtt = sample ? formatMsWithoutUnit(sample.delay) : null
      if (!result || !clock) return { label: id, cells: [rtt, sample ? formatSignedMs(sample.offset) : null, null] }
      const offset = { text: formatSignedMs(clock.offset), status: clock.isUsed ? 'sure' : 'out' } as const
      return { label: id, cells: [rtt, offset, formatSignedMs(result.average - clock.offset)] }
    }),
    legend: { sure: 'averaged', out: 'outlier' },
    footnote: result
      ? `The average is ${formatSignedMs(result.average)} ms from the coordinator’s old time.`
      : 'Offsets are relative to the coordinator’s clock.',
  }
}

function getMessageFields(message: ClockSyncMessage): readonly MessageCardField[] {
  if (message.type === 'adjust') return [['Δ (ms)', formatSignedMs(message.byUs)]]
  if (message.type !== 'time') return []
  if (message.t2 === undefined) return [['t (ms)', formatMsWithoutUnit(message.t3)]]
  return [
    ['t2 (ms)', formatMsWithoutUnit(message.t2)],
    ['t3 (ms)', formatMsWithoutUnit(message.t3)],
  ]
}

function getMessageCost({ servers, config }: Input): MessageComplexity {
  if (config.algorithm !== 'berkeley')
    return { per: 'per synchronization', byType: { timeRequest: '1', time: '1' }, total: '2' }
  const each = `n − 1 = ${servers.length - 1}`
  return {
    per: 'per round',
    byType: { timeRequest: each, time: each, adjust: each },
    total: `3(n − 1) = ${3 * (servers.length - 1)}`,
    footnote: 'Without faults.',
  }
}

const tableByAlgorithm = { cristian: getClientTable, ntp: getFilterTable, berkeley: getRoundTable }

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [tableByAlgorithm[input.config.algorithm](input)],
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
