import { offers } from '#engine/simulator/capabilities.ts'
import type { WriteDurability } from '#engine/checkers/durability/write-durability.ts'
import { findRowIdAnomalies } from '#engine/checkers/durability/row-ids.ts'
import type { OpSemantics } from '#engine/simulator/protocol/op-semantics.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import type { RunMoment } from '#engine/simulator/timeline.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { Run } from '#engine/run/run.ts'
import { formatList, getNodeName } from '#visualizer/scene/text/format.ts'
import {
  formatResponseValue,
  isReadOnlyOp,
  isNoEffectResponse,
  formatLateResponse,
  formatShortRequest,
  formatTransactionSteps,
} from '#visualizer/scene/text/requests.ts'
import { getDurabilityStatus, durabilityLabels } from '#engine/lib/durability-status.ts'

/** A table row for one operation: what its client saw, and where the write is actually stored. */
export interface OperationTableRow {
  readonly op: string
  readonly clientName: string
  readonly request: string
  readonly kind: 'write' | 'read' | 'request' | 'transaction'
  readonly calledAt: number
  /** The outcome as the client saw it. */
  readonly outcome: 'waiting' | 'acknowledged' | 'answered' | 'failed' | 'unknown'
  /** Set if the write is at risk or lost. `foreign`: a client read another client's row as its own. */
  readonly risk?: 'atRisk' | 'lost' | 'foreign'
  readonly outcomeText: string
  /** Where the write is stored or, for a transaction, its steps. */
  readonly detail: string
  readonly lostAt?: number
}

/** The outcome of a write that was acknowledged but is not safe. */
export const acknowledgedWriteOutcomes = {
  lost: `OK, then ${durabilityLabels.lost}`,
  atRisk: `OK, ${durabilityLabels.atRisk}`,
  underReplicated: `OK, ${durabilityLabels.underReplicated}`,
  outOfReach: `OK, ${durabilityLabels.outOfReach}`,
}

/** Describes the clients' operations among `records`, which are by default all up to `moment`. */
export function getOperationTableRows(
  run: Run,
  moment: RunMoment,
  records = run.timeline.worldAt(moment).operations,
): readonly OperationTableRow[] {
  const durabilities = run.writeStatusesAt(moment)
  const { plan, timeline } = run
  const { nodes } = timeline.worldAt(moment)
  const down = new Set(nodes.filter(({ state }) => state.up === 'down').map(({ state }) => state.id))
  const isOver = moment.at >= plan.endsAt
  const clients = new Set(plan.nodes.filter(({ client }) => client).map(({ id }) => id))
  const { crossUserReads } = findRowIdAnomalies(run.checkInputAt(moment))
  const foreign = new Map(crossUserReads.map(({ read, insert }) => [read.op.id, getNodeName(plan, insert.client)]))
  return records
    .filter(({ client }) => clients.has(client))
    .map((record) => {
      const row = buildRow(record, durabilities.get(record.op.id), plan, { down, isOver })
      const client = foreign.get(record.op.id)
      return client === undefined ? row : { ...row, risk: 'foreign', outcomeText: `returned ${client}’s row` }
    })
}

/** The facts that the description of an operation's outcome depends on. */
interface Operation {
  readonly record: OperationRecord
  readonly plan: RunPlan
  readonly semantics: OpSemantics | undefined
  /** Whether an operation took effect is irrelevant if it is read-only. */
  readonly isRead: boolean
  readonly durability: WriteDurability | undefined
  /** Where its write is stored, or an empty string. */
  readonly location: string
  /** True if the run has ended. */
  readonly isOver: boolean
}

type RowOutcome = Pick<OperationTableRow, 'outcome' | 'outcomeText' | 'risk' | 'lostAt'> & { readonly detail?: string }

function buildRow(
  record: OperationRecord,
  durability: WriteDurability | undefined,
  plan: RunPlan,
  { down, isOver }: { readonly down: ReadonlySet<string>; readonly isOver: boolean },
): OperationTableRow {
  const semantics = plan.protocol.operations.find(({ op }) => op === record.op.op)?.semantics
  const isRead = isReadOnlyOp(record.op, plan.protocol)
  const location = durability ? describeWriteLocation(durability, semantics, down, (id) => getNodeName(plan, id)) : ''
  const operation = { record, plan, semantics, isRead, durability, location, isOver }

  return {
    op: record.op.id,
    kind: getKind(operation),
    calledAt: record.calledAt,
    clientName: getNodeName(plan, record.client),
    request: formatShortRequest(record.op, plan),
    detail: location,
    ...describeOutcome(operation),
  }
}

function getKind({ semantics, isRead, durability }: Operation): OperationTableRow['kind'] {
  if (semantics === 'txn') return 'transaction'
  if (isRead) return 'read'
  return durability ? 'write' : 'request'
}

