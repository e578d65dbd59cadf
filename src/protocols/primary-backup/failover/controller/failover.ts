import type { NodeRoleDisplay, NodeState, ProtocolVisual } from '#kit'
import { hasLog, isPrimary } from '../../server.ts'
import type { Failover } from '../failover.ts'
import { getManagerNode } from '../manager-nodes.ts'
import { brokerMachine, type BrokerState } from './broker.ts'
import { controllerMachine, type ControllerState } from './controller.ts'

export const isBroker = (node: NodeState): node is NodeState<BrokerState> => hasLog(node)

/** Returns true for the controller, unless it has lost its metadata. */
export function hasMetadata(node: NodeState): node is NodeState<ControllerState> {
  return (
    !hasLog(node) &&
    (node.leaf.path === 'active' || (node.context as Partial<ControllerState>).hasBootedEmpty === false)
  )
}

function view(node: NodeState): NodeRoleDisplay {
  if (!isBroker(node)) return { kind: 'other', label: 'controller', tint: 'service' }

  const { disk, metadata, members } = node.context
  const { epoch } = disk
  if (!isPrimary(node)) return { kind: 'follower', epoch, label: `backup E${epoch}` }
  return { kind: 'leader', epoch, label: `PRIMARY E${epoch}`, badge: `ISR ${metadata.isr.length}/${members.length}` }
}

function visuals(node: NodeState): readonly ProtocolVisual[] {
  if (!hasMetadata(node)) return []

  const items = node.context.disk.isr.map((id) => ({ text: id, description: `${id} is in the ISR.` }))
  return [{ is: 'collection', key: 'isr', as: 'box', name: 'ISR', items }]
}

/** A controller elects the primary from the in-sync replicas (Kafka). */
export const controller: Failover = {
  machines: [brokerMachine, controllerMachine],
  select: (boot) => (boot.self === getManagerNode(boot) ? controllerMachine : brokerMachine),
  validateSetup: (_config, { length }) =>
    length > 1 ? undefined : { found: '1 node', expected: 'at least 2 nodes, because one is the controller' },
  disclaimers({ acks }, { servers }) {
    const mayFailOver = servers.length > 2
    const loss = mayFailOver && acks === '1' && 'across a failover with acks=1'
    const staleRead =
      acks === '1'
        ? 'with acks=1, because a write is acknowledged before it is committed'
        : 'across a failover, because the primary can respond without contacting a backup'

    return {
      'acked-writes-survive': loss,
      'ids-name-one-row': loss,
      consistency: mayFailOver && staleRead,
      'one-writer-at-once': mayFailOver && 'while a replaced primary has not learned of the election',
      'somebody-leads': 'with a controller, because an election needs an in-sync replica and not a majority',
      'copies-catch-up': 'while the controller cannot elect an in-sync replica',
      'enough-answered': 'while the controller or too many in-sync replicas are unavailable',
    }
  },
  view,
  visuals,
  usesLink: (from, to) => isPrimary(from) || !hasLog(to),
}
