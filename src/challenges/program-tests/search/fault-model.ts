import type { CodingChallenge } from '#challenges/levels/challenge.ts'

/** The faults that a program must tolerate in a challenge. The search injects no others. */
export interface FaultModel {
  readonly hasElections: boolean
  readonly partitions: boolean
  readonly crashes: boolean
  /** A lost message may arrive after all. */
  readonly delays: boolean
  /** Any earlier message between servers may arrive again. */
  readonly duplicates: boolean
  /** Any earlier request of a client may arrive again. */
  readonly repeatedRequests: boolean
  readonly earlyTimers: boolean
}

export function getFaultModel({ faults, links, knobs, guarantees }: CodingChallenge): FaultModel {
  const hasElections = guarantees.includes('one-leader-per-term')
  const duplicates = Boolean(links.duplicatePct) || faults.includes('duplicate')
  return {
    hasElections,
    partitions: faults.includes('partition'),
    crashes: faults.includes('crash'),
    delays: duplicates || Boolean(links.lossPct) || faults.includes('slowLink') || faults.includes('hold'),
    duplicates,
    repeatedRequests: Boolean(knobs.clientRetries),
    earlyTimers: hasElections || faults.includes('timeout'),
  }
}
