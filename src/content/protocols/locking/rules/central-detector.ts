import type { NodeId } from '../../../../core/engine/protocol.ts'
import { txnLockingSpec, type TxnLockingMessageOf, type TxnLockingSiteState } from '../definitions.ts'
import {
  findTxnCycle,
  formatTxnCycle,
  formatWaitForEdges,
  getWaitForEdges,
  getYoungestTxn,
  hasWaitForEdge,
  type TxnAttemptName,
  type WaitForEdge,
} from '../lock-table.ts'
import { getDeadlockDetectorSite } from '../parse-schedule-and-placement.ts'
import type { TxnLockingStepBuilder } from './step-builder.ts'

/** Every site reports its wait-for graph whenever it changes. One site looks for cycles in the union of the reports. */

const { note } = txnLockingSpec

const MAX_REMEMBERED_VICTIMS = 100

export function haveWaitForEdgesChanged({ lockTable, reportedEdges }: TxnLockingSiteState): boolean {
  const edges = getWaitForEdges(lockTable)
  return edges.length !== reportedEdges.length || edges.some(({ from, to }) => !hasWaitForEdge(reportedEdges, from, to))
}

export function sendLocalWaitForEdges(step: TxnLockingStepBuilder, round?: number): void {
  const edges = getWaitForEdges(step.site.lockTable)
  step.update({ reportedEdges: edges })
  step.emit(note('reports', { edges: formatWaitForEdges(edges) }))
  step.send(getDeadlockDetectorSite(step.site.placement), {
    type: 'edges',
    edges,
    ...(round !== undefined && { round }),
  })
}

export function receiveWaitForEdges(
  step: TxnLockingStepBuilder,
  { edges, round }: TxnLockingMessageOf<'edges'>,
  site: NodeId,
): void {
  const { reports, confirmation } = step.site
  const awaited = confirmation.awaited.filter((id) => id !== site || round !== confirmation.round)
  step.update({ reports: { ...reports, [site]: edges }, confirmation: { ...confirmation, awaited } })
  step.emit(note('merges', { site, edges: formatWaitForEdges(edges) }, 'routine'))
}

/** Returns the union of the reports. A victim's edges are left out, because its abort will remove them. */
const getMergedEdges = ({ reports, victims }: TxnLockingSiteState): readonly WaitForEdge[] =>
  Object.values(reports).flatMap((edges) => edges.filter(({ from }) => !victims.includes(from)))

export const findReportedDeadlock = (site: TxnLockingSiteState) => findTxnCycle(getMergedEdges(site))

const getCycleEdges = (cycle: readonly TxnAttemptName[]) =>
  cycle.map((from, i) => [from, cycle[(i + 1) % cycle.length]] as const)

export function isDeadlockStillReported(site: TxnLockingSiteState): boolean {
  const edges = getMergedEdges(site)
  return getCycleEdges(site.confirmation.cycle).every((edge) => hasWaitForEdge(edges, ...edge))
}

/** Asks the sites of a suspected cycle for their edges again. Edges in both reports existed at the same time. */
export function requestFreshWaitForEdges(step: TxnLockingStepBuilder): void {
  const { reports, confirmation } = step.site
  const cycle = findReportedDeadlock(step.site) ?? []
  const round = confirmation.round + 1
  const awaited = Object.entries(reports).flatMap(([site, edges]) =>
    getCycleEdges(cycle).some((edge) => hasWaitForEdge(edges, ...edge)) ? [site] : [],
  )
  step.update({ confirmation: { round, cycle, awaited } })
  step.emit(note('suspects', { cycle: formatTxnCycle(cycle), sites: awaited.toSorted().join(', ') }))
  for (const site of awaited) step.send(site, { type: 'confirm', round })
}

export function abortYoungestInCycle(step: TxnLockingStepBuilder, cycle: readonly TxnAttemptName[]): void {
  const txn = getYoungestTxn(cycle)
  step.update({ victims: [...step.site.victims, txn].slice(-MAX_REMEMBERED_VICTIMS) })
  step.emit(note('detects', { cycle: formatTxnCycle(cycle), txn, choice: 'the youngest in the cycle' }))
  step.sendToHome(txn, { type: 'abort', txn, cause: 'victim' })
}
