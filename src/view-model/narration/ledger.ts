import type { WriteDurability } from '../../core/checkers/write-status.ts'
import { findRowIdAnomalies } from '../../core/checkers/row-ids.ts'
import type { OpSemantics } from '../../core/engine/protocol.ts'
import type { OperationRecord } from '../../core/engine/world.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { Plan } from '../../core/engine/plan.ts'
import type { Run } from '../../runtime/run.ts'
import { listOf, nameOf } from '../scene/display-names.ts'
import { answerText, isReadOnly, isRefused, lateText, shortRequest, stepsText } from '../scene/requests.ts'
import { getWriteStatus } from '../../lib/write-status.ts'
import { strings } from './strings.ts'

/** One operation as its client sees it, and beside it what only the observer knows: where the write is. */
export interface LedgerRow {
  readonly op: string
  readonly who: string
  readonly what: string
  readonly kind: 'write' | 'read' | 'request' | 'transaction'
  readonly calledAt: number
  /** What the client was told. */
  readonly told: 'waiting' | 'acknowledged' | 'answered' | 'failed' | 'unknown'
  /** Set where the promise is in danger or broken; `foreign`: who looked up a row of their own was shown another's. */
  readonly fate?: 'atRisk' | 'lost' | 'foreign'
  readonly words: string
  /** Where the write is; of a transaction what it has done. */
  readonly where: string
  readonly lostAt?: number
}

export function ledgerOf(run: Run, moment: Moment): readonly LedgerRow[] {
  const fates = run.writeStatusesAt(moment)
  const { plan, timeline } = run
  const { operations, nodes } = timeline.worldAt(moment)
  const down = new Set(nodes.filter(({ state: now }) => now.up === 'down').map(({ state: now }) => now.id))
  const isOver = moment.at >= plan.endsAt
  const clients = new Set(plan.nodes.filter(({ client }) => client).map(({ id }) => id))
  const foreign = new Map(
    findRowIdAnomalies(run.checkInputAt(moment)).crossUserReads.map(({ read, insert: shown }) => [
      read.op.id,
      nameOf(plan, shown.client),
    ]),
  )
  return operations
    .filter(({ client }) => clients.has(client))
    .map((record) => {
      const row = rowOf(record, fates.get(record.op.id), plan, { down, isOver })
      const client = foreign.get(record.op.id)
      return client === undefined ? row : { ...row, fate: 'foreign', words: strings.othersRow({ client }) }
    })
}

function rowOf(
  record: OperationRecord,
  fate: WriteDurability | undefined,
  plan: Plan,
  { down, isOver }: { readonly down: ReadonlySet<string>; readonly isOver: boolean },
): LedgerRow {
  const does = plan.protocol.operations.find(({ op }) => op === record.op.op)?.semantics
  // Nobody minds whether a question was done.
  const asks = isReadOnly(record.op, plan.protocol)
  const row = {
    op: record.op.id,
    kind: does === 'txn' ? 'transaction' : asks ? 'read' : fate ? 'write' : 'request',
    calledAt: record.calledAt,
    who: nameOf(plan, record.client),
    what: shortRequest(record.op, plan),
    where: fate ? whereText(fate, does, down, (id) => nameOf(plan, id)) : '',
  } as const
  switch (record.outcome) {
    case 'open':
      return { ...row, told: 'waiting', words: strings.waiting() }
    case 'failed':
      return {
        ...row,
        told: 'failed',
        words: (does === 'txn' ? strings.rolledBack : strings.refused)(),
        where: row.where || (does === 'txn' || asks ? '' : strings.noEffect()),
      }
    case 'unknown': {
      const { late } = record
      if (!late) {
        return {
          ...row,
          told: 'unknown',
          words: strings.unknown(),
          where: row.where || (asks ? '' : doubtText(fate, isOver, row.who)),
        }
      }
      const hadNone = late.outcome === 'failed' && !asks
      const isGone = isOver && fate?.isGone === true
      return {
        ...row,
        told: late.outcome === 'ok' ? 'answered' : 'failed',
        words: lateText(record, late.at, plan),
        where: row.where || (hadNone ? strings.noEffect() : isGone ? strings.noLonger() : ''),
      }
    }
    case 'ok': {
      if (does === 'txn')
        return { ...row, told: 'acknowledged', words: strings.committed(), where: stepsText(record.value) }
      if (isRefused(record, does))
        return { ...row, told: 'failed', words: strings.refused(), where: strings.noEffect() }
      // What is neither kept in copies nor answered with a value has been done.
      if (!fate && record.value === undefined) {
        return { ...row, told: 'acknowledged', words: strings.ok() }
      }
      if (!fate) return { ...row, told: 'answered', words: answerText(record.value) }
      const became = getWriteStatus(fate)
      if (became === 'lost') {
        const { discardedAt: wentAt } = fate
        const since = wentAt !== undefined && { lostAt: wentAt }
        return { ...row, told: 'acknowledged', fate: 'lost', words: strings.thenLost(), ...since }
      }
      if (became === 'atRisk' || became === 'outOfReach')
        return { ...row, told: 'acknowledged', fate: 'atRisk', words: strings[became]() }
      return { ...row, told: 'acknowledged', words: strings.ok() }
    }
  }
}

/** Its client never learns of it; the observer does once nothing more can happen, if there are copies to look for. */
function doubtText(fate: WriteDurability | undefined, isOver: boolean, who: string): string {
  if (!fate || !isOver) return strings.unknownHint({ who })
  return fate.isGone ? strings.noLonger() : strings.noEffect()
}

function whereText(
  { copies, targetCopies: of, liveOn: on, inactiveOn: aside, fate }: WriteDurability,
  does: OpSemantics | undefined,
  down: ReadonlySet<string>,
  name: (id: string) => string,
): string {
  if (fate === 'overwritten' && copies === 0) return (does === 'add' ? strings.removed : strings.overwritten)()
  const dead = aside.filter((id) => down.has(id))
  const disks = { count: dead.length, nodes: listOf(dead.map(name)) }
  if (copies > 0) {
    const isNamed = copies === 1 && (of === 1 || fate !== 'none')
    const isOnly = isNamed && of > 1 && dead.length === 0
    const node = name(on[0] ?? '')
    const running = isOnly ? strings.onOnly({ node }) : isNamed ? strings.on({ node }) : strings.onSome({ copies, of })
    const where = dead.length > 0 ? strings.andOnDisks({ ...disks, running }) : running
    return fate === 'overwritten' ? strings.replacedStill({ where }) : where
  }
  if (dead.length > 0) return strings.onDisks(disks)
  if (aside.length > 0) return strings.aside({ nodes: listOf(aside.map(name)) })
  return fate === 'none' ? '' : strings.onNone()
}
