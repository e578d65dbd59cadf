import { findDivergedWrites } from '../../../core/checkers/write-status.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { OperationRecord } from '../../../core/engine/world.ts'
import { getWriteStatus, type WriteStatus } from '../../../lib/write-status.ts'
import { recordsThatAre, type ObservableState } from './observable-state.ts'
import type { Became, Claim } from './claims.ts'
import { topic } from './topics.ts'

type Writes = Extract<Claim, { is: 'writes' }>

/** All writes of which this has become; of one client's, if `whose` is given. */
export function writesThatAre(fate: WriteStatus, { run, moment, world }: ObservableState, whose?: NodeId): Writes {
  const records = recordsThatAre(fate, run, moment).filter(({ client }) => client === (whose ?? client))
  const down = world.nodes.filter(({ state: now, client }) => !client && now.up === 'down')
  const disks = down.map(({ state: now }) => ({
    id: now.id,
    ops: run.plan.protocol.replica(now).flatMap((copy) => (copy.state === 'undone' ? [] : [copy.op])),
  }))
  // Only if that is why, of each of them.
  const isOnDisk = records.every(({ op }) => disks.some(({ ops }) => ops.includes(op.id)))
  const on = disks.filter(({ ops }) => records.some(({ op }) => ops.includes(op.id))).map(({ id }) => id)
  return {
    is: 'writes',
    fate,
    writes: records.map(({ client, op }) => ({ client, op })),
    ...(whose !== undefined && { whose }),
    ...(fate === 'outOfReach' && isOnDisk && { on: on.toSorted() }),
  }
}

/** One write, whatever has become of it; undefined: nobody has asked for it. */
export function writeIn(account: ObservableState, id: string): Writes | undefined {
  const record = account.world.operations.find(({ op }) => op.id === id)
  if (!record) return undefined
  const { client, op } = record
  const fate = becameOf(account, record)
  const { on } = fate === 'outOfReach' ? writesThatAre(fate, account) : {}
  return { is: 'writes', fate, writes: [{ client, op }], ...(on && { on }) }
}

function becameOf({ fates }: ObservableState, { op, outcome }: OperationRecord): Became {
  if (outcome !== 'ok') return outcome === 'open' ? 'waits' : 'unacknowledged'
  const fate = fates.get(op.id)
  return fate?.fate === 'overwritten' ? 'replaced' : (getWriteStatus(fate) ?? 'kept')
}

/** Acknowledged writes that are lost, more or fewer; where as many are, those that are out of reach. */
export const goneOf = topic(
  (run, without) => {
    const of = (['lost', 'away'] as const).find((each) => run[each].length !== without[each].length)
    return of && { of, records: [...run[of], ...without[of]] }
  },
  (account, { of, records }): Claim => {
    const ids = new Set(records.map(({ op }) => op.id))
    const [only = '', ...more] = ids
    const one = more.length === 0 ? writeIn(account, only) : undefined
    if (one) return one
    const [client, ...others] = new Set(records.map((record) => record.client))
    const whose = others.length === 0 ? client : undefined
    const { moment, run } = account
    // At the end no further fault can lose a write, but diverged replicas still can.
    const canBeLost = moment.at < run.plan.endsAt || findDivergedWrites(account.fates).some((op) => ids.has(op))
    const dangers = canBeLost ? (['outOfReach', 'atRisk'] as const) : (['outOfReach'] as const)
    const found = [...(of === 'lost' ? (['lost'] as const) : []), ...dangers]
      .map((fate) => writesThatAre(fate, account, whose))
      .find(({ writes }) => writes.some(({ op }) => ids.has(op.id)))
    return (
      found ?? {
        is: 'writes',
        fate: of === 'lost' ? 'lost' : 'outOfReach',
        writes: [],
        ...(whose !== undefined && { whose }),
      }
    )
  },
)
