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
  const { run, method } = context
  const { rng } = run
  const { elected, termsWithLeader, deliveries, deliveriesAtElection } = run.seen
  const leader = elected.at(-1)
  const latestTerm = termsWithLeader.at(-1)
  if (leader === undefined || latestTerm === undefined) return
  const views = run.servers.views()
  for (const { id: rival, kind, epoch = 0 } of rng.shuffle(views)) {
    const isCandidate = kind === 'candidate' && termsWithLeader.includes(epoch)
    const term = isCandidate ? epoch : latestTerm
    if (!isCandidate && (epoch >= term || kind === 'leader')) continue
    const features = [
      'rival',
      Math.min(views.filter((view) => (view.epoch ?? 0) >= term).length, run.majority),
      isCandidate,
      views.some((view) => (view.epoch ?? 0) > term),
      run.logOf(rival).length >= run.logOf(leader).length,
      deliveries <= deliveriesAtElection + 1,
    ]
    maybeRunProbe(context, leader, features, () => {
      run.isolateAll()
      const others = run.servers.except(rival)
      if (rng.chance(0.4) && run.leaders.includes(leader)) {
        // The voters hear from the leader, but it gets no reply that would make it send them entries.
        run.connect(others)
        run.cut(run.servers.except(leader, rival).map((from) => ({ from, to: leader })))
        forceHeartbeat(run, method, leader)
        run.settle()
      } else run.restart(rng.pick([[], others, run.servers.except(rival, leader)]))
      const hasWon = () => run.leaders.includes(rival) && run.termOf(rival) === term
      for (let tries = 0; tries < 3 && run.termOf(rival) < term - 1; tries++)
        expireElectionTimeouts(run, method, [rival])
      run.connect([rival, ...others.filter((id) => !run.leaders.includes(id))])
      if (isCandidate) deliverLostMessagesFrom(run, rival)
      else retryElectionUntil(run, method, rival, () => run.termOf(rival) >= term)
      run.settle(hasWon)
      injectStaleReplies(run, rival, () => !hasWon() && run.termOf(rival) === term)
      if (hasWon()) throwIfViolated(run)
    })
  }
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
