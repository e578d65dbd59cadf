import type { Scenario, Stop } from '../../core/engine/scenario.ts'
import type { RunEntry } from '../../runtime/player/run-list.ts'
import { getStopKey } from '../../runtime/player/stops.ts'

/** Whether a run tells something else, or elsewhere, than what it was made of: somebody has prepared it. */
export function isRetold({ run, variant, source }: RunEntry, opened: Scenario): boolean {
  return tellingOf(run.plan.scenario.stops) !== tellingOf(ownStops(source?.origin ?? opened, variant))
}

const tellingOf = (stops: readonly Stop[] = []): string =>
  JSON.stringify(stops.map((stop) => [getStopKey(stop), stop.when]))

/** A variant has stops of its own or none. */
function ownStops({ stops, variants = [] }: Scenario, variant: string | undefined): Scenario['stops'] {
  if (variant === undefined) return stops
  const { patch = {} } = variants.find(({ id }) => id === variant) ?? {}
  return (patch['stops'] ?? undefined) as Scenario['stops']
}
