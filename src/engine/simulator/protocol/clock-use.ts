import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { ClockReading } from '../nodes/clock.ts'
import type { RunPlan } from '../plan.ts'
import { withSettingChange } from '../scenario/setting-change.ts'
import type { Config, Micros } from './base-types.ts'

/** Returns the run's initial settings, and those after each change. */
function listConfigs({ config, script }: RunPlan): readonly Config[] {
  const configs = [config]
  for (const entry of script) if (entry.do === 'set') configs.push(withSettingChange(configs.at(-1) ?? config, entry))
  return configs
}

export const clientsUseWallClock = (plan: RunPlan): boolean =>
  listConfigs(plan).some((config) => plan.protocol.clientClockFaults?.(config).includes('skew'))

/** A user's module need not declare that it reads the wall clock. */
const WALL_CLOCK_API = /\b(wallTime|startWallClockTimer)\b|import\s*\{[^}]{0,300}\bnow\b|\.now\(/

/** Whether the time of day matters in this run: an operation or the round timer reads it, or the scenario shows logs. */
export const usesWallClock = memoizeWeak((plan: RunPlan): boolean => {
  const { protocol, scenario, workload, script } = plan
  if (protocol.adjustsClocks || protocol.rounds || scenario.logs !== undefined) return true
  if (protocol.module && WALL_CLOCK_API.test(protocol.module.text)) return true

  const wallClockOps = listConfigs(plan).flatMap((config) => protocol.wallClockOps?.(config) ?? [])
  const requests = [...workload, ...script.filter((intervention) => intervention.do === 'op')]
  const goalOps = scenario.lesson?.reached?.may?.ask ?? []
  return requests.some(({ op }) => wallClockOps.includes(op)) || goalOps.some((op) => wallClockOps.includes(op))
})

/**
 * Returns how far a clock is ahead of the true time. The time that a clock has gained or lost only by its speed is
 * left out if the run does not use the time of day.
 */
export function getRelevantOffset(plan: RunPlan, { wall, mono, offset }: ClockReading): Micros {
  const wasSet = wall !== mono
  return wasSet || usesWallClock(plan) ? offset : 0
}
