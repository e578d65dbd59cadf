import type { NodeId } from '../../../../core/engine/protocol.ts'
import { lockingSpec, type LockingMessageOf, type LockingSiteState } from '../definitions.ts'
import {
  findTxnCycle,
  formatTxnCycle,
  formatTxnEdges,
  getWaitForEdges,
  getYoungestTxn,
  hasTxnEdge,
  type TxnAttemptName,
  type TxnEdge,
} from '../lock-table.ts'
import { getDeadlockDetectorSite } from '../parse-schedule-and-placement.ts'
import type { LockingStepBuilder } from './step-builder.ts'

/** Every site reports its wait-for graph whenever it changes. One site looks for cycles in the union of the reports. */

const { note } = lockingSpec

const MAX_REMEMBERED_VICTIMS = 100

export function haveWaitForEdgesChanged({ lockTable, reportedEdges }: LockingSiteState): boolean {
  const edges = getWaitForEdges(lockTable)
  return edges.length !== reportedEdges.length || edges.some(({ from, to }) => !hasTxnEdge(reportedEdges, from, to))
}

export function sendLocalWaitForEdges(step: LockingStepBuilder, round?: number): void {
  const edges = getWaitForEdges(step.site.lockTable)
  step.update({ reportedEdges: edges })
  step.emit(note('reports', { edges: formatTxnEdges(edges) }))
  step.send(getDeadlockDetectorSite(step.site.placement), {
    type: 'edges',
    edges,
    ...(round !== undefined && { round }),
  })
}

export function receiveWaitForEdges(
  step: LockingStepBuilder,
  { edges, round }: LockingMessageOf<'edges'>,
  site: NodeId,
): void {
  const { reports, confirmation } = step.site
  const awaited = confirmation.awaited.filter((id) => id !== site || round !== confirmation.round)
  step.update({ reports: { ...reports, [site]: edges }, confirmation: { ...confirmation, awaited } })
  step.emit(note('merges', { site, edges: formatTxnEdges(edges) }, 'routine'))
}

/** Returns the union of the reports. A victim's edges are left out, because its abort will remove them. */
const getMergedEdges = ({ reports, victims }: LockingSiteState): readonly TxnEdge[] =>
  Object.values(reports).flatMap((edges) => edges.filter(({ from }) => !victims.includes(from)))

export const findReportedDeadlock = (site: LockingSiteState) => findTxnCycle(getMergedEdges(site))

const getCycleEdges = (cycle: readonly TxnAttemptName[]) =>
  cycle.map((from, i) => [from, cycle[(i + 1) % cycle.length]] as const)

export function isDeadlockStillReported(site: LockingSiteState): boolean {
  const edges = getMergedEdges(site)
  return getCycleEdges(site.confirmation.cycle).every((edge) => hasTxnEdge(edges, ...edge))
}

/** Asks the sites of a suspected cycle for their edges again. Edges in both reports existed at the same time. */
export function requestFreshWaitForEdges(step: LockingStepBuilder): void {
  const { reports, confirmation } = step.site
  const cycle = findReportedDeadlock(step.site) ?? []
  const round = confirmation.round + 1
  const awaited = Object.entries(reports).flatMap(([site, edges]) =>
    getCycleEdges(cycle).some((edge) => hasTxnEdge(edges, ...edge)) ? [site] : [],
  )
  step.update({ confirmation: { round, cycle, awaited } })
  step.emit(note('suspects', { cycle: formatTxnCycle(cycle), sites: awaited.toSorted().join(', ') }))
  for (const site of awaited) step.send(site, { type: 'confirm', round })
}

export function abortYoungestInCycle(step: LockingStepBuilder, cycle: readonly TxnAttemptName[]): void {
  const txn = getYoungestTxn(cycle)
  step.update({ victims: [...step.site.victims, txn].slice(-MAX_REMEMBERED_VICTIMS) })
  step.emit(note('detects', { cycle: formatTxnCycle(cycle), txn, choice: 'the youngest in the cycle' }))
  step.sendToHome(txn, { type: 'abort', txn, cause: 'victim' })
}
