import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import { NO_ARRIVALS, silenceAt, withInterval } from './accrual.ts'
import { learntOf } from './definitions.ts'
import type { Config, Event, Node, Peer } from './definitions.ts'

/** When a watcher gives somebody up: after a fixed time, or after one that it has learnt. */

/** How long it may be silent. */
function patienceWith(peer: Peer, config: Config): Micros {
  const learnt = learntOf(peer, config)
  if (!learnt) return msToMicros(config.timeoutMs)
  const deviation = Math.max(learnt.deviation, msToMicros(config.phiDeviationMinMs))
  return silenceAt(config.phiThreshold, { mean: learnt.mean, deviation })
}

type Due = readonly [id: NodeId, at: Micros]

/** Those of that standing, each with the time at which it is given up; the earliest first. */
export function dueFirst(peers: Node['peers'], standing: 'trusted' | 'probed', config: Config): readonly Due[] {
  const dueAt = (peer: Peer): Micros =>
    standing === 'trusted'
      ? peer.heardAt + patienceWith(peer, config)
      : peer.probedAt + msToMicros(config.probeTimeoutMs)
  return Object.entries(peers)
    .filter(([, peer]) => peer.standing === standing)
    .map(([id, peer]): Due => [id, dueAt(peer)])
    .sort(([, a], [, b]) => a - b)
}

/** Fired before its time, it means the one that is due first. */
export function overdue({ peers }: Node, standing: 'trusted' | 'probed', { mono, config }: Event): readonly NodeId[] {
  const waiting = dueFirst(peers, standing, config)
  const late = waiting.filter(([, at]) => at <= mono)
  return (late.length > 0 ? late : waiting.slice(0, 1)).map(([id]) => id)
}

/** Only the time from one heartbeat to the next is an interval: not that since the watcher's start, nor since a helper's word. */
export function arrivalsOf(
  known: Peer | undefined,
  via: NodeId | null,
  { mono, config }: Event,
): Pick<Peer, 'arrivals'> {
  if (config.detector !== 'accrual' || !known) return {}
  const { arrivals, heardAt } = known
  if (!arrivals) return via === null ? { arrivals: NO_ARRIVALS } : {}
  if (via !== null || known.via !== null) return { arrivals }
  return { arrivals: withInterval(arrivals, mono - heardAt, config.phiWindow) }
}
