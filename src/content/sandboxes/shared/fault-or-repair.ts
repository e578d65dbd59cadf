import { isRepair } from '../../../core/engine/faults/interventions.ts'
import type { TrafficRound } from './definition.ts'

type CreateTraffic = Exclude<TrafficRound, string>

/** Returns a round that sends other requests after a repair than after a fault. */
export const byFaultOrRepair =
  (rounds: { readonly fault: CreateTraffic; readonly repair: CreateTraffic }): TrafficRound =>
  (count, world, action) =>
    (action && isRepair(action) ? rounds.repair : rounds.fault)(count, world, action)
