import type { NodeBootInfo, NodeKind } from '#engine/simulator/protocol.ts'
import { bootNode, type Machine } from './node.ts'

/** One machine for all nodes, or one for each role or algorithm. A node calls `select` whenever it boots. */
export type Machines<M extends Machine, Config> =
  | M
  | { readonly machines: readonly M[]; select(this: void, boot: NodeBootInfo<Config>): NoInfer<M> }

export interface DiskOptions {
  readonly whenDiskIsFull?: NodeKind['whenDiskIsFull']
  /** Validates an initial `disk` given by a scenario. If omitted, scenarios cannot give one. */
  readonly diskSchema?: NodeKind['disk']
}

/** Returns what the engine needs to run a server or a client. */
export function createNodeKind<Config>(
  machines: Machines<Machine, Config>,
  { diskSchema, whenDiskIsFull }: DiskOptions = {},
): NodeKind {
  const choice = 'select' in machines ? machines : { machines: [machines], select: () => machines }

  return {
    machines: choice.machines,
    start(boot) {
      const machine = choice.select(boot)
      return { machine, context: bootNode(machine.Node, boot) }
    },
    ...(diskSchema && { disk: diskSchema }),
    ...(whenDiskIsFull && { whenDiskIsFull }),
  }
}
