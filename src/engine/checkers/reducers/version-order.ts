import type { ReplicaEntry, RunStepReducer, Protocol } from '#engine/simulator/protocol.ts'
import type { StoredWritesDiffFn } from './stored-writes-diff.ts'

export interface InstalledVersionsByKey {
  /** The version of each key at the start of the run. */
  readonly initial: ReadonlyMap<string, ReplicaEntry>
  /** The later versions of each key, in the order in which they were first committed on any node. */
  readonly versions: ReadonlyMap<string, readonly ReplicaEntry[]>
}

/** Creates a reducer that records the order in which each key's versions commit (Adya's version order). */
export function createVersionOrderReducer(
  protocol: Protocol,
  diffReplica: StoredWritesDiffFn,
): RunStepReducer<InstalledVersionsByKey> {
  return {
    id: 'checks/installed',
    start: (nodes) => ({
      initial: new Map(nodes.flatMap((node) => protocol.replica(node)).map((copy) => [copy.key, copy])),
      versions: new Map(),
    }),
    step(installed, _event, before, after) {
      const diff = diffReplica(before, after)
      if (diff === undefined) return installed
      return diff.added.reduce(withCopy, installed)
    },
  }
}

function withCopy(installed: InstalledVersionsByKey, copy: ReplicaEntry): InstalledVersionsByKey {
  const known = installed.versions.get(copy.key) ?? []
  const isSame = (other?: ReplicaEntry): boolean => other?.op === copy.op && other?.value === copy.value
  if (copy.state !== 'committed' || isSame(installed.initial.get(copy.key)) || known.some(isSame)) return installed
  return { ...installed, versions: new Map(installed.versions).set(copy.key, [...known, copy]) }
}
