import type { ReplicaEntry, Reducer, Protocol } from '../../engine/protocol.ts'
import type { ReplicaChanges } from './replica.ts'

/** Which versions each key has had. */
export interface Installed {
  /** What some node brought when the run began. */
  readonly given: ReadonlyMap<string, ReplicaEntry>
  /** What came later, in the order in which it was first committed anywhere. */
  readonly versions: ReadonlyMap<string, readonly ReplicaEntry[]>
}

/** Adya's version order, which a history of reads and writes only hints at, and a simulator sees. */
export function installedFold(protocol: Protocol, changeOf: ReplicaChanges): Reducer<Installed> {
  return {
    id: 'checks/installed',
    start: (nodes) => ({
      given: new Map(nodes.flatMap((node) => protocol.replica(node)).map((copy) => [copy.key, copy])),
      versions: new Map(),
    }),
    step(h, _event, before, after) {
      const change = changeOf(before, after)
      if (change === undefined) return h
      return change.fresh.reduce(withCopy, h)
    },
  }
}

function withCopy(h: Installed, copy: ReplicaEntry): Installed {
  const known = h.versions.get(copy.key) ?? []
  const isSame = (other?: ReplicaEntry): boolean => other?.op === copy.op && other?.value === copy.value
  if (copy.state !== 'committed' || isSame(h.given.get(copy.key)) || known.some(isSame)) return h
  return { ...h, versions: new Map(h.versions).set(copy.key, [...known, copy]) }
}
