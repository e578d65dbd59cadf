import { expect, test } from 'vitest'
import { microsToMs, type Intervention } from '#kit'
import { EXPIRY_NOTES } from '../spec.ts'
import { fileEditTestOp, formatFencedTestFiles, runLockScenario } from './harness.ts'

const jump = (atMs: number, offsetMs: number, node = 'n1'): Intervention => ({ atMs, do: 'skew', node, offsetMs })

/** Returns how and when a lease ends that is granted at 100 ms for 1,000 ms, and is never released. */
function findExpiry(leaseClock: string, script: readonly Intervention[]) {
  const { timeline } = runLockScenario({
    knobs: { leaseClock },
    workload: [fileEditTestOp(90, 1, 'a')],
    script: [{ atMs: 120, do: 'pause', node: 'c1' }, ...script],
  })
  const notes = timeline.trace.filter((event) => event.kind === 'note')
  const expiry = notes.find(({ note }) => EXPIRY_NOTES.some((name) => name === note))
  return expiry && `${expiry.note} at ${microsToMs(expiry.at)}`
}

test.for<[string, readonly Intervention[], string]>([
  ['a jump past the expiry time frees the lock at once', [jump(300, 60_000)], 'ranOutEarly at 300'],
  ['a smaller jump shortens the lease', [jump(300, 400)], 'ranOutEarly at 700'],
  ['a backward jump extends the lease', [jump(300, -2000)], 'ranOutLate at 3100'],
  ['correcting a backward jump frees an overdue lock at once', [jump(300, -5000), jump(2000, 0)], 'ranOut at 2000'],
  ['a jump that is undone in time has no effect', [jump(300, 400), jump(500, 0)], 'ranOut at 1100'],
  ['a constant offset has no effect', [jump(0, 60_000)], 'ranOut at 1100'],
  ['the clocks of other nodes have no effect', [jump(300, 5000, 'n2'), jump(300, 5000, 'c1')], 'ranOut at 1100'],
  [
    'a crashed server sees the jump when it restarts',
    [{ atMs: 200, do: 'crash', node: 'n1' }, jump(300, 5000), { atMs: 400, do: 'restart', node: 'n1' }],
    'ranOutEarly at 400',
  ],
  [
    'a paused server sees the jump when it resumes',
    [{ atMs: 200, do: 'pause', node: 'n1' }, jump(300, 5000), { atMs: 400, do: 'resume', node: 'n1' }],
    'ranOutEarly at 400',
  ],
])('on a wall clock, %s', ([, script, expected]) => {
  expect(findExpiry('wall', script)).toBe(expected)
  expect(findExpiry('monotonic', script)).toBe('ranOut at 1100')
})

test.for([
  ['monotonic', 'a·1 b·2'],
  ['wall', 'b·2'],
])('without fencing, a jump with leases on the %s clock leaves the file %s', ([leaseClock, file]) => {
  const run = runLockScenario({
    rulesOff: ['fencing'],
    knobs: { leaseClock, workMs: 400 },
    workload: [fileEditTestOp(0, 1, 'a'), fileEditTestOp(150, 2, 'b')],
    script: [jump(100, 60_000)],
  })
  expect(formatFencedTestFiles(run)).toBe(file)
})
