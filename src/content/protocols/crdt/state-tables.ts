import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { CrdtMessage, CrdtNodeState } from './definitions.ts'
import { formatCrdtValue, readCrdtValues, type CrdtState } from './types/crdt-state.ts'
import { emptyOrSet, type OrSet } from './types/or-set.ts'
import { emptyPnCounter, getPnCounterReplicaIds, pnCounterValue, type PnCounter } from './types/pn-counter.ts'

type Servers = StateTableInput<CrdtNodeState>['servers']

const MAX_COLUMNS = 40
/** A counter with more entries than this is shown by its sums only. */
const MAX_VECTOR_ENTRIES = 7
const MAX_FIELDS = 6

const getKeys = (servers: Servers, ...kinds: readonly (keyof CrdtState)[]): readonly string[] =>
  [
    ...new Set(servers.flatMap(({ context }) => kinds.flatMap((kind) => Object.keys(context.disk.state[kind])))),
  ].toSorted()

function getCounterTable(servers: Servers, key: string): StateTable {
  const counters = servers.map(({ context }) => context.disk.state.counters[key] ?? emptyPnCounter)
  const used = [...new Set(counters.flatMap(getPnCounterReplicaIds))]
  // With the `own-entry` rule off, all replicas update the entry `all` and have none of their own.
  const entries = used.includes('all') ? used : [...new Set([...servers.map(({ id }) => id), ...used])]
  const isVector = entries.length <= MAX_VECTOR_ENTRIES
  const format = (side: PnCounter['plus']) =>
    isVector
      ? `[${entries.map((id) => side[id]?.sum ?? 0).join(',')}]`
      : String(pnCounterValue({ plus: side, minus: {} }))
  const footnote =
    entries.join() === 'all'
      ? 'All replicas update the same entry of P and N.'
      : `The entries of P and N are for ${entries.join(', ')}.`
  return {
    title: `PN-Counter ${key}`,
    columns: [...(isVector ? ['P', 'N'] : ['sum(P)', 'sum(N)']), 'value'].map((label) => ({ label })),
    rows: servers.map(({ id }, row) => {
      const counter = counters[row] ?? emptyPnCounter
      return { label: id, cells: [format(counter.plus), format(counter.minus), String(pnCounterValue(counter))] }
    }),
    ...(isVector && { footnote }),
  }
}

function getTagCell({ adds, removed }: OrSet, tag: string): StateTableCell | null {
  const entry = adds[tag] ?? removed[tag]
  return entry ? { text: formatCrdtValue(entry.element), status: adds[tag] ? 'plain' : 'out' } : null
}

function getSetTable(servers: Servers, key: string): StateTable {
  const sets = servers.map(({ context }) => context.disk.state.sets[key] ?? emptyOrSet)
  const getNumber = (tag: string) => Number(tag.split('#')[1])
  const tags = [...new Set(sets.flatMap(({ adds, removed }) => [...Object.keys(adds), ...Object.keys(removed)]))]
    .toSorted((a, b) => getNumber(a) - getNumber(b) || (a < b ? -1 : 1))
    .slice(-MAX_COLUMNS)
  return {
    title: `OR-Set ${key}, by tag`,
    columns: tags.map((label) => ({ label, isSeries: true })),
    rows: servers.map(({ id }, row) => ({
      label: id,
      cells: tags.map((tag) => getTagCell(sets[row] ?? emptyOrSet, tag)),
    })),
    legend: { plain: 'in the set', out: 'tombstone' },
  }
}

function getValueTable(servers: Servers): StateTable {
  const keys = getKeys(servers, 'counters', 'sets', 'registers', 'siblings').slice(-MAX_COLUMNS)
  return {
    title: 'Values',
    columns: keys.length > 0 ? keys.map((label) => ({ label, isSeries: true })) : [{ label: 'state' }],
    rows: servers.map(({ id, context }) => {
      const values = new Map(readCrdtValues(context.disk.state))
      const cells = keys.map((key) => (values.has(key) ? formatCrdtValue(values.get(key) ?? null) : null))
      return { label: id, cells: keys.length > 0 ? cells : ['empty'] }
    }),
  }
}

/** Shows the internals of up to two counters and sets. With other or more objects, shows the values of all. */
function getTables({ servers }: StateTableInput<CrdtNodeState>): readonly StateTable[] {
  const [counters, sets] = [getKeys(servers, 'counters'), getKeys(servers, 'sets')]
  const count = counters.length + sets.length
  if (count === 0 || count > 2 || getKeys(servers, 'registers', 'siblings').length > 0) return [getValueTable(servers)]
  return [...counters.map((key) => getCounterTable(servers, key)), ...sets.map((key) => getSetTable(servers, key))]
}

const formatEntries = (side: PnCounter['plus']): string =>
  `{${Object.entries(side)
    .map(([id, { sum }]) => `${id}:${sum}`)
    .toSorted()
    .join(', ')}}`

function getMessageFields(message: CrdtMessage): readonly MessageCardField[] | undefined {
  if (message.type === 'gossipAck') return [['delta', String(message.receipt.upTo)]]
  if (message.type !== 'gossip') return undefined
  const { state, receipt } = message
  const fields: readonly MessageCardField[] = [
    ['payload', receipt ? `delta ${receipt.upTo}` : 'full state'],
    ...Object.entries(state.counters).flatMap(([key, { plus, minus }]): MessageCardField[] => [
      [`${key}.P`, formatEntries(plus)],
      [`${key}.N`, formatEntries(minus)],
    ]),
    ...readCrdtValues({ ...state, counters: {} }).map(([key, value]): MessageCardField => [
      key,
      formatCrdtValue(value),
    ]),
    ...Object.entries(state.sets).map(([key, { removed }]): MessageCardField => [
      `${key} tombstones`,
      String(Object.keys(removed).length),
    ]),
  ]
  return fields.length > MAX_FIELDS
    ? [...fields.slice(0, MAX_FIELDS), ['more fields', String(fields.length - MAX_FIELDS)]]
    : fields
}

export const stateTables: StateTableDefinition = { tables: getTables, messageFields: getMessageFields }