function describeOutcome(operation: Operation): RowOutcome {
  switch (operation.record.outcome) {
    case 'open':
      return { outcome: 'waiting', outcomeText: 'waiting for a response' }
    case 'ok':
      return describeSuccess(operation)
    case 'failed':
      return describeFailure(operation)
    case 'unknown':
      return describeTimeout(operation)
  }
}

/** A real server may report a failure and apply the request anyway. */
const describeNoEffect = ({ protocol }: RunPlan): string => (offers(protocol, 'serverState') ? 'no effect' : '')

function describeSuccess({ record, plan, semantics, durability }: Operation): RowOutcome {
  if (semantics === 'txn')
    return { outcome: 'acknowledged', outcomeText: 'committed', detail: formatTransactionSteps(record.value) }
  if (isNoEffectResponse(record, semantics))
    return { outcome: 'failed', outcomeText: 'rejected', detail: describeNoEffect(plan) }
  if (durability) return describeAcknowledgedWrite(durability)

  if (record.value === undefined) return { outcome: 'acknowledged', outcomeText: 'OK' }
  return { outcome: 'answered', outcomeText: formatResponseValue(record.value) }
}

function describeAcknowledgedWrite(durability: WriteDurability): RowOutcome {
  const status = getDurabilityStatus(durability)
  if (status === 'lost') {
    const { discardedAt } = durability
    const since = discardedAt !== undefined && { lostAt: discardedAt }
    return { outcome: 'acknowledged', outcomeText: acknowledgedWriteOutcomes.lost, risk: 'lost', ...since }
  }

  if (status !== undefined && status !== 'kept')
    return { outcome: 'acknowledged', outcomeText: acknowledgedWriteOutcomes[status], risk: 'atRisk' }
  return { outcome: 'acknowledged', outcomeText: 'OK' }
}

function describeFailure({ plan, semantics, isRead, location }: Operation): RowOutcome {
  if (semantics === 'txn')
    return { outcome: 'failed', outcomeText: offers(plan.protocol, 'serverState') ? 'rolled back' : 'rejected' }

  const effect = isRead ? '' : describeNoEffect(plan)
  return { outcome: 'failed', outcomeText: 'rejected', detail: location || effect }
}

function describeTimeout(operation: Operation): RowOutcome {
  const { record, plan, location } = operation
  const { late } = record
  if (!late)
    return { outcome: 'unknown', outcomeText: 'no response', detail: location || describeUnknownEffect(operation) }

  return {
    outcome: late.outcome === 'ok' ? 'answered' : 'failed',
    outcomeText: formatLateResponse(record, late.at, plan),
    detail: location || describeLateEffect(operation),
  }
}

/** Whether a write without a response took effect is revealed only when the run is over. */
function describeUnknownEffect({ record, plan, isRead, durability, isOver }: Operation): string {
  if (isRead) return ''
  if (!durability || !isOver) return `${getNodeName(plan, record.client)} cannot know whether the request took effect`
  return durability.isGone ? 'no longer on any server' : 'no effect'
}

function describeLateEffect({ record, plan, isRead, durability, isOver }: Operation): string {
  if (record.late?.outcome === 'failed' && !isRead) return describeNoEffect(plan)
  return isOver && durability?.isGone ? 'no longer on any server' : ''
}

function describeWriteLocation(
  durability: WriteDurability,
  semantics: OpSemantics | undefined,
  down: ReadonlySet<string>,
  name: (id: string) => string,
): string {
  const { copies, inactiveOn, status } = durability
  if (status === 'overwritten' && copies === 0)
    return semantics === 'add' ? 'later removed' : 'overwritten by another write'

  const downNodes = inactiveOn.filter((id) => down.has(id))
  const onDisk = downNodes.length > 0 ? `on disk at ${formatList(downNodes.map(name))}` : undefined

  if (copies > 0) {
    const running = describeLiveCopies(durability, onDisk !== undefined, name)
    const where = onDisk ? `${running}, and ${onDisk}` : running
    return status === 'overwritten' ? `overwritten, but still ${where}` : where
  }

  if (onDisk) return onDisk
  if (inactiveOn.length > 0) return `stored on ${formatList(inactiveOn.map(name))} but not in use`
  return status === 'none' ? '' : 'not on any server'
}

function describeLiveCopies(
  { copies, targetCopies, liveOn, status }: WriteDurability,
  hasDiskCopy: boolean,
  name: (id: string) => string,
): string {
  const isNamed = copies === 1 && (targetCopies === 1 || status !== 'none')
  if (!isNamed) return `on ${copies} of ${targetCopies}`

  const node = name(liveOn[0] ?? '')
  return targetCopies > 1 && !hasDiskCopy ? `on ${node} only` : `on ${node}`
}
