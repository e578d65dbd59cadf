import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { EpidemicConfig, EpidemicMessage, EpidemicSiteState } from './definitions.ts'

const MAX_RUMORS = 12

function getRumorCell({ disk, hot }: EpidemicSiteState, name: string, config: EpidemicConfig): StateTableCell {
  const rumor = hot.find((other) => other.name === name)
  if (!rumor) return disk.known.includes(name) ? { text: 'R', status: 'sure' } : { text: 'S', status: 'empty' }
  return {
    text: 'I',
    status: 'open',
    ...(config.losesInterest === 'counter' && { detail: `${rumor.counter} of ${config.k}` }),
  }
}

function getRumorTable({ servers, config }: StateTableInput<EpidemicSiteState, EpidemicConfig>): StateTable {
  // Sites learn rumors in different orders, so sort them by name. Shorter names come first: r9 precedes r10.
  const names = [...new Set(servers.flatMap(({ context }) => context.disk.known.slice(-MAX_RUMORS)))]
    .toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .slice(-MAX_RUMORS)
  const newest = names.at(-1)
  const reached = servers.filter(({ context }) => context.disk.known.includes(newest ?? '')).length
  return {
    title: 'Rumors',
    columns: [...names.map((label) => ({ label, isSeries: true as const })), { label: 'neighbors' }, { label: 'sent' }],
    rows: servers.map(({ id, up, context }) => ({
      label: id,
      cells: [
        ...names.map((name) => getRumorCell(context, name, config)),
        String(context.members.length - 1),
        up === 'down' ? '–' : String(context.sentCount),
      ],
    })),
    legend: { empty: 'susceptible', open: 'infective', sure: 'removed' },
    footnote:
      newest === undefined
        ? 'No site has a rumor yet.'
        : `${newest} has reached ${reached} of ${servers.length} sites.`,
  }
}

function getMessageFields(message: EpidemicMessage): readonly MessageCardField[] | undefined {
  const list = (names: readonly string[]) => (names.length > 8 ? `${names.length} rumors` : names.join(', ') || 'none')
  if (message.type === 'share') return [['rumors', list(message.names)]]
  if (message.type !== 'feedback') return undefined
  return [
    ['needed', list(message.needed)],
    ['already known', list(message.needless)],
  ]
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<EpidemicSiteState, EpidemicConfig>) => [getRumorTable(input)],
  messageFields: getMessageFields,
}
