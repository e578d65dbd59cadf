import { countWithNoun } from '../../../../lib/format-text.ts'
import type { VoltMembership } from '../membership-and-placement.ts'
import { appendToCommandLog, snapshotDataPartitions, type VoltHostDisk } from '../snapshots-and-command-log.ts'
import type { StoredProcedureCall } from '../stored-procedures.ts'
import { partitionedStoreSpec } from '../definitions.ts'
import type { VoltConfig, VoltHostState as State, VoltEventOf, VoltStateWithEffects } from '../definitions.ts'

const { note, startTimer } = partitionedStoreSpec

/** Buffers a call for the command log, so that calls are flushed in batches (group commit). */
export function bufferForCommandLog(
  host: State,
  partition: number,
  call: StoredProcedureCall,
  config: VoltConfig,
): VoltStateWithEffects {
  if (config.commandLog === 'off') return { state: host, effects: [] }
  const isFirst = Object.keys(host.unlogged).length === 0
  const calls = [...(host.unlogged[partition] ?? []), call]
  return {
    state: { ...host, unlogged: { ...host.unlogged, [partition]: calls } },
    effects: isFirst ? [startTimer('flush', config.flushEveryMs)] : [],
  }
}

const withSaved = (host: State, saved: VoltHostDisk['saved'], { epoch, catalog } = host.cluster): State => ({
  ...host,
  disk: { epoch, catalog, saved },
  unlogged: {},
})

export const flushCommandLog = (host: State, { commandLog }: VoltConfig): State =>
  commandLog === 'off'
    ? host
    : withSaved(host, appendToCommandLog(host.disk?.saved ?? {}, host.replicas, host.unlogged))

/** Takes a snapshot on the first heartbeat of each snapshot interval, so all hosts do so at about the same time. */
export function takeVoltSnapshotIfDue(
  host: State,
  { mono, config }: VoltEventOf<'heartbeatTimeout'>,
): VoltStateWithEffects {
  const { snapshotEveryMs, heartbeatMs } = config
  const isDue = snapshotEveryMs > 0 && mono % (snapshotEveryMs * 1000) < heartbeatMs * 1000
  const hasChanged = Object.entries(host.replicas).some(
    ([partition, replica]) => replica !== host.disk?.saved[Number(partition)]?.snapshot,
  )
  if (!isDue || !hasChanged) return { state: host, effects: [] }
  const calls = Object.values(host.replicas).reduce((sum, replica) => sum + replica.calls, 0)
  return {
    state: withSaved(host, snapshotDataPartitions(host.replicas)),
    effects: [note('saves', { calls: countWithNoun(calls, 'call') })],
  }
}

/** Saves a new cluster membership to disk, and drops the saved partitions that the host no longer has. */
export function persistVoltMembership(host: State, cluster: VoltMembership, config: VoltConfig): State {
  if (config.snapshotEveryMs === 0 && config.commandLog === 'off') return host
  const { disk, replicas } = flushCommandLog(host, config)
  const retained = Object.entries(disk?.saved ?? {}).filter(([partition]) => replicas[Number(partition)])
  return withSaved(host, Object.fromEntries(retained), cluster)
}
