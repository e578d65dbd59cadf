import type {
  MessageComplexity,
  MessageCardField,
  StateTableGraph,
  StateTable,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import type { HomeSiteTxn, TxnLockingConfig, TxnLockingMessage, TxnLockingSiteState } from './definitions.ts'
import {
  findCycleThroughEdge,
  formatWaitForEdges,
  getTxnNumber,
  getWaitForEdges,
  type WaitForEdge,
} from './lock-table.ts'
import { isTxnUnfinished } from './rules/step-builder.ts'
import { formatTxnOperation, getDeadlockDetectorSite, getSiteOfKey } from './parse-schedule-and-placement.ts'

type Input = StateTableInput<TxnLockingSiteState, TxnLockingConfig>

/** Finished transactions are shown only while the table has fewer rows than this. */
const MAX_TRANSACTION_ROWS = 6

/** A crashed site has lost its state. */
const getRunningSites = ({ servers }: Input) => servers.flatMap(({ up, context }) => (up === 'down' ? [] : context))

function getShownTransactions(input: Input): readonly (HomeSiteTxn & { readonly home: string })[] {
  const all = getRunningSites(input)
    .flatMap(({ self, transactions }) => transactions.map((txn) => ({ ...txn, home: self })))
    .toSorted((a, b) => a.number - b.number)
  return all.filter((txn, i) => i >= all.length - MAX_TRANSACTION_ROWS || isTxnUnfinished(txn))
}

function getLockTable(input: Input): StateTable {
  const entries = getRunningSites(input).flatMap(({ lockTable }) => lockTable)
  const operations = getShownTransactions(input).flatMap((txn) => txn.operations)
  const keys = new Set([...entries, ...operations].flatMap(({ key }) => key ?? []))
  const placement = input.servers[0]?.context.placement ?? { sites: [], placed: [] }
  return {
    title: 'Lock tables',
    columns: ['site', 'mode', 'held by', 'queue'].map((label) => ({ label })),
    rows: [...keys].toSorted().map((key) => {
      const held = entries.filter((entry) => entry.key === key && entry.isHeld)
      const queue = entries.filter((entry) => entry.key === key && !entry.isHeld)
      return {
        label: key,
        cells: [
          getSiteOfKey(placement, key),
          held[0]?.mode ?? '–',
          held.map(({ txn }) => txn).join(', ') || '–',
          queue.map(({ txn, mode }) => `${txn} (${mode === 'shared' ? 'read' : 'write'})`).join(', ') || '–',
        ],
      }
    }),
  }
}

const STATUS_LABELS = { planned: 'not begun', running: 'active', restarting: 'will restart' }

const getTransactionTable = (input: Input): StateTable => ({
  title: 'Transactions',
  columns: ['home', 'state', 'next step'].map((label) => ({ label })),
  rows: getShownTransactions(input).map((txn) => {
    const next = txn.status === 'committed' || txn.status === 'aborted' ? undefined : txn.operations[txn.completed]
    const status = STATUS_LABELS[txn.status as keyof typeof STATUS_LABELS] ?? txn.status
    return { label: txn.name, cells: [txn.home, status, next ? formatTxnOperation(next, txn.number) : '–'] }
  }),
  ...(getShownTransactions(input).some(({ attempt }) => attempt > 1) && {
    footnote: 'The number after # counts a transaction’s attempts.',
  }),
})

function toGraph(
  title: string,
  edges: readonly (WaitForEdge & { readonly label?: string })[],
  others: readonly string[],
  footnote: string,
): StateTableGraph {
  const vertices = new Set([...others, ...edges.flatMap(({ from, to }) => [from, to])])
  return {
    title,
    vertices: [...vertices].toSorted((a, b) => getTxnNumber(a) - getTxnNumber(b)),
    edges: edges.map((edge) => ({ ...edge, isInCycle: findCycleThroughEdge(edges, edge) !== undefined })),
    footnote,
  }
}

function getGraphs(input: Input): readonly StateTableGraph[] {
  const sites = getRunningSites(input)
  const active = getShownTransactions(input).flatMap((txn) =>
    isTxnUnfinished(txn) || txn.status === 'planned' ? txn.name : [],
  )
  const edges = sites.flatMap(({ self, lockTable }) =>
    getWaitForEdges(lockTable).map((edge) => ({ ...edge, label: self })),
  )
  const footnote = input.servers.length > 1 ? 'An observer’s view. Each site stores only the edges with its label.' : ''
  const graphs = [toGraph('Global wait-for graph', edges, active, footnote)]
  const detector = sites.find(({ self, placement }) => self === getDeadlockDetectorSite(placement))
  if (input.config.algorithm !== 'central' || !detector) return graphs
  const reported = Object.entries(detector.reports).flatMap(([label, list]) => list.map((edge) => ({ ...edge, label })))
  return [...graphs, toGraph(`Reports on the detector, ${detector.self}`, reported, active, '')]
}

function getMessageFields(message: TxnLockingMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'lock':
    case 'granted':
      return Object.entries({ transaction: message.txn, key: message.key, mode: message.mode })
    case 'wait':
      return Object.entries({ transaction: message.txn, key: message.key, 'waits for': message.waitsFor.join(', ') })
    case 'release':
      return Object.entries({ transaction: message.txn, keys: message.key ?? 'all' })
    case 'abort':
      return Object.entries({ transaction: message.txn, cause: message.cause })
    case 'probe': {
      const { path, to } = message
      return Object.entries({ initiator: path[0] ?? '', from: path.at(-1) ?? '', to, path: path.join(' → ') })
    }
    case 'edges':
      return [['edges', formatWaitForEdges(message.edges)]]
    default:
      return undefined
  }
}

function getMessageCost({ config }: Input): MessageComplexity {
  if (config.algorithm === 'edge-chasing') {
    return {
      per: 'per initiator, for a cycle of k transactions on k sites',
      byType: { probe: 'k', abort: 'at most 1' },
      total: 'at most k + 1',
      footnote: `The probe returns after k message delays. ${config.initiators.trim() ? '' : 'Here every blocked transaction is an initiator, so a cycle costs up to k² probes. You can name one initiator in the settings. '}Locking needs its own messages.`,
    }
  }
  if (config.algorithm === 'central') {
    const confirms = config.rules['confirm-cycle']
    return {
      per: 'per cycle, with edges on k sites other than the detector',
      byType: { edges: confirms ? '2k' : 'k', ...(confirms && { confirm: 'k' }), abort: 'at most 1' },
      total: confirms ? 'at most 3k + 1' : 'at most k + 1',
      footnote: 'Each site also reports when its edges disappear. Locking needs its own messages.',
    }
  }
  return {
    per: 'per transaction with k remote locks on s sites',
    byType: { lock: 'k', granted: 'k', release: 's' },
    total: '2k + s',
    footnote: 'Without conflicts. A request that has to wait adds a WAIT.',
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getLockTable(input), getTransactionTable(input)],
  graphs: getGraphs,
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
