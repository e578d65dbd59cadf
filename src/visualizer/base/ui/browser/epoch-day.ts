const DAY_MS = 86_400_000

/** Returns the local calendar date as a number of days since 1970-01-01. */
export function getEpochDay(now = new Date()): number {
  return Date.UTC(now.getFullYear(), now.getMonth(), now.getDate()) / DAY_MS
}

export const formatEpochDay = (day: number): string =>
  new Date(day * DAY_MS).toLocaleDateString('en', { dateStyle: 'medium', timeZone: 'UTC' })
