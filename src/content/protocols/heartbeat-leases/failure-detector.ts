import { msToMicros, type Micros, type NodeId } from '../../../core/engine/protocol.ts'
import { EMPTY_PHI_ACCRUAL_WINDOW, getPhiTimeout, addHeartbeatInterval } from './phi-accrual.ts'
import { getPhiWindowIfReady } from './definitions.ts'
import type { HeartbeatConfig, HeartbeatInputEvent, HeartbeatState, MonitoredPeer } from './definitions.ts'

/** Returns the time without a heartbeat after which the peer is suspected: fixed, or estimated by φ accrual. */
function getTimeout(peer: MonitoredPeer, config: HeartbeatConfig): Micros {
  const arrivals = getPhiWindowIfReady(peer, config)
  if (!arrivals) return msToMicros(config.timeoutMs)
  const deviation = Math.max(arrivals.deviation, msToMicros(config.phiDeviationMinMs))
  return getPhiTimeout(config.phiThreshold, { mean: arrivals.mean, deviation })
}

type Deadline = readonly [id: NodeId, at: Micros]

/** Returns the peers with the given status and the times at which they time out, earliest first. */
export function getSuspicionDeadlines(
  peers: HeartbeatState['peers'],
  status: 'trusted' | 'probed',
  config: HeartbeatConfig,
): readonly Deadline[] {
  const getDeadline = (peer: MonitoredPeer): Micros =>
    status === 'trusted'
      ? peer.lastHeartbeatAt + getTimeout(peer, config)
      : peer.probedAt + msToMicros(config.probeTimeoutMs)
  return Object.entries(peers)
    .filter(([, peer]) => peer.status === status)
    .map(([id, peer]): Deadline => [id, getDeadline(peer)])
    .sort(([, a], [, b]) => a - b)
}

/** Returns the peers that have timed out. If the timer fired early, returns the peer with the earliest deadline. */
export function getOverduePeers(
  { peers }: HeartbeatState,
  status: 'trusted' | 'probed',
  { mono, config }: HeartbeatInputEvent,
): readonly NodeId[] {
  const deadlines = getSuspicionDeadlines(peers, status, config)
  const late = deadlines.filter(([, at]) => at <= mono)
  return (late.length > 0 ? late : deadlines.slice(0, 1)).map(([id]) => id)
}

/** Records the time since a peer's previous heartbeat for the φ accrual detector. Ignores indirect probes. */
export function updatePhiAccrualWindow(
  peer: MonitoredPeer | undefined,
  via: NodeId | null,
  { mono, config }: HeartbeatInputEvent,
): Pick<MonitoredPeer, 'arrivals'> {
  if (config.detector !== 'accrual' || !peer) return {}
  const { arrivals, lastHeartbeatAt } = peer
  if (!arrivals) return via === null ? { arrivals: EMPTY_PHI_ACCRUAL_WINDOW } : {}
  if (via !== null || peer.via !== null) return { arrivals }
  return { arrivals: addHeartbeatInterval(arrivals, mono - lastHeartbeatAt, config.phiWindow) }
}
