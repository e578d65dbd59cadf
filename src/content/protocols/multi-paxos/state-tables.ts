import type { MessageComplexity, MessageCardField, StateTable } from '../../../core/engine/state-table-types.ts'
import type { StateTableCell, StateTableDefinition, StateTableInput } from '../../../core/engine/state-table-types.ts'
import type { ChosenSlotNumbers, MultiPaxosConfig, MultiPaxosMessage } from './definitions.ts'
import type { ReportedPaxosSlot } from './log.ts'
import { formatPaxosSlotValue, formatSlotNumbers, getPaxosSlot, listSlotNumbers } from './log.ts'
import { isMultiPaxosLeader, type MultiPaxosServerState } from './server-state.ts'
import { formatAccountBalances, formatPaxosGroupNames } from './bank-transaction-model.ts'
import { MAX_SHOWN_PAXOS_SLOTS, PAXOS_SLOT_STYLES, findTxnLockingGroup } from './view.ts'

type Input = StateTableInput<MultiPaxosServerState, MultiPaxosConfig>

const LEGEND = { open: 'accepted', plain: 'chosen', sure: 'executed' }

function listShownSlots({ servers }: Input, atLeast: number): readonly number[] {
  const last = Math.max(atLeast, ...servers.map(({ context }) => context.log.length))
  return listSlotNumbers(Math.max(1, last - MAX_SHOWN_PAXOS_SLOTS + 1), last)
}

const toSlotColumn = (slot: number) => ({ label: String(slot), isSeries: true as const })

function getSlotCell({ log, groups }: MultiPaxosServerState, slot: number): StateTableCell | null {
  const entry = getPaxosSlot(log, slot)
  if (!entry) return null
  const { ballot, value, status } = entry
  const text = formatPaxosSlotValue(value)
  const description = `Slot ${slot}: ${text} (ballot ${ballot}); ${status}.`
  return {
    text,
    status: PAXOS_SLOT_STYLES[status],
    description,
    ...(groups.length === 0 && { detail: `b = ${ballot}` }),
  }
}

function getLogTable(input: Input): StateTable {
  const slots = listShownSlots(input, 3)
  const [leader] = input.servers
    .filter((node) => node.up !== 'down' && isMultiPaxosLeader(node))
    .toSorted((a, b) => b.context.promised - a.context.promised)
  return {
    title: 'Slots',
    columns: [...slots.map(toSlotColumn), { label: 'promised' }],
    rows: input.servers.map(({ id, context }) => ({
      label: id,
      cells: [...slots.map((slot) => getSlotCell(context, slot)), String(context.promised)],
    })),
    legend: LEGEND,
    footnote: `b is the ballot of a slot’s value.${leader ? ` ${leader.id}’s next free slot is ${leader.context.nextSlot}.` : ''}`,
  }
}

function getGroupTable(input: Input): StateTable {
  const slots = listShownSlots(input, 2)
  return {
    title: 'Logs of the groups',
    columns: [...slots.map(toSlotColumn), { label: 'balance' }, { label: 'lock' }],
    rows: input.servers.map((node) => ({
      label: node.id,
      cells: [
        ...slots.map((slot) => getSlotCell(node.context, slot)),
        formatAccountBalances(node.context.shard.balances),
        findTxnLockingGroup(node) ?? null,
      ],
    })),
    legend: LEGEND,
  }
}

const formatChosen = ({ upTo, also }: ChosenSlotNumbers): string =>
  [upTo > 1 ? `1–${upTo}` : upTo === 1 ? '1' : '', formatSlotNumbers(also)].filter(Boolean).join(', ') || 'none'

function formatEntries(entries: readonly ReportedPaxosSlot[]): string {
  if (entries.length > 6) return `${entries.length} entries`
  const format = ({ slot, ballot, value, isChosen }: ReportedPaxosSlot) =>
    `slot ${slot}: ${formatPaxosSlotValue(value)} (${isChosen ? 'chosen' : `b = ${ballot}`})`
  return entries.map(format).join('; ') || 'none'
}

function getMessageFields(message: MultiPaxosMessage): readonly MessageCardField[] | undefined {
  const list = (fields: Readonly<Record<string, string | number>>) =>
    Object.entries(fields).map(([name, value]) => [name, String(value)] as const)
  switch (message.type) {
    case 'promise':
      return list({ ballot: message.ballot, entries: formatEntries(message.entries) })
    case 'accept': {
      const { ballot, slot, value, chosen } = message
      return list({ ballot, slot, value: formatPaxosSlotValue(value), chosen: formatChosen(chosen) })
    }
    case 'heartbeat':
      return list({ ballot: message.ballot, chosen: formatChosen(message.chosen) })
    case 'chosen':
      return list({ entries: formatEntries(message.entries) })
    case 'txnPrepare': {
      const { name, changes, groups } = message.txn
      const amounts = Object.entries(changes).map(([account, n]) => `${account} ${n < 0 ? '−' : '+'}${Math.abs(n)}`)
      return list({ transaction: name, changes: amounts.join(', '), groups: formatPaxosGroupNames(groups) })
    }
    case 'vote':
      return list({ transaction: message.txn.name, vote: message.yes ? 'yes' : 'no' })
    case 'decision':
      return list({ transaction: message.txn.name, decision: message.outcome })
    case 'ack':
    case 'inquiry':
      return list({ transaction: message.txn.name })
    default:
      return undefined
  }
}

function getMessageCost({ servers: { length: n }, config }: Input): MessageComplexity | undefined {
  const byType = (types: string, formula: string) => Object.fromEntries(types.split(' ').map((type) => [type, formula]))
  if (config.algorithm === 'multi-paxos') {
    const [types, factor] = config.stableLeader ? ['accept accepted', 2] : ['prepare promise accept accepted', 4]
    return {
      per: 'per command',
      byType: byType(types, `n − 1 = ${n - 1}`),
      total: `${factor}(n − 1) = ${factor * (n - 1)}`,
      footnote: `Between servers, without faults or heartbeats. A new leader’s phase 1 takes 2(n − 1) = ${2 * (n - 1)}.`,
    }
  }
  const { groups } = config
  const r = n / groups
  if (!Number.isInteger(r)) return undefined
  const accepts = (2 * groups - 1) * (r - 1)
  return {
    per: 'per transfer',
    byType: {
      ...byType('accept accepted', `${2 * groups - 1} × ${r - 1} = ${accepts}`),
      ...byType('txnPrepare vote decision ack', `G − 1 = ${groups - 1}`),
    },
    total: `${2 * accepts} + ${4 * (groups - 1)} = ${2 * accepts + 4 * (groups - 1)}`,
    footnote: `A commit in G groups of r servers replicates 2G − 1 records at 2(r − 1) messages each. Here G = ${groups} and r = ${r}.`,
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [input.config.algorithm === 'multi-paxos' ? getLogTable(input) : getGroupTable(input)],
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
