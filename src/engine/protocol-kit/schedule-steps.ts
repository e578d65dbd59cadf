import type { ScheduleLock, ScheduleStep } from '#engine/simulator/protocol/figures/schedule.ts'

/** A step of a schedule with its effect on the locks. A commit or abort releases all of them. */
export interface LockingStep extends ScheduleStep {
  readonly acquires?: readonly Pick<ScheduleLock, 'key' | 'isShared'>[]
  readonly releases?: string
  /** Set on a step that waits for a lock: its text after the wait. */
  readonly textAfterWait?: string
}

/** A schedule shows at most this many transactions. */
export const MAX_SCHEDULE_TXNS = 8
/** The steps of ended attempts are forgotten first, because the older steps of others may still hold locks. */
const MAX_STEPS = { ended: 80, all: 200 }

const isEndStep = ({ kind }: ScheduleStep): boolean => kind === 'commit' || kind === 'abort'

export const endWait = <Step extends LockingStep>(step: Step): Step => ({
  ...step,
  kind: 'wasBlocked',
  text: step.textAfterWait ?? step.text,
})

/** Adds a step. If its transaction was blocked, it no longer is. */
export function appendStep<Step extends LockingStep>(steps: readonly Step[], step: Step): readonly Step[] {
  const earlier = steps.flatMap((one): readonly Step[] => {
    if (one.txn !== step.txn) return [one]
    if (one.kind === 'requested') return []
    return [one.kind === 'blocked' ? endWait(one) : one]
  })

  const old = earlier.slice(0, -MAX_STEPS.ended)
  const forgotten = old.find(({ txn }, i) => earlier.slice(i).some((later) => later.txn === txn && isEndStep(later)))

  const kept = earlier.filter((one) => one !== forgotten)
  return [...kept, step].slice(-MAX_STEPS.all)
}

/** Returns the locks that the steps acquire. An upgrade ends the shared lock and starts an exclusive one. */
export function getScheduleLocks(steps: readonly LockingStep[]): readonly ScheduleLock[] {
  let locks: readonly ScheduleLock[] = []

  for (const [index, step] of steps.entries()) {
    const { txn, acquires = [], releases } = step
    const isHeld = (lock: ScheduleLock) => lock.txn === txn && lock.to === undefined

    /** Ends the transaction's lock on `key`, or all of its locks. */
    const release = (to: number, key: string | undefined) =>
      locks.map((lock) => {
        const isReleased = isHeld(lock) && (key === undefined || lock.key === key)
        return isReleased ? { ...lock, to } : lock
      })

    if (releases !== undefined || isEndStep(step)) locks = release(index, releases)

    for (const { key, isShared } of acquires) {
      const held = locks.find((lock) => isHeld(lock) && lock.key === key)
      const isStrongEnough = held && (isShared || !held.isShared)
      if (isStrongEnough) continue

      locks = [...release(index - 1, key), { txn, key, isShared, from: index, to: undefined }]
    }
  }
  return locks
}
