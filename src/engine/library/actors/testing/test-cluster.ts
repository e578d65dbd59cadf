import { createActor, SimulatedClock } from 'xstate'
import type { Protocol } from '#engine/simulator/protocol.ts'
import { fromProtocol, type ClusterOptions, type ClusterReply } from '../from-protocol.ts'

export function startCluster(protocol: Protocol, options: ClusterOptions) {
  const clock = new SimulatedClock()
  const cluster = createActor(fromProtocol(protocol, options), { clock })

  const replies: ClusterReply[] = []
  const errors: unknown[] = []
  cluster.on('reply', (reply) => replies.push(reply))
  cluster.subscribe({ error: (error) => errors.push(error) })
  cluster.start()

  const getNode = (id: string) => cluster.getSnapshot().children[id]?.getSnapshot()
  const findLeaders = () => Object.keys(cluster.getSnapshot().children).filter((id) => getNode(id)?.matches('leader'))
  const advance = (ms: number) => {
    for (let i = 0; i < ms; i++) clock.increment(1)
  }
  return { cluster, replies, errors, getNode, findLeaders, advance }
}
