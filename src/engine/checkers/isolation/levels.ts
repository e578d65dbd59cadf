/** The hierarchy of isolation levels (Adya 1999, Bailis et al. 2013, Cerone et al. 2015, and Elle). */

const weakerLevels = {
  'read-uncommitted': [],
  'strong-session-read-uncommitted': ['read-uncommitted'],
  'strong-read-uncommitted': ['strong-session-read-uncommitted'],
  'read-committed': ['read-uncommitted'],
  'strong-session-read-committed': ['read-committed', 'strong-session-read-uncommitted'],
  'strong-read-committed': ['strong-session-read-committed', 'strong-read-uncommitted'],
  'monotonic-view': ['read-committed'],
  'monotonic-snapshot-read': ['read-committed'],
  'monotonic-atomic-view': ['read-committed'],
  'cursor-stability': ['read-committed'],
  'read-atomic': ['monotonic-atomic-view'],
  'update-atomic': ['read-atomic'],
  causal: ['read-atomic'],
  prefix: ['causal'],
  'consistent-view': ['cursor-stability', 'monotonic-view'],
  'forward-consistent-view': ['consistent-view'],
  'parallel-snapshot-isolation': ['causal', 'update-atomic'],
  'snapshot-isolation': ['forward-consistent-view', 'monotonic-snapshot-read', 'parallel-snapshot-isolation', 'prefix'],
  'strong-session-snapshot-isolation': ['snapshot-isolation', 'strong-session-read-committed'],
  'strong-snapshot-isolation': ['strong-session-snapshot-isolation', 'strong-read-committed'],
  'repeatable-read': ['cursor-stability', 'monotonic-atomic-view'],
  'update-serializable': ['forward-consistent-view'],
  serializable: ['repeatable-read', 'snapshot-isolation', 'update-serializable'],
  'strong-session-serializable': ['serializable', 'strong-session-snapshot-isolation'],
  'strict-serializable': ['strong-session-serializable', 'strong-snapshot-isolation'],
} as const

export type IsolationLevel = keyof typeof weakerLevels

/** All isolation levels. Each level is listed after the weaker levels that it implies. */
export const isolationLevels = Object.keys(weakerLevels) as readonly IsolationLevel[]

/** Returns true if the isolation level `level` is at least as strong as `other`. */
export const impliesIsolationLevel = (level: IsolationLevel, other: IsolationLevel): boolean =>
  level === other || weakerLevels[level].some((lower) => impliesIsolationLevel(lower, other))

export const isLevelRuledOut = (level: IsolationLevel, ruledOut: readonly IsolationLevel[]): boolean =>
  ruledOut.some((weaker) => impliesIsolationLevel(level, weaker))

export const getWeakestRuledOutLevels = (ruledOut: readonly IsolationLevel[]): readonly IsolationLevel[] =>
  isolationLevels.filter(
    (level) =>
      ruledOut.includes(level) && !ruledOut.some((other) => other !== level && impliesIsolationLevel(level, other)),
  )

/** Returns the isolation levels that are not in `ruledOut` but are stronger than a level in it. */
export const getIndirectlyRuledOutLevels = (ruledOut: readonly IsolationLevel[]): readonly IsolationLevel[] =>
  isolationLevels.filter((level) => !ruledOut.includes(level) && isLevelRuledOut(level, ruledOut))
