import { findDivergedWrites } from '#core/checkers/durability/write-durability.ts'
import type { NodeId } from '#core/engine/protocol.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import { getDurabilityStatus, type DurabilityStatus } from '#lib/durability-status.ts'
import { getWritesWithDurability, type VisibleState } from '../../visible-state.ts'
import type { WriteOutcome, CounterfactualClaim } from '../claims.ts'
import { createRunComparator } from './comparator.ts'

type WritesClaim = Extract<CounterfactualClaim, { is: 'writes' }>

/** Lists a run's writes that have a status such as `lost`. `writer` limits them to one client. */
export function getWriteDurabilityClaim(
  status: DurabilityStatus,
  { run, moment, world }: VisibleState,
  writer?: NodeId,
): WritesClaim {
  const records = getWritesWithDurability(status, run, moment).filter(({ client }) => client === (writer ?? client))
  const down = world.nodes.filter(({ state, client }) => !client && state.up === 'down')
  const disks = down.map(({ state }) => ({
    id: state.id,
    ops: run.plan.protocol.replica(state).flatMap((copy) => (copy.state === 'undone' ? [] : [copy.op])),
  }))
  // Name the crashed servers as the reason only if each of the writes is on one of their disks.
  const isOnDisk = records.every(({ op }) => disks.some(({ ops }) => ops.includes(op.id)))
  const on = disks.filter(({ ops }) => records.some(({ op }) => ops.includes(op.id))).map(({ id }) => id)
  return {
    is: 'writes',
    outcome: status,
    writes: records.map(({ client, op }) => ({ client, op })),
    ...(writer !== undefined && { writer }),
    ...(status === 'outOfReach' && isOnDisk && { on: on.toSorted() }),
  }
}

/** Returns a claim about the outcome of one write, or `undefined` if it was not requested in this run. */
export function getSingleWriteClaim(state: VisibleState, id: string): WritesClaim | undefined {
  const record = state.world.operations.find(({ op }) => op.id === id)
  if (!record) return undefined
  const { client, op } = record
  const outcome = getWriteOutcome(state, record)
  const { on } = outcome === 'outOfReach' ? getWriteDurabilityClaim(outcome, state) : {}
  return { is: 'writes', outcome, writes: [{ client, op }], ...(on && { on }) }
}

function getWriteOutcome({ writeStatuses }: VisibleState, { op, outcome }: OperationRecord): WriteOutcome {
  if (outcome !== 'ok') return outcome === 'open' ? 'waits' : 'unacknowledged'
  const durability = writeStatuses.get(op.id)
  return durability?.status === 'overwritten' ? 'replaced' : (getDurabilityStatus(durability) ?? 'kept')
}

/** Finds a difference between two runs in the number of acknowledged writes that are lost, or else unreachable. */
export const findLostWritesDiff = createRunComparator(
  (run, without) => {
    const field = (['lost', 'outOfReach'] as const).find((key) => run[key].length !== without[key].length)
    return field && { field, records: [...run[field], ...without[field]] }
  },
  (state, { field, records }): CounterfactualClaim => {
    const ids = new Set(records.map(({ op }) => op.id))
    const [only = '', ...more] = ids
    const single = more.length === 0 ? getSingleWriteClaim(state, only) : undefined
    if (single) return single
    const [client, ...others] = new Set(records.map((record) => record.client))
    const writer = others.length === 0 ? client : undefined
    const { moment, run } = state
    // At the end no further fault can lose a write, but diverged replicas still can.
    const canBeLost = moment.at < run.plan.endsAt || findDivergedWrites(state.writeStatuses).some((op) => ids.has(op))
    const riskStatuses = canBeLost ? (['outOfReach', 'atRisk'] as const) : (['outOfReach'] as const)
    const found = [...(field === 'lost' ? (['lost'] as const) : []), ...riskStatuses]
      .map((status) => getWriteDurabilityClaim(status, state, writer))
      .find(({ writes }) => writes.some(({ op }) => ids.has(op.id)))
    return found ?? { is: 'writes', outcome: field, writes: [], ...(writer !== undefined && { writer }) }
  },
)
