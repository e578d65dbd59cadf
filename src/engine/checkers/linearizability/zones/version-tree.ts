/** A tree of the values that reads returned. Each version is a written value, or its parent plus one append. */
export class ReadValuePrefixTree {
  /** The parent of each version (-1 for a root). `writer`, `cluster` and `depth` are also indexed by version. */
  readonly parent: number[] = [-1]
  readonly writer: number[] = [NO_WRITER_CALL]
  readonly cluster: number[] = [0]
  readonly depth: number[] = [0]
  readonly #children = new Map<number, number>()

  afterWrite(call: number): number {
    return this.#intern(-1, call, call + 1, 0)
  }

  afterAppend(version: number, call: number): number {
    if (version === IMPOSSIBLE_READ_VERSION) return version
    return this.#intern(version, call, this.cluster[version] as number, (this.depth[version] as number) + 1)
  }

  #intern(parent: number, call: number, cluster: number, depth: number): number {
    const key = (parent + 1) * 33_554_432 + call
    const known = this.#children.get(key)
    if (known !== undefined) return known
    const version = this.writer.length
    this.#children.set(key, version)
    this.parent.push(parent)
    this.writer.push(call)
    this.cluster.push(cluster)
    this.depth.push(depth)
    return version
  }
}

export const NO_WRITER_CALL = -1

export const INITIAL_VERSION = 0
/** Sentinel version for a read that no sequence of writes can explain. */
export const IMPOSSIBLE_READ_VERSION = -1
export const ANY_VALUE_READ_VERSION = -2
/** A read that returned only a list's last element has this version, minus the index of the call that appended it. */
export const LAST_ELEMENT_READ_VERSION_BASE = -3

/** The version that each read returned. Requires that all written and appended values are unique. */
export interface VersionsByRead {
  readonly versions: ReadValuePrefixTree
  readonly readVersions: Int32Array
}
