import { memoizeWeak } from '#lib/memoize.ts'
import type { RunPlan } from '../plan.ts'

/** Whether the time of day matters in this run: an operation or the round timer reads it, or the scenario shows logs. */
export const usesWallClock = memoizeWeak(({ protocol, config, scenario, workload, script }: RunPlan): boolean => {
  if (protocol.adjustsClocks || protocol.rounds || scenario.logs !== undefined) return true

  const wallClockOps = protocol.wallClockOps?.(config) ?? []
  const requests = [...workload, ...script.filter((intervention) => intervention.do === 'op')]
  return requests.some(({ op }) => wallClockOps.includes(op))
})
