import { groupBy } from '#engine/lib/lists.ts'
import type { TruncatedList, WorksheetSolution } from '../case-kind.ts'
import { createOrderSearchBudget, searchValidOrders, toBitMask, type OrderSearchBudget } from '../order-search.ts'
import { areOperationsInConflict, isExclusiveAccess, type TxnScheduleStep, type TxnScheduleSteps } from './conflicts.ts'
import { formatScheduleOperation, formatTxnName, getScheduleTxns, type TxnScheduleCase } from './notation.ts'
import { markReadsForUpdate, type TwoPhaseLockingVariant } from './two-phase-locking.ts'

/** Counts the interleavings of some transactions that have a property, without visiting each one. */

export const INTERLEAVING_LIMITS = { operations: 60, txns: 6 }

/** Each transaction's operations. Here, a transaction is an index into this list. */
type Programs = readonly TxnScheduleSteps[]
type State = readonly number[]

/** Reads an interleaving step by step, and rejects it at the first step that rules out the property. */
export interface Monitor {
  readonly start: State
  /** `done` has the number of operations that each transaction has run before `step`, which belongs to `txn`. */
  next(state: State, done: State, txn: number, step: TxnScheduleStep): State | undefined
}

const anyOrder: Monitor = { start: [], next: (state) => state }

const monitorSerial = (programs: Programs): Monitor => ({
  start: [],
  next: (state, done, txn) =>
    done.every((count, other) => other === txn || count === 0 || count === programs[other]?.length) ? state : undefined,
})

/** The state is the transitive closure of the precedence graph: a bit mask of each transaction's predecessors. */
function monitorConflicts(programs: Programs): Monitor {
  const aborts = programs.map((program) => program.at(-1)?.action === 'a')
  return {
    start: programs.map(() => 0),
    next(state, done, txn, step) {
      let added = 0
      for (const [other, program] of programs.entries()) {
        const hasConflict = program.slice(0, done[other]).some((earlier) => areOperationsInConflict(earlier, step))
        if (hasConflict && !aborts[txn] && !aborts[other]) added |= (1 << other) | (state[other] ?? 0)
      }
      if (added & (1 << txn)) return undefined
      return state.map((before, other) => (other === txn || before & (1 << txn) ? before | added : before))
    },
  }
}

/**
 * A transaction takes each lock when it needs it, and all remaining ones at its lock point, which can be at any time.
 * The state lists every possible set of the transactions that are past their lock points, as bit masks.
 */
function monitorLocks(programs: Programs, variant: TwoPhaseLockingVariant, budget: OrderSearchBudget): Monitor {
  const isKept = (lock: TxnScheduleStep) =>
    variant === 'allLocksHeld' || (variant === 'exclusiveLocksHeld' && isExclusiveAccess(lock))
  function getLocks(program: TxnScheduleSteps, count: number, isShrinking: boolean): TxnScheduleSteps {
    const rest = program.slice(count)
    if (!isShrinking) return program.slice(0, count)
    return rest.length === 0
      ? []
      : program.filter((lock) => isKept(lock) || rest.some(({ item }) => item === lock.item))
  }
  return {
    start: [0],
    next(state, done, _txn, step) {
      const options = new Set(state)
      const allowed: number[] = []
      for (const shrinking of options) {
        budget.stepsLeft -= programs.length
        const held = programs.flatMap((program, txn) => getLocks(program, done[txn] ?? 0, (shrinking & (1 << txn)) > 0))
        const canLock = (access: TxnScheduleStep) => !held.some((lock) => areOperationsInConflict(lock, access))
        if (canLock(step)) allowed.push(shrinking)
        for (const [txn, program] of programs.entries())
          if (done[txn] && program.every(canLock)) options.add(shrinking | (1 << txn))
      }
      return allowed.length > 0 ? allowed.toSorted((a, b) => a - b) : undefined
    },
  }
}

