/** Users' essays and links may name a chapter by its position in this list, which is not the order of the course. */
const numberedIds = [
  'why-distribute',
  'messages-and-retries',
  'failure-detection',
  'time-and-logical-clocks',
  'leader-based-replication',
  'consensus',
  'leaderless-replication',
  'consistency-and-cap',
  'transactions',
  'case-study-voltdb',
  'sharding-and-scaling',
  'debugging',
  'broadcast',
  'coordination',
  'limits-of-consensus',
  'byzantine-faults',
]

/** Returns the id of the chapter that an id or a number such as `5` names. */
export const toChapterId = (name: string): string => numberedIds[Number(name) - 1] ?? name
