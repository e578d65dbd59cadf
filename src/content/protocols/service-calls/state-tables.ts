import type { NodeId } from '../../../core/engine/protocol.ts'
import type {
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { getQueuedServiceRequests, type ServiceCallMessage, type ServiceNodeState } from './definitions.ts'
import { getInFlightCallTargets } from './rules/downstream-calls.ts'

function getLoadTable({ servers }: StateTableInput<ServiceNodeState>): StateTable {
  const openCalls = new Map<NodeId, number>()
  for (const { context } of servers) {
    for (const callee of getInFlightCallTargets(context.open)) openCalls.set(callee, (openCalls.get(callee) ?? 0) + 1)
  }
  const suspected = new Set(servers.flatMap(({ context }) => context.suspected))
  const callers = servers.filter(
    ({
      context: {
        disk: { spec },
      },
    }) => spec.asks.length > 0 || spec.ledger !== null || spec.splitsTo !== null,
  )
  const hasPayments = servers.some(({ context }) => context.disk.payments.length > 0)
  const [onlyCaller] = callers.length === 1 ? callers : []
  return {
    title: 'Load',
    columns: [
      'working on',
      'queued',
      ...(callers.length > 0 ? ['open calls'] : []),
      ...(hasPayments ? ['payments'] : []),
    ].map((label) => ({ label })),
    rows: servers.map(({ id, context, up }) => {
      const { current, disk } = context
      const calls = { text: String(openCalls.get(id) ?? 0), ...(suspected.has(id) && { detail: 'suspected' }) }
      return {
        label: id,
        cells: [
          current ? { text: current.key || current.op, status: 'open' } : '–',
          up === 'down' ? '–' : String(getQueuedServiceRequests(context).length),
          ...(callers.length > 0 ? [id === onlyCaller?.id ? '–' : calls] : []),
          ...(hasPayments ? [String(disk.payments.length)] : []),
        ],
      }
    }),
    ...(callers.length > 0 && {
      footnote: onlyCaller
        ? `${onlyCaller.id} counts its open (unanswered) calls to each server.`
        : 'The callers count their open (unanswered) calls to each server.',
    }),
  }
}

function getMessageFields(message: ServiceCallMessage): readonly MessageCardField[] | undefined {
  if (message.type !== 'call') return undefined
  const { id, op, key, value } = message
  const fields: readonly MessageCardField[] = [
    ['id', id],
    ['op', op],
    ['key', key],
    ['value', String(value ?? '')],
  ]
  return fields.filter(([, text]) => text !== '')
}

export const stateTables: StateTableDefinition = {
  tables: (input: StateTableInput<ServiceNodeState>) => [getLoadTable(input)],
  messageFields: getMessageFields,
}
