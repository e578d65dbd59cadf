import { chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { VrMessage, VrReplicaState } from './definitions.ts'
import { formatVrLogEntry, getVrLogEntry, type VrLog, type VrLogEntry } from './log.ts'
import { MAX_SHOWN_VR_OPERATIONS } from './view.ts'

type Input = StateTableInput<VrReplicaState>

const MIN_COLUMNS = 3
const MAX_LISTED_ENTRIES = 4

const formatEntry = (entry: VrLogEntry): string => formatVrLogEntry(entry).replace(' = ', '=')

function getLogCell({ log, commitNumber }: VrReplicaState, opNumber: number): StateTableCell | null {
  const entry = getVrLogEntry(log, opNumber)
  return entry ? { text: formatEntry(entry), status: opNumber <= commitNumber ? 'sure' : 'open' } : null
}

function getLogTable({ servers }: Input): StateTable {
  const last = Math.max(MIN_COLUMNS, ...servers.map(({ context }) => context.log.length))
  const length = Math.min(last, MAX_SHOWN_VR_OPERATIONS)
  const opNumbers = Array.from({ length }, (_, i) => last - length + i + 1)
  return {
    title: 'Logs',
    columns: [
      ...opNumbers.map((opNumber) => ({ label: String(opNumber), isSeries: true as const })),
      ...['view', 'v′', 'op', 'commit'].map((label) => ({ label })),
    ],
    rows: servers.map(({ id, context }) => {
      const { viewNumber, lastNormalView, log, commitNumber, hasLostState } = context
      const numbers = [lastNormalView, log.length, commitNumber].map((number) => (hasLostState ? '–' : String(number)))
      return { label: id, cells: [...opNumbers.map((n) => getLogCell(context, n)), String(viewNumber), ...numbers] }
    }),
    legend: { sure: 'committed', open: 'not known to be committed' },
    footnote: 'v′ is the latest view in which the status was normal.',
  }
}

const formatEntries = (count: number, getEntries: () => readonly VrLogEntry[]): string =>
  count > MAX_LISTED_ENTRIES ? `${count} entries` : `[${getEntries().map(formatEntry).join(', ')}]`

const getLogFields = (log: VrLog) => ({
  log: formatEntries(log.length, () => chunkedListSlice(log)),
  'op-number': log.length,
})

function getMessageFields(message: VrMessage): readonly MessageCardField[] | undefined {
  if (!('view' in message)) return undefined
  const body = message.type === 'recoveryResponse' ? { nonce: message.nonce, ...message.state } : message
  const fields = {
    'view-number': message.view,
    ...('nonce' in body && { nonce: body.nonce }),
    ...('entry' in body && { request: formatEntry(body.entry) }),
    ...('entries' in body && { log: formatEntries(body.entries.length, () => body.entries) }),
    ...('log' in body && body.log && getLogFields(body.log)),
    ...('lastNormalView' in body && { 'latest normal view': body.lastNormalView }),
    ...('opNumber' in body && { 'op-number': body.opNumber }),
    ...('commitNumber' in body && { 'commit-number': body.commitNumber }),
  }
  return Object.entries(fields).map(([name, value]) => [name, String(value)])
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getLogTable(input)],
  messageFields: getMessageFields,
  messageCost: ({ servers: { length: n } }: Input) => ({
    per: 'per request',
    byType: { request: '1', prepare: `n − 1 = ${n - 1}`, prepareOk: `n − 1 = ${n - 1}`, response: '1' },
    total: `2n = ${2 * n}`,
    footnote: `Without faults, and apart from an idle primary’s COMMIT messages. Replacing a crashed primary takes up to n² − 2 = ${n * n - 2} messages, apart from PREPARE-OK. Recovery takes 2(n − 1) = ${2 * (n - 1)}.`,
  }),
}
