import type { NodeId } from '#engine/simulator/protocol.ts'
import type { ProbeContext } from './probe-helpers.ts'
import { probeForViolations } from './probes.ts'
import type { BugSearchRun } from './search-run.ts'
import type { SwarmConfig } from './swarm-config.ts'

export interface MoveContext extends ProbeContext {
  readonly swarm: SwarmConfig
}

/** Simulates until the network is idle, or only for a few more events. Probes after each milestone. */
export function simulateAndProbe(context: MoveContext, earlyStopRate = context.swarm.earlyStopRate): void {
  const { run } = context
  const { rng } = run
  const counter = rng.pick(['changes', 'changes', 'deliveries', 'milestones'] as const)
  const more = counter === 'milestones' ? 1 : rng.pick([0, 1, 1, 2, 3, 4, 5, 6, 8, 12])
  const goal = rng.chance(earlyStopRate) ? run.seen[counter] + more : Infinity
  for (let stops = 0; stops < 20; stops++) {
    const { milestones } = run.seen
    run.settle(() => run.seen[counter] >= goal || run.seen.milestones > milestones)
    if (run.seen.milestones === milestones) return
    probeForViolations(context)
    if (run.seen[counter] >= goal) return
  }
}

/** Picks the server that changed last, the leader, or any server. */
export function pickFaultTarget(run: BugSearchRun): NodeId {
  const { rng, seen } = run
  return rng.pick([seen.lastChanged, seen.lastChanged, run.leaders.at(-1), undefined]) ?? rng.pick(run.servers.ids)
}

/** Picks a candidate that can probably win, often one with writes of its own, and a minimal set of voters. */
export function pickCandidateAndVoters(run: BugSearchRun): readonly [NodeId, readonly NodeId[]] {
  const { rng, servers, leaders, majority } = run
  const { elected } = run.seen
  const supportersOf = (candidate: NodeId) =>
    servers.except(candidate).filter((id) => run.compareLogs(id, candidate) <= 0)
  const others = servers.except(...(rng.chance(0.93) ? elected.slice(-1) : []))
  const electable = others.filter((id) => supportersOf(id).length >= majority - 1)
  const former = electable.filter((id) => elected.includes(id))
  const fresh = electable.filter((id) => !elected.includes(id) && run.countUnsettledWrites(id) === 0)
  const candidate = rng.pick(
    rng.pick([former, former, former, fresh, fresh, electable].filter(({ length }) => length > 0)) ?? others,
  )
  const supporters = supportersOf(candidate)
  // Leaving out the leaders keeps their logs different, and leaving out the candidates keeps them in their terms.
  const avoided = rng.chance(0.8) ? [...leaders, ...run.serversInRole('candidate')] : []
  const rank = (id: NodeId) => (supporters.includes(id) ? Number(avoided.includes(id)) : 2)
  const voters = rng.shuffle(servers.except(candidate)).toSorted((a, b) => rank(a) - rank(b))
  return [candidate, voters.slice(0, majority - 1 + rng.pick([0, 0, 0, 0, 0, 1]))]
}

/** Sends one request or a burst. A server that does not react at once gets time for its next timer. */
export function sendRandomRequests(
  { run, swarm }: MoveContext,
  to: NodeId,
  isBurst = run.rng.chance(swarm.bursts),
  reads = swarm.reads,
): void {
  const { rng, clients, model, challenge } = run
  const isSpread = isBurst && !model.hasElections && challenge.quorum !== 'primary' && rng.chance(0.5)
  const requests = Array.from({ length: isBurst ? swarm.burstSize : 1 }, () => {
    const key = rng.pick(swarm.keys)
    return {
      to: isSpread ? rng.pick(run.servers.ids) : to,
      ...(rng.chance(reads) ? clients.makeRead(key) : clients.makeWrite(key)),
    }
  })

  // A server may combine simultaneous requests into one log entry.
  const waves = rng.chance(0.4) ? requests.map((request) => [request]) : [requests]
  for (const [i, wave] of waves.entries()) sendAndAwaitReaction(run, wave, to, i === waves.length - 1 ? 150 : 30)
}

/** Sends requests, and waits until `server` sends a message or the first request completes. */
function sendAndAwaitReaction(
  run: BugSearchRun,
  requests: Parameters<BugSearchRun['send']>[0],
  server: NodeId,
  maxWaitMs: number,
): void {
  const { sends } = run.seen
  const [first = -1] = run.send(requests)
  const hasReacted = () => run.seen.sends[server] !== sends[server] || run.nemesis.operations[first]?.outcome !== 'open'
  if (!hasReacted()) run.nemesis.waitUntil(hasReacted, maxWaitMs, 1)
}

/** Picks the server for a request: usually a leader, and often the latest. */
export function pickRequestTarget({ rng, leaders, servers, challenge }: BugSearchRun): NodeId {
  const preferred = challenge.quorum === 'primary' ? servers.ids.slice(0, 1) : leaders
  return (
    (rng.chance(0.6) && leaders.at(-1)) || rng.pick(preferred.length > 0 && rng.chance(0.9) ? preferred : servers.ids)
  )
}
