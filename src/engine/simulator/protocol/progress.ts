import type { WorkloadOpSpec } from '../scenario/schema.ts'
import type { Config } from './base-types.ts'
import type { ProtocolOperationSpec } from './operations.ts'
import { appliesWithSettings } from './settings.ts'

/** The servers that must be connected: `all`, any `majority`, or a majority with the `primary` (the first server). */
export type NeededServers = 'all' | 'majority' | 'primary'

export const STALL_TITLE = 'Progress: requests succeed once the faults stop'

/** The guarantee that requests succeed once the faults have stopped and the network is timely. */
export interface ProgressSpec {
  readonly needs: NeededServers
  /** A client request that changes something, and that a working cluster has no reason to reject. */
  readonly probe: Pick<WorkloadOpSpec, 'op' | 'key' | 'value'>
}

/** Returns a protocol's `progress`, unless the operation of its probe does not exist with these settings. */
export function getProgressSpec(
  { progress, operations }: { readonly progress?: ProgressSpec; readonly operations: readonly ProtocolOperationSpec[] },
  config: Config,
): ProgressSpec | undefined {
  const hasProbe = operations.some((spec) => spec.op === progress?.probe.op && appliesWithSettings(spec, config))
  return hasProbe ? progress : undefined
}
