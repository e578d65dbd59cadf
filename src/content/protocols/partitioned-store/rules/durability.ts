import type { ClusterMembership } from '../cluster.ts'
import { appendToCommandLog, takeSnapshots } from '../disk.ts'
import type { HostDisk } from '../disk.ts'
import type { ProcedureCall } from '../table.ts'
import { partitionedStoreSpec } from '../definitions.ts'
import type { Config, StoreHost, On, HostUpdate } from '../definitions.ts'

const { note, startTimer } = partitionedStoreSpec

/** Buffers a call for the command log, so that calls are flushed in batches (group commit). */
export function bufferCallForLog(host: StoreHost, partition: number, call: ProcedureCall, config: Config): HostUpdate {
  if (config.commandLog === 'off') return { state: host, effects: [] }
  const isFirst = Object.keys(host.unlogged).length === 0
  const calls = [...(host.unlogged[partition] ?? []), call]
  return {
    state: { ...host, unlogged: { ...host.unlogged, [partition]: calls } },
    effects: isFirst ? [startTimer('flush', config.flushEveryMs)] : [],
  }
}

const withSaved = (host: StoreHost, saved: HostDisk['saved'], { epoch, catalog } = host.cluster): StoreHost => ({
  ...host,
  disk: { epoch, catalog, saved },
  unlogged: {},
})

export const flushCommandLog = (host: StoreHost, { commandLog }: Config): StoreHost =>
  commandLog === 'off'
    ? host
    : withSaved(host, appendToCommandLog(host.disk?.saved ?? {}, host.replicas, host.unlogged))

/** Takes a snapshot on the first heartbeat of each snapshot interval, so all hosts do so at about the same time. */
export function snapshotIfDue(host: StoreHost, { mono, config }: On<'heartbeatTimeout'>): HostUpdate {
  const { snapshotEveryMs, heartbeatMs } = config
  const isDue = snapshotEveryMs > 0 && mono % (snapshotEveryMs * 1000) < heartbeatMs * 1000
  const hasChanged = Object.entries(host.replicas).some(
    ([partition, replica]) => replica !== host.disk?.saved[Number(partition)]?.snapshot,
  )
  if (!isDue || !hasChanged) return { state: host, effects: [] }
  const calls = Object.values(host.replicas).reduce((sum, replica) => sum + replica.calls, 0)
  return {
    state: withSaved(host, takeSnapshots(host.replicas)),
    effects: [note('saves', { calls: formatCallCount(calls) })],
  }
}

export const formatCallCount = (calls: number): string => (calls === 1 ? '1 call' : `${calls} calls`)

/** Saves the new epoch before the host acts in it. Drops saved partitions that the host no longer has. */
export function persistMembership(host: StoreHost, cluster: ClusterMembership, config: Config): StoreHost {
  if (config.snapshotEveryMs === 0 && config.commandLog === 'off') return host
  const { disk, replicas } = flushCommandLog(host, config)
  const retained = Object.entries(disk?.saved ?? {}).filter(([partition]) => replicas[Number(partition)])
  return withSaved(host, Object.fromEntries(retained), cluster)
}
