import { DEFAULT_TOLERATED_FAULTS, getLeaseDriftBoundPpm, type NodeRoleDisplay, type NodeState } from '#kit'
import { isPrimary } from '../../server.ts'
import type { Config } from '../../spec.ts'
import type { Failover } from '../failover.ts'
import { getManagerNode } from '../manager-nodes.ts'
import { machine } from './machine.ts'
import type { State } from './server.ts'
import { getHolder, isStore, storeMachine } from './store.ts'

/** Returns the longest time from sending a renewal that succeeds until the demotion, if the next one fails. */
const getDemotionMs = ({ leaseLoopMs, leaseRetryMs, failsafe }: Config): number =>
  Math.max(leaseLoopMs, leaseRetryMs) + leaseRetryMs * (failsafe === 'on' ? 2 : 1)

/** These faults can make a primary demote itself late, or a lease expire early. */
const TIMING_FAULTS = new Set(['pause', 'slow', 'timeout'])

function view(node: NodeState): NodeRoleDisplay {
  if (isStore(node)) return { kind: 'other', label: 'store', ...(!node.context.disk.isHeld && { badge: 'free' }) }

  const { disk, isFailsafe } = node.context as State
  const { epoch } = disk
  if (isPrimary(node))
    return { kind: 'leader', epoch, label: `PRIMARY E${epoch}`, ...(isFailsafe && { badge: 'failsafe' }) }
  if (node.leaf.path.startsWith('candidate')) return { kind: 'candidate', epoch, label: `candidate E${epoch}` }
  return { kind: 'follower', epoch, label: `replica E${epoch}` }
}

/** Failover by a leader lease in a store, as in Patroni. */
export const lease: Failover = {
  machines: [machine, storeMachine],
  select: (boot) => (boot.self === getManagerNode(boot) ? storeMachine : machine),
  validateSetup: (_config, { length }) =>
    length > 1 ? undefined : { found: '1 node', expected: 'at least 2 nodes, because one is the lease store' },
  assumes(config) {
    const demotionMs = getDemotionMs(config)
    return {
      tolerates: DEFAULT_TOLERATED_FAULTS.filter((kind) => !TIMING_FAULTS.has(kind)),
      maxDriftPpm: getLeaseDriftBoundPpm(demotionMs, Math.max(0, config.leaseTtlMs - demotionMs)),
    }
  },
  disclaimers(config, { servers }) {
    const hasBackups = servers.length > 2
    const loss = hasBackups && 'across a failover with asynchronous replication'
    const needsStore = 'with a lease store, because a primary needs the store, and a majority is not enough'
    const demotionMs = getDemotionMs(config)
    const overlap = `if the lease lasts ${config.leaseTtlMs} ms but a demotion can take ${demotionMs} ms`

    return {
      'acked-writes-survive': loss,
      'seen-writes-survive': loss,
      'ids-name-one-row': loss,
      consistency: loss,
      'one-writer-at-once': hasBackups && demotionMs > config.leaseTtlMs && overlap,
      'somebody-leads': needsStore,
      'enough-answered': needsStore,
    }
  },
  view,
  visuals: (node) =>
    isStore(node) && node.context.disk.isHeld
      ? [{ is: 'countdown', key: 'lease', timer: 'leaseExpiry', text: `${getHolder(node.context)}’s lease` }]
      : [],
  usesLink: (from, to) => isPrimary(from) || isStore(to),
}
