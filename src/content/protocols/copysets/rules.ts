import { findDeadCopyset, pickRandomMachines, type ChunkReplicaPlacement } from './placement.ts'
import { copysetsSpec, getLastPowerOutage, formatCopysetMachineList } from './definitions.ts'
import type {
  CopysetsState,
  CopysetsConfig,
  CopysetsHandlerResult,
  CopysetsInputEvent,
  CopysetsEventOf,
} from './definitions.ts'

const { note, send } = copysetsSpec

const MAX_RECENT_OUTAGES = 12
const MAX_LISTED_MACHINES = 5

/** Chooses the replica placement on the cluster's first start. A restart counts as a power outage. */
export function startCopysetsCluster(cluster: CopysetsState, event: CopysetsEventOf<'start'>): CopysetsHandlerResult {
  if (cluster.disk) return simulatePowerOutage(cluster, event)
  return { patch: { disk: { placement: createPlacement(event.config, event.random()), outages: [], losses: 0 } } }
}

/** Builds a placement from the settings, with the scatter width clamped between `replicas` − 1 and `machines` − 1. */
function createPlacement({ scheme, ...config }: CopysetsConfig, random: number): ChunkReplicaPlacement {
  const [machines, replicas] = [Math.round(config.machines), Math.round(config.replicas)]
  const scatterWidth = Math.min(machines - 1, Math.max(replicas - 1, Math.round(config.scatterWidth)))
  return { scheme, machines, replicas, scatterWidth, random }
}

/** Returns the replica placement for `config`. Reuses `before` if it is the same, to keep cached results. */
function updatePlacement(before: ChunkReplicaPlacement, config: CopysetsConfig): ChunkReplicaPlacement {
  const next = createPlacement(config, before.random)
  const settings = ['scheme', 'machines', 'replicas', 'scatterWidth'] as const
  return settings.every((name) => next[name] === before[name]) ? before : next
}

/** Simulates a power outage that kills random machines (§2.2). They are replaced before the next outage. */
export function simulatePowerOutage(
  cluster: CopysetsState,
  { config, random }: CopysetsInputEvent,
): CopysetsHandlerResult {
  const { disk } = cluster
  if (!disk) return {}
  const placement = updatePlacement(disk.placement, config)
  const { machines } = placement
  const dead = Math.round((machines * config.failPct) / 100)
  const failed = pickRandomMachines(random(), machines, dead)
  const lost = findDeadCopyset(placement, failed) ?? null
  const outage = {
    nth: (getLastPowerOutage(cluster)?.nth ?? 0) + 1,
    dead,
    ...(dead <= MAX_LISTED_MACHINES && { failed }),
    lost,
  }
  const outages = [...disk.outages, outage].slice(-MAX_RECENT_OUTAGES)
  return {
    patch: { disk: { placement, outages, losses: disk.losses + (lost ? 1 : 0) } },
    effects: [
      lost
        ? note('loses', { dead, machines, set: formatCopysetMachineList(lost) }, 'surprising')
        : note('survives', { dead, machines }),
    ],
  }
}

export const didPowerOutageLoseData = (cluster: CopysetsState): boolean => Boolean(getLastPowerOutage(cluster)?.lost)

export const replyWithDataLossCount = (
  { disk }: CopysetsState,
  { from, message: { id } }: CopysetsEventOf<'request'>,
): CopysetsHandlerResult => ({
  effects: [send(from, { type: 'response', id, outcome: 'ok', value: disk?.losses ?? 0 })],
})
