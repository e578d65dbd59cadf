import type { Run } from '#engine/run/run.ts'

export function simulateTestRunToEnd(run: Run): Run {
  run.timeline.advanceTo(run.plan.endsAt)
  return run
}
