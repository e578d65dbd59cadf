import { getSemantics } from '#engine/checkers/operation-predicates.ts'
import { acknowledgedWriteOutcomes, durabilityLabels } from '#engine/lib/durability-status.ts'
import { countWithNoun } from '#engine/lib/format-text.ts'
import { groupBy } from '#engine/lib/lists.ts'
import { offers } from '#engine/simulator/capabilities.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { Value } from '#engine/simulator/protocol.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import { getNodeName } from '#visualizer/scene/text/format.ts'
import {
  formatQuotedRequest,
  formatResponseValue,
  formatShortRequest,
  getReturnedValue,
} from '#visualizer/scene/text/requests.ts'
import type { JudgedRequest, RequestStatus } from './statuses.ts'

/** In the order in which a load's counts are listed. */
const statusLabels: Readonly<Record<RequestStatus, string>> = {
  ok: 'OK',
  sent: 'sent',
  late: 'late',
  underReplicated: durabilityLabels.underReplicated,
  atRisk: durabilityLabels.atRisk,
  outOfReach: durabilityLabels.outOfReach,
  rejected: 'rejected',
  noResponse: 'without a response',
  stale: 'stale',
  foreign: 'with another client’s row',
  lost: 'lost',
  waiting: 'waiting',
}

/** Returns the value that stands for a request's outcome, if it has had its response. */
export const getShownValue = ({ record, status }: JudgedRequest, plan: RunPlan): Value | undefined =>
  status === 'ok' || status === 'stale' ? getReturnedValue(record, plan.protocol) : undefined

/** A lookup returns the id of a server. */
const formatValue = (value: Value | undefined, plan: RunPlan): string =>
  plan.nodes.find(({ id, client }) => !client && id === value)?.name ?? formatResponseValue(value)

export function formatOutcome(request: JudgedRequest, plan: RunPlan): string {
  const value = getShownValue(request, plan)
  const isTransaction = getSemantics(request.record, plan) === 'txn'

  switch (request.status) {
    case 'ok':
      if (isTransaction) return 'committed'
      return value === undefined ? 'OK' : formatValue(value, plan)
    case 'stale':
      return `${formatValue(value, plan)}, stale`
    case 'foreign':
      return `returned ${getNodeName(plan, request.owner ?? '')}’s row`
    case 'rejected':
      // A real server may report a failure and apply the request anyway.
      return isTransaction && offers(plan.protocol, 'serverState') ? 'rolled back' : 'rejected'
    case 'lost':
    case 'atRisk':
    case 'underReplicated':
    case 'outOfReach':
      return acknowledgedWriteOutcomes[request.status]
    case 'noResponse':
      return 'no response'
    case 'late':
      return request.record.late?.outcome === 'failed' ? 'rejected late' : 'late response'
    case 'waiting':
    case 'sent':
      return statusLabels[request.status]
  }
}

/** Formats a request with its verb, as in `write x = 2` or `read x at S2`. */
export function formatRequestLabel(record: OperationRecord, plan: RunPlan): string {
  const { op } = record
  const { semantics, template } = plan.protocol.operations.find((operation) => operation.op === op.op) ?? {}
  const isAssignment = semantics === 'write' && template === undefined && Boolean(op.key)
  const hasChoiceOfServer = plan.nodes.filter(({ client }) => !client).length > 1
  const server = hasChoiceOfServer && !template?.includes('{to}') ? op.to : undefined

  const text = `${isAssignment ? 'write ' : ''}${formatShortRequest(op, plan)}`
  return server === undefined ? text : `${text} at ${getNodeName(plan, server)}`
}

/** Formats a load as `90 writes`. */
export function formatLoadLabel(requests: readonly JudgedRequest[], first: OperationRecord, plan: RunPlan): string {
  const semantics = getSemantics(first, plan)
  const hasOwnNoun = semantics === 'read' || semantics === 'write' || semantics === 'append'
  return countWithNoun(requests.length, hasOwnNoun ? semantics : 'request')
}

/** Formats outcomes as `60 OK, 20 rejected`. */
export function formatCounts(requests: readonly JudgedRequest[]): string {
  const byStatus: ReadonlyMap<string, readonly JudgedRequest[]> = groupBy(requests, ({ status }) => status)
  return Object.entries(statusLabels)
    .filter(([status]) => byStatus.has(status))
    .map(([status, label]) => `${byStatus.get(status)?.length} ${label}`)
    .join(', ')
}

/** Says why a read is stale, in the few words that a row has room for. */
export function formatStaleNote(missed: OperationRecord, plan: RunPlan): string {
  if (getSemantics(missed, plan) !== 'read') return `${formatQuotedRequest(missed.op, plan)} already had an OK`
  return `${getNodeName(plan, missed.client)} had already read ${formatResponseValue(missed.value)}`
}
