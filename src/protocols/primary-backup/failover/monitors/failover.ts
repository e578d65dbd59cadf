import type { NodeRoleDisplay, NodeState } from '#kit'
import { hasLog, isPrimary } from '../../server.ts'
import type { Failover } from '../failover.ts'
import { getMonitors, hasReservedId } from '../manager-nodes.ts'
import { monitorMachine, PERIODS, type MonitorState } from './monitor.ts'
import { serverMachine, type ServerState } from './server.ts'

export const isDataServer = (node: NodeState): node is NodeState<ServerState> => hasLog(node)

export const isMonitor = (node: NodeState): node is NodeState<MonitorState> => 'reports' in (node.context as object)

const MONITOR_BADGES: Readonly<Record<string, string>> = {
  subjectivelyDown: 'SDOWN',
  objectivelyDown: 'ODOWN',
  awaitingVotes: 'candidate',
  awaitingPromotion: 'elected',
}

function view(node: NodeState): NodeRoleDisplay {
  if (isMonitor(node)) {
    const badge = MONITOR_BADGES[node.leaf.path]
    return {
      kind: 'other',
      label: 'monitor',
      detail: `of ${node.context.disk.primary}`,
      tint: 'service',
      ...(badge && { badge }),
    }
  }

  const { disk, knownPrimary, isRejectingWrites } = node.context as ServerState
  if (!isPrimary(node))
    return { kind: 'follower', label: 'replica', ...(knownPrimary && { detail: `of ${knownPrimary}` }) }
  return {
    kind: 'leader',
    epoch: disk.epoch,
    label: `PRIMARY E${disk.epoch}`,
    ...(isRejectingWrites && { badge: 'read-only' }),
  }
}

/**
 * Failover by monitors that vote (Redis Sentinel). It has no `rejectsWrites`, because a primary with too few replicas keeps
 * its role and serves reads. The split brain lasts until its demotion.
 */
export const monitors: Failover = {
  machines: [serverMachine, monitorMachine],
  select: (boot) => (getMonitors(boot).includes(boot.self) ? monitorMachine : serverMachine),
  // As in Redis, a quorum or a minimum that the cluster cannot reach is valid, and blocks failovers or writes.
  validateSetup(config, servers) {
    const { length } = servers.filter((id) => hasReservedId(id, config))
    if (length === servers.length) return { found: 'only monitors', expected: 'at least one data server' }
    if (length <= config.monitorCount) return undefined
    return {
      knob: 'monitorCount',
      found: `${config.monitorCount}`,
      expected: `at least ${length}, the number of nodes with an id such as m1`,
    }
  },
  disclaimers({ appendOnly }) {
    const loss = `with asynchronous replication${appendOnly === 'on' ? '' : ' and no persistence'}`
    const lag = 'while a server follows an outdated configuration or waits for a full copy'
    return {
      'acked-writes-survive': loss,
      'seen-writes-survive': loss,
      'ids-name-one-row': loss,
      consistency: loss,
      'one-writer-at-once': 'while a replaced primary has not been demoted',
      'replicas-converge': lag,
      'copies-catch-up': lag,
      'somebody-leads': 'until enough monitors have agreed on a primary, and demoted any other',
      'enough-answered': 'unless the client finds a primary that has enough replicas',
    }
  },
  syncPeriodMs: (config) => Math.max(PERIODS.info * config.monitorPeriodMs, config.monitorFailoverTimeoutMs),
  view,
  usesLink: (from, to) => (from.context as MonitorState | ServerState).disk.primary === to.id,
}
