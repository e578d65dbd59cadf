import { hashId } from '../../../core/engine/random.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { Catalog } from './cluster.ts'
import { run } from './table.ts'
import type { Call, Copy, Rules } from './table.ts'

/**
 * What a host has on disk, if it keeps anything there: VoltDB’s snapshots and command log. The log has the calls, not what came of them
 * (Using VoltDB, “Command Logging and Recovery”).
 */
export interface Disk {
  /** The last cluster that the host belonged to. */
  readonly epoch: number
  readonly catalog: Catalog
  readonly saved: Readonly<Record<number, Saved>>
}

/** A partition as it was after some call, and all calls that came next: none is run twice, and none left out. */
interface Saved {
  readonly snapshot: Copy
  readonly log: readonly Call[]
}

export type Copies = Readonly<Record<number, Copy>>
export type Unlogged = Readonly<Record<number, readonly Call[]>>

export const snapshotsOf = (copies: Copies): Disk['saved'] => mapped(copies, (snapshot) => ({ snapshot, log: [] }))

/** Where the log does not lead to a copy, which has come whole from another host, that is saved as it is. */
export const logged = (saved: Disk['saved'], copies: Copies, unlogged: Unlogged): Disk['saved'] =>
  mapped(copies, (copy, partition) => {
    const { snapshot, log } = saved[partition] ?? { snapshot: copy, log: [] }
    const calls = [...log, ...(unlogged[partition] ?? [])]
    return snapshot.calls + calls.length === copy.calls ? { snapshot, log: calls } : { snapshot: copy, log: [] }
  })

/** From the snapshot on each call is run again. What the call does not decide, this host does anew. */
export const replayed = ({ saved }: Disk, self: NodeId, config: Rules): Copies =>
  mapped(saved, ({ snapshot, log }) =>
    log.reduce((copy, call) => {
      const random = () => (hashId(`${self} ${call.id}`) >>> 0) / 4_294_967_296
      return run(copy, call, { wall: call.acceptedAt, random, config })
    }, snapshot),
  )

const mapped = <From, To>(
  record: Readonly<Record<number, From>>,
  change: (each: From, partition: number) => To,
): Readonly<Record<number, To>> =>
  Object.fromEntries(Object.entries(record).map(([partition, each]) => [partition, change(each, Number(partition))]))
