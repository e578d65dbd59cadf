import { deadCopyset, drawMachines, type Placement } from './placement.ts'
import { copysets, lastOutageOf, named } from './definitions.ts'
import type { Cluster, Config, Decision, Event, On } from './definitions.ts'

const { note, send } = copysets

/** So many outages are kept. */
const OUTAGES = 12

/** A cluster that starts again has had a power outage. */
export function begin(cluster: Cluster, event: On<'start'>): Decision {
  if (cluster.disk) return losePower(cluster, event)
  return { patch: { disk: { placement: placementBy(event.config, event.random()), outages: [], losses: 0 } } }
}

/** A machine cannot share its chunks with fewer than R − 1 others, nor with more than there are. */
function placementBy({ scheme, ...config }: Config, random: number): Placement {
  const [machines, replicas] = [Math.round(config.machines), Math.round(config.replicas)]
  const scatterWidth = Math.min(machines - 1, Math.max(replicas - 1, Math.round(config.scatterWidth)))
  return { scheme, machines, replicas, scatterWidth, random }
}

/** Chunks are laid out anew only if a setting has changed. */
function placementNow(before: Placement, config: Config): Placement {
  const now = placementBy(config, before.random)
  const settings = ['scheme', 'machines', 'replicas', 'scatterWidth'] as const
  return settings.every((name) => now[name] === before[name]) ? before : now
}

/** §2.2: some machines do not come back. They are replaced before the next outage, so each stands for itself. */
export function losePower(cluster: Cluster, { config, random }: Event): Decision {
  const { disk } = cluster
  if (!disk) return {}
  const placement = placementNow(disk.placement, config)
  const { machines } = placement
  const dead = Math.round((machines * config.failPct) / 100)
  const lost = deadCopyset(placement, drawMachines(random(), machines, dead)) ?? null
  const outage = { nth: (lastOutageOf(cluster)?.nth ?? 0) + 1, dead, lost }
  const outages = [...disk.outages, outage].slice(-OUTAGES)
  return {
    patch: { disk: { placement, outages, losses: disk.losses + (lost ? 1 : 0) } },
    effects: [
      lost ? note('loses', { dead, machines, set: named(lost) }, 'surprising') : note('survives', { dead, machines }),
    ],
  }
}

export const hasLost = (cluster: Cluster): boolean => Boolean(lastOutageOf(cluster)?.lost)

export const serve = ({ disk }: Cluster, { from, message: { id } }: On<'request'>): Decision => ({
  effects: [send(from, { type: 'response', id, outcome: 'ok', value: disk?.losses ?? 0 })],
})
