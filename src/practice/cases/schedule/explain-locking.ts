import type { WorksheetAnswer } from '../case-kind.ts'
import type {
  ConflictWithHeldLock,
  TwoPhaseLockingVariant,
  LockPlacementResult,
  LockWait,
} from './two-phase-locking.ts'
import { formatScheduleOperation, formatTxnName } from './notation.ts'
import { describeScheduleConflict, describeScheduleStep, formatTxnPath } from './descriptions.ts'
import type { TxnScheduleAnalysis } from './solve.ts'

const VARIANT_NAMES: Readonly<Record<TwoPhaseLockingVariant, string>> = {
  basic: 'basic 2PL (no lock is acquired after an unlock)',
  strict: 'strict 2PL (exclusive locks are held until commit or abort)',
  rigorous: 'rigorous 2PL (all locks are held until commit or abort; some courses call this strict)',
}

function describeHeldLock({ first, heldUntil }: ConflictWithHeldLock): string {
  const until = heldUntil ? `until ${describeScheduleStep(heldUntil)}` : 'to the end, because it is still active'
  return `${formatTxnName(first.txn)} locks ${first.item} for ${describeScheduleStep(first)}${heldUntil === first ? '' : ` and must hold the lock ${until}`}`
}

function explainPlacement(placement: LockPlacementResult): string {
  if (placement.type === 'possible')
    return `With sl for a shared lock, xl for an exclusive lock and u for an unlock: ${placement.steps.join(' ')}.`
  if (placement.type === 'cycle')
    return `${placement.cycle.map(describeScheduleConflict).join(' ')} Each transaction in the cycle ${formatTxnPath(placement.cycle)} would have to release a lock before it has acquired all its locks.`
  const { held } = placement
  const { second } = held
  if (placement.type === 'still-held')
    return `${describeHeldLock(held)}. So ${describeScheduleStep(second)} cannot get its ${second.action === 'w' ? 'exclusive' : 'shared'} lock in time.`
  const txn = formatTxnName(held.to)
  const handovers = placement.chain.map(
    ({ from, to, first }) =>
      `${formatTxnName(from)} must unlock ${first.item} before ${formatTxnName(to)} can lock it.`,
  )
  const deadline = describeScheduleStep(placement.chain.at(-1)?.second ?? second)
  return `${handovers.join(' ')} No lock is acquired after an unlock, so ${txn} needs all its locks before ${deadline}, including the lock for ${formatScheduleOperation(second)}. But ${describeHeldLock(held)}, so ${txn} cannot get that lock so early.`
}

function describeWait({ from, to, first, second, isHeld, isUpgrade }: LockWait): string {
  const mode = (step: typeof first) => (step.action === 'w' ? 'an exclusive' : 'a shared')
  const request = isUpgrade ? `upgrade its shared lock on ${second.item}` : `get ${mode(second)} lock on ${second.item}`
  const obstacle = `${isHeld ? 'holds' : 'has already requested'} ${mode(first)} lock on ${first.item}`
  return `${formatTxnName(from)} waits to ${request} for ${formatScheduleOperation(second)}, because ${formatTxnName(to)} ${obstacle}.`
}

function explainLockManager({ steps, lockManager }: TxnScheduleAnalysis): WorksheetAnswer {
  const { executed, firstWait, deadlock } = lockManager
  const model =
    'Suppose that each operation requests its lock when it arrives, and all locks are held until commit or abort.'
  if (deadlock.length > 0)
    return {
      statement: `Under a lock manager, the transactions deadlock: ${formatTxnPath(deadlock)}`,
      reason: `${model} ${deadlock.map(describeWait).join(' ')} The wait-for graph has a cycle, so one of these transactions must abort.`,
    }
  if (!firstWait)
    return {
      statement: 'Under a lock manager, no operation waits',
      reason: `${model} No request conflicts with a lock that is held at that time.`,
    }
  const skipped = steps.filter((step) => !executed.includes(step)).map(formatScheduleOperation)
  return {
    statement: 'Under a lock manager, operations wait, but there is no deadlock',
    reason: `${model} ${describeWait(firstWait)} The operations run in the order ${executed.map(formatScheduleOperation).join(' ')}.${skipped.length > 0 ? ` Not run: ${skipped.join(' ')}.` : ''}`,
  }
}

export const explainTwoPhaseLocking = (evidence: TxnScheduleAnalysis): WorksheetAnswer[] => [
  ...(['basic', 'strict', 'rigorous'] as const).map((variant): WorksheetAnswer => {
    const placement = evidence.locks[variant]
    const isPossible = placement.type === 'possible'
    return {
      statement: `${isPossible ? 'Possible' : 'Not possible'} under ${VARIANT_NAMES[variant]}`,
      verdict: isPossible ? 'yes' : 'no',
      reason: explainPlacement(placement),
    }
  }),
  explainLockManager(evidence),
]
