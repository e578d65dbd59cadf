import { MIN_LEADER_TENURE } from '../../../core/checkers/leader-liveness.ts'
import { microsToMs, type NodeId } from '../../../core/engine/protocol.ts'
import { BEAT_MS, HOP_MS, ROUND_MS } from '../servers.ts'
import { castOfFive, level, slow, type TestCase, type TestContext } from './test-case.ts'

/** Stories for three or five servers that choose a leader (Raft, §5.2). Of five, each of two rivals has one more server on its side. */

/**
 * Two stand for the same term, one after the other. Their one common voter hears the winner in between. If the rung lets them, both of
 * these crash before the second asks them: a vote for oneself must be on disk, too.
 */
export const rivals: TestCase = (troupe) => {
  const { rung, director, servers } = troupe
  level(troupe)
  const [voter, a, b, ...rest] = servers.cast()
  servers.part([a, voter, ...rest.slice(0, 1)])
  servers.ring(a)
  director.wait(ROUND_MS + BEAT_MS)
  const crashing = rung.faults.includes('crash') ? [a, voter] : []
  servers.part([b, ...(crashing.length > 0 ? crashing : [voter]), ...rest.slice(1)])
  servers.trip(crashing)
  servers.ring(b)
  director.wait(ROUND_MS)
}

/** Two stand at once. Neither may win by the other's vote, nor, of five, by the vote of its one voter, which arrives twice. */
export const together: TestCase = (troupe) => {
  const { director, servers } = troupe
  level(troupe)
  const [leader, a, b, ofA, ofB] = servers.cast()
  servers.part([leader])
  if (ofA !== undefined && ofB !== undefined) {
    director.order({ do: 'cut', from: a, to: ofB }, { do: 'cut', from: b, to: ofA })
    director.order({ do: 'duplicate', from: ofA, to: a }, { do: 'duplicate', from: ofB, to: b })
  }
  servers.ring(a)
  servers.ring(b)
  director.wait(ROUND_MS)
}

/**
 * Of five, the loser of a term lacks one vote. Its request reaches a server that has voted for the winner, and has since heard of a later
 * term, in which it has not voted: that vote is not one for the old term.
 */
export const lateRequest: TestCase = (troupe) => {
  const { director, servers } = troupe
  level(troupe)
  const [ofLoser, winner, loser, voter, next] = castOfFive(troupe)
  const heldMs = 2 * ROUND_MS + HOP_MS
  for (const to of [winner, next]) director.order({ do: 'cut', from: loser, to })
  director.order({ do: 'cut', from: winner, to: ofLoser }, { do: 'hold', from: loser, to: voter, forMs: heldMs })
  servers.ring(winner)
  servers.ring(loser)
  director.wait(ROUND_MS + 5)
  director.order({ do: 'drop', from: next, to: voter })
  servers.ring(next)
  director.wait(heldMs)
}

/** Of three, one has voted in a new term and then hears the leader of the old one: it must not go back, and stand for the new one again. */
export const oldLeader: TestCase = (troupe) => {
  const { director, servers } = troupe
  level(troupe)
  const [old, next, voter] = servers.cast()
  servers.stand(next, [voter])
  servers.part([old, voter])
  director.wait(BEAT_MS)
  servers.ring(voter)
  director.wait(ROUND_MS)
}

const LATE_MS = 120

/**
 * A vote arrives when its candidate stands for the next term already, which another one wins. Of five, it has had one more vote in each of
 * the two terms: neither the late one nor the earlier one counts in the second.
 */
export const lateVotes: TestCase = (troupe) => {
  const { director, servers } = troupe
  level(troupe)
  const [leader, a, b, ...rest] = servers.cast()
  director.order({ do: 'cut', from: a, to: b })
  for (const to of rest.slice(1)) director.order({ do: 'drop', from: a, to }, { do: 'cut', from: b, to })
  slow(troupe, leader, [a], LATE_MS)
  servers.ring(a)
  director.wait(ROUND_MS)
  for (const to of [leader, ...rest.slice(0, 1)]) director.order({ do: 'cut', from: a, to, oneWay: true })
  servers.ring(a)
  servers.ring(b)
  director.wait(2)
  servers.ring(b)
  director.wait(LATE_MS)
}

/**
 * A follower is cut off, and then the leader. The others stand in the same instant, so that only chance can part them; they must find a
 * new leader by themselves, and the old one must give way to it.
 */
export const lastCaptain: TestCase = (troupe) => {
  const { director, servers } = troupe
  const [, follower] = servers.cast()
  servers.part([follower])
  servers.ring(follower)
  director.wait(BEAT_MS)
  servers.settle()
  const [leader, ...others] = servers.cast()
  servers.part([leader])
  for (const id of others) servers.ring(id)
  awaitSteady(troupe, servers.but(leader))
  director.order({ do: 'heal' })
  awaitSteady(troupe, servers.ids)
}

/** Until one of them has led alone for a while, or the checks can blame the program. */
function awaitSteady({ director, servers, rung }: TestContext, group: readonly NodeId[]): void {
  const steadyMs = microsToMs(MIN_LEADER_TENURE) + 5
  const endMs = director.nextMs + rung.gracePeriodMs + steadyMs
  const leaders = () => servers.views(group).flatMap(({ kind, id }) => (kind === 'leader' ? [id] : []))
  while (director.nowMs < endMs && director.until(() => leaders().length === 1, endMs - director.nowMs)) {
    const [leader] = leaders()
    if (!director.until(() => leaders().join() !== leader, steadyMs)) return
  }
}
