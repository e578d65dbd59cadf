import { majorityOf } from '#kit'

/** Returns true if `highestReachedByMajority(values)` is above `threshold`, in at most one pass. */
export function isMajorityAbove(values: readonly number[], threshold: number): boolean {
  let missing = majorityOf(values.length)
  for (let i = 0; i < values.length && missing > 0; i++) {
    if ((values[i] as number) > threshold) missing--
  }
  return missing === 0 || values.length === 0
}

/** A member's vote: granted, denied, or `null` if it has not responded. */
export type QuorumVote = boolean | null

/** The last count, because guards and views ask about the same votes several times per step. */
let tally = { votes: [] as readonly QuorumVote[], granted: 0, denied: 0 }

export function countQuorumVotes(votes: readonly QuorumVote[], isGranted: boolean): number {
  if (votes !== tally.votes) {
    let granted = 0
    let denied = 0
    for (let i = 0; i < votes.length; i++) {
      if (votes[i] === true) granted++
      else if (votes[i] === false) denied++
    }
    tally = { votes, granted, denied }
  }

  return isGranted ? tally.granted : tally.denied
}

export type MajorityVoteResult = 'won' | 'lost' | 'pending'

/** Returns `won` with a majority (or with no voters), `lost` once a majority is impossible, else `pending`. */
export function getMajorityVoteResult(votes: readonly QuorumVote[]): MajorityVoteResult {
  const needed = majorityOf(votes.length)
  if (votes.length === 0 || countQuorumVotes(votes, true) >= needed) return 'won'

  const mostPossible = votes.length - countQuorumVotes(votes, false)
  return mostPossible < needed ? 'lost' : 'pending'
}
