import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import { formatCausalHistory } from './causal-history.ts'
import { DEFAULT_REGISTER_KEY, usesLogicalClock } from './definitions.ts'
import type { CausalContext, RegisterConfig, RegisterMessage, RegisterServerState } from './definitions.ts'
import { formatWriteTimestamp, wallClockTimestamp } from './timestamps.ts'
import { formatRegisterValue, formatVersionClock, getWriteCausalHistory, type RegisterVersion } from './versions.ts'

type Input = StateTableInput<RegisterServerState, RegisterConfig>

const MAX_COLUMNS = 40
const MAX_LISTED_VERSIONS = 4

/** Formats a version vector by position, followed by any writes that come after a gap: `[2,0,1]`, `[0,0,0]+n1:2`. */
function formatVector(version: RegisterVersion, members: readonly NodeId[]): string {
  const { vector, dots } = getWriteCausalHistory(version)
  return [`[${members.map((id) => vector[id] ?? 0).join(',')}]`, ...dots.map(({ by, n }) => `${by}:${n}`)].join('+')
}

function getVersionCell(
  { disk, members, commitWaits }: RegisterServerState,
  key: string,
  index: number,
): StateTableCell | null {
  const version = disk.store[key]?.[index]
  if (!version) return null
  const [text, clock] = [formatRegisterValue(version.value), formatVersionClock(version)]
  const isVector = version.stamp.kind === 'vector'
  return {
    text,
    detail: isVector ? formatVector(version, members) : `t = ${clock}`,
    status: commitWaits.some(({ requestId }) => requestId === version.op) ? 'open' : 'plain',
    description: `${key} = ${text}, with ${isVector ? 'version vector' : 'timestamp'} ${clock}.`,
  }
}

/** Returns the column that shows the source of a server's timestamps, if the server has one. */
function getClockColumn({ config, nodes }: Input) {
  if (usesLogicalClock(config)) {
    const read = ({ disk }: RegisterServerState) =>
      disk.lastTimestamp ? formatWriteTimestamp(disk.lastTimestamp) : '0'
    return { label: 'clock C', read }
  }
  if (config.order !== 'server clock') return undefined
  const clocks = new Map(nodes.map(({ state, clock }) => [state.id, clock.wall]))
  const read = ({ self }: RegisterServerState) => formatWriteTimestamp(wallClockTimestamp(clocks.get(self) ?? 0))
  return { label: 'local clock', read }
}

function getReplicaTable(input: Input): StateTable {
  const { servers, config } = input
  const stores = servers.map(({ context }) => context.disk.store)
  const keys = [...new Set(stores.flatMap((store) => Object.keys(store)))].toSorted().slice(-MAX_COLUMNS)
  const slots = (keys.length > 0 ? keys : [DEFAULT_REGISTER_KEY])
    .flatMap((key) => {
      const length = Math.max(1, ...stores.map((store) => store[key]?.length ?? 0))
      return Array.from({ length }, (_, index) => ({ key, index }))
    })
    .slice(-MAX_COLUMNS)
  const clock = getClockColumn(input)
  const members = servers[0]?.context.members ?? []
  const order = members.length > 5 ? `${members[0]} to ${members.at(-1)}` : members.join(', ')
  const isVector = config.order === 'version vector'
  return {
    title: isVector ? 'Dotted version vectors' : 'Replicas',
    columns: [
      ...slots.map(({ key }) => ({ label: key, isSeries: true as const })),
      ...(clock ? [{ label: clock.label }] : []),
    ],
    rows: servers.map(({ id, context }) => ({
      label: id,
      cells: [
        ...slots.map(({ key, index }) => getVersionCell(context, key, index)),
        ...(clock ? [clock.read(context)] : []),
      ],
    })),
    legend: { open: 'in commit wait' },
    ...(isVector && {
      footnote: `A vector counts the writes at ${order}. A vector clock would also count sends and receives.`,
    }),
    ...(config.order === 'server clock' && { footnote: 'The clocks are shown as of the last event.' }),
  }
}

const getContextFields = (context: CausalContext | undefined): readonly MessageCardField[] =>
  context?.stamp
    ? [
        [
          'ctx',
          context.stamp.kind === 'vector' ? formatCausalHistory(context.history) : formatWriteTimestamp(context.stamp),
        ],
      ]
    : []

function getMessageFields(message: RegisterMessage): readonly MessageCardField[] | undefined {
  const value: MessageCardField[] = 'value' in message ? [['value', formatRegisterValue(message.value ?? null)]] : []
  const stamp: MessageCardField[] =
    'stamp' in message && message.stamp ? [['t', formatWriteTimestamp(message.stamp)]] : []
  switch (message.type) {
    case 'request':
      return [
        ['op', message.op],
        ['key', message.key ?? DEFAULT_REGISTER_KEY],
        ...value,
        ...stamp,
        ...getContextFields(message.seen),
      ]
    case 'response':
      return [['outcome', message.outcome], ...value, ...getContextFields(message.seen)]
    case 'replicate': {
      const { key, version } = message
      return [
        ['key', key],
        ['value', formatRegisterValue(version.value)],
        [version.stamp.kind === 'vector' ? 'V' : 't', formatVersionClock(version)],
      ]
    }
    case 'sync':
      return message.held.length > MAX_LISTED_VERSIONS
        ? [['versions', String(message.held.length)]]
        : message.held.map(({ key, version }) => [
            key,
            `(${formatRegisterValue(version.value)}, ${formatVersionClock(version)})`,
          ])
    case 'ask':
      return [['key', message.key], ...stamp]
    case 'tell':
      return [['objection', String(message.answer === 'tooFarAhead')], ...stamp]
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getReplicaTable(input)],
  messageFields: getMessageFields,
}
