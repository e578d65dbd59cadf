import type { NodeId } from '../../../core/engine/protocol.ts'
import type { ProtocolOverlayInput } from '../../../core/engine/world-snapshot-types.ts'
import { MICROS_PER_MODEL_HOUR } from './time-scale.ts'
import { serviceDowntimeMetric, listDowntimes } from './invariants.ts'
import { getRackServices, type RackState } from './definitions.ts'

/** The data for the availability overlay, with one bar for each period in which a rack had a service down. */
export interface RackAvailabilitySummary {
  readonly racks: readonly NodeId[]
  readonly services: number
  /** The elapsed fraction of the run, from 0 to 1. */
  readonly progress: number
  readonly bars: readonly { readonly rack: NodeId; readonly from: number; readonly to: number }[]
  readonly count: number
  readonly meanOutageHours: number
  /** The mean downtime per service. */
  readonly downHours: number
  readonly budgets: readonly AllowedDowntimeBudget[]
}

/** The downtime that each service may have during the whole run and still reach `upPct` availability. */
export interface AllowedDowntimeBudget {
  readonly upPct: number
  readonly hours: number
  /** The fraction of the budget that is spent. 1 or more means that it is exhausted. */
  readonly used: number
}

const AVAILABILITY_TARGETS_PCT = [99, 99.9, 99.99]

export function summarizeRackAvailability(
  { at, endsAt, servers }: Pick<ProtocolOverlayInput, 'at' | 'endsAt' | 'servers'>,
  downtimes: ReturnType<typeof serviceDowntimeMetric.start>,
): RackAvailabilitySummary {
  const services = servers.reduce((sum, { context }) => sum + getRackServices(context as RackState).length, 0)
  const totalHours = serviceDowntimeMetric.value(downtimes, at) ?? 0
  const downHours = totalHours / Math.max(1, services)
  return {
    racks: servers.map(({ id }) => id),
    services,
    progress: Math.min(1, at / endsAt),
    bars: listDowntimes(downtimes).map(({ rack, from, until }) => ({
      rack,
      from: from / endsAt,
      to: Math.min(1, (until ?? at) / endsAt),
    })),
    count: downtimes.count,
    meanOutageHours: totalHours / Math.max(1, downtimes.count),
    downHours,
    budgets: AVAILABILITY_TARGETS_PCT.map((upPct) => {
      const hours = ((100 - upPct) / 100) * (endsAt / MICROS_PER_MODEL_HOUR)
      return { upPct, hours, used: downHours / hours }
    }),
  }
}