/** Lists the interleavings that a monitor accepts, or finds the first that it rejects, as indexes of operations. */
function searchInterleavings(
  programs: Programs,
  monitor: Monitor,
  wanted: 'accepted' | 'rejected',
  budget: OrderSearchBudget,
) {
  const moves = programs.flatMap((program, txn) => program.map((step, index) => ({ step, txn, index })))
  const REJECTED = -1
  return searchValidOrders(
    {
      items: [...moves.keys()],
      predecessors: moves.map(({ index }, item) => toBitMask(index > 0 ? [item - 1] : [])),
      start: [...programs.map(() => 0), ...monitor.start],
      apply(both, item) {
        const { step, txn, index } = moves[item] as (typeof moves)[number]
        const before = both.slice(0, programs.length)
        const state = both.slice(programs.length)
        const done = before.with(txn, index + 1)
        const next = state[0] === REJECTED ? undefined : monitor.next(state, before, txn, step)
        if (wanted === 'accepted') return next && [...done, ...next]
        const isComplete = programs.every(({ length }, other) => done[other] === length)
        return isComplete && next ? undefined : [...done, ...(next ?? [REJECTED])]
      },
    },
    wanted === 'accepted' ? 'all' : 'first',
    budget,
  )
}

export const interleavingClasses = [
  'all',
  'serial',
  'conflictSerializable',
  'basic',
  'exclusiveLocksHeld',
  'allLocksHeld',
] as const

export type InterleavingClass = (typeof interleavingClasses)[number]

/** An interleaving is a list of indexes into the case's operations. */
export type Interleaving = readonly number[]

export type InterleavingSolution = WorksheetSolution<
  {
    readonly transactions: readonly string[]
    readonly interleavings: Readonly<Record<InterleavingClass, TruncatedList<string> | null>>
  },
  Readonly<Record<InterleavingClass, { members: readonly Interleaving[]; outsider: Interleaving | undefined }>>
>

export const formatInterleaving = ({ operations }: TxnScheduleCase, interleaving: Interleaving): string =>
  interleaving
    .flatMap((index) => operations[index] ?? [])
    .map(formatScheduleOperation)
    .join(' ')

/** Groups the operations by transaction. The `time` of each is its index in the case. */
export function toPrograms(operations: TxnScheduleCase['operations']): Programs {
  const steps = operations.map((operation, time) => ({ ...operation, time }))
  return [...groupBy(steps, ({ txn }) => txn).values()]
}

export const hasTooManyInterleavings = ({ operations }: TxnScheduleCase): boolean =>
  operations.length > INTERLEAVING_LIMITS.operations || getScheduleTxns(operations).length > INTERLEAVING_LIMITS.txns

/** Returns the monitor of a class, and the steps that it expects. */
export function createClassMonitor(
  { operations, locks }: TxnScheduleCase,
  name: InterleavingClass,
  budget: OrderSearchBudget,
) {
  const programs = toPrograms(operations)
  if (name === 'all') return { programs, monitor: anyOrder }
  if (name === 'serial') return { programs, monitor: monitorSerial(programs) }
  if (name === 'conflictSerializable') return { programs, monitor: monitorConflicts(programs) }

  const locking = programs.map((program) => markReadsForUpdate(program, locks))
  return { programs: locking, monitor: monitorLocks(locking, name, budget) }
}

export function solveInterleavings(parsed: TxnScheduleCase): InterleavingSolution {
  const { operations } = parsed
  const results = interleavingClasses.map((name) => {
    if (hasTooManyInterleavings(parsed)) return { name }
    const budget = createOrderSearchBudget(false)
    const { programs, monitor } = createClassMonitor(parsed, name, budget)
    const found = searchInterleavings(programs, monitor, 'accepted', budget)
    return { name, found, outsider: found && searchInterleavings(programs, monitor, 'rejected', budget)?.list[0] }
  })
  const byClass = <T>(get: (result: (typeof results)[number]) => T) =>
    Object.fromEntries(results.map((result) => [result.name, get(result)])) as Record<InterleavingClass, T>
  const interleavings = byClass(({ found }) =>
    found ? { count: found.count, list: found.list.map((order) => formatInterleaving(parsed, order)) } : null,
  )
  return {
    fields: { transactions: getScheduleTxns(operations).map(formatTxnName), interleavings },
    evidence: byClass(({ found, outsider }) => ({ members: found?.list ?? [], outsider })),
    hasGivenUp: results.some(({ found }) => !found),
  }
}
