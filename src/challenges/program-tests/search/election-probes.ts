import type { NodeId } from '#engine/simulator/protocol.ts'
import { retryElectionUntil, expireElectionTimeouts, forceHeartbeat, prepareForcedElection } from './forced-election.ts'
import { maybeRunProbe, throwIfViolated, type ProbeContext } from './probe-helpers.ts'
import {
  deliverLostMessagesFrom,
  listMessageCategories,
  injectStaleMessages,
  injectStaleReplies,
} from './stale-messages.ts'

/** Tries to elect a second leader in a term that already has one, which would break Election Safety (Raft §5.2). */
export function probeRivalCandidates(context: ProbeContext): void {
  const { run } = context
  const { elected, termsWithLeader, deliveries, deliveriesAtElection } = run.seen
  const leader = elected.at(-1)
  const latestTerm = termsWithLeader.at(-1)
  if (leader === undefined || latestTerm === undefined) return

  const views = run.servers.views()
  for (const { id: rival, kind, epoch = 0 } of run.rng.shuffle(views)) {
    const isCandidate = kind === 'candidate' && termsWithLeader.includes(epoch)
    const isBehind = kind !== 'leader' && epoch < latestTerm
    if (!isCandidate && !isBehind) continue

    const term = isCandidate ? epoch : latestTerm
    const features = [
      'rival',
      Math.min(views.filter((view) => (view.epoch ?? 0) >= term).length, run.majority),
      isCandidate,
      views.some((view) => (view.epoch ?? 0) > term),
      run.logOf(rival).length >= run.logOf(leader).length,
      deliveries <= deliveriesAtElection + 1,
    ]
    maybeRunProbe(context, leader, features, () => electRival(context, { rival, leader, term, isCandidate }))
  }
}

interface Rivalry {
  readonly rival: NodeId
  readonly leader: NodeId
  readonly term: number
  /** True if the rival is already a candidate in `term`. */
  readonly isCandidate: boolean
}

function electRival(context: ProbeContext, rivalry: Rivalry): void {
  const { run, method } = context
  const { rival, term, isCandidate } = rivalry
  const hasWon = () => run.leaders.includes(rival) && run.termOf(rival) === term

  run.isolateAll()
  const voters = run.servers.except(rival)
  makeVotersForget(context, rivalry, voters)
  for (let tries = 0; tries < 3 && run.termOf(rival) < term - 1; tries++) expireElectionTimeouts(run, method, [rival])

  run.connect([rival, ...voters.filter((id) => !run.leaders.includes(id))])
  if (isCandidate) deliverLostMessagesFrom(run, rival)
  else retryElectionUntil(run, method, rival, () => run.termOf(rival) >= term)
  run.settle(hasWon)

  injectStaleReplies(run, rival, () => !hasWon() && run.termOf(rival) === term)
  if (hasWon()) throwIfViolated(run)
}

/** A faulty program may forget its vote on a heartbeat or a restart. */
function makeVotersForget({ run, method }: ProbeContext, { rival, leader }: Rivalry, voters: readonly NodeId[]): void {
  const followers = run.servers.except(rival, leader)
  if (run.rng.chance(0.4) && run.leaders.includes(leader)) {
    // The voters hear from the leader, but it gets no reply that would make it send them entries.
    run.connect(voters)
    run.cut(followers.map((from) => ({ from, to: leader })))
    forceHeartbeat(run, method, leader)
    run.settle()
  } else run.restart(run.rng.pick([[], voters, followers]))
}

/** Lets a candidate start another election in a minority, and gives it old messages of every shape as further votes. */
export function probeMinorityElection(context: ProbeContext): void {
  const { run, method } = context
  const { rng } = run
  if (!run.model.delays || method.timer === undefined) return
  for (const candidate of run.serversInRole('candidate'))
    maybeRunProbe(
      context,
      candidate,
      ['minority election', run.seen.termsWithLeader.includes(run.termOf(candidate))],
      () => {
        const { elected } = run.seen
        const old = run.oldMessages.filter(
          ({ from, to }) => to === candidate && run.servers.ids.includes(from) && !run.leaders.includes(from),
        )
        const others = rng.shuffle(run.servers.except(candidate, ...run.leaders))
        prepareForcedElection(run, method, candidate, others.slice(0, run.majority - 2))
        expireElectionTimeouts(run, method, [candidate])
        run.settle()
        for (const shape of rng.shuffle(listMessageCategories(old)).slice(0, 4))
          if (run.seen.elected === elected) injectStaleMessages(run, old, shape)
        if (run.seen.elected === elected) return
        throwIfViolated(run)
        probeRivalCandidates(context)
      },
    )
}
