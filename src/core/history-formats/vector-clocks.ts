import { latestIn, linked, type ClockedLog, type LogEvent } from './read-shiviz.ts'

/** Two events whose vector clocks no execution can produce. */
export type ClockConflict = { readonly event: LogEvent; readonly cause: LogEvent } & (
  | { readonly kind: 'cycle' }
  /** `event` comes after `cause`, but its clock has a lower count for `host`. */
  | { readonly kind: 'decrease'; readonly host: string }
)

const countOf = ({ clock }: LogEvent, host: string): number => (Object.hasOwn(clock, host) ? (clock[host] ?? 0) : 0)

/**
 * Finds impossible vector clocks. If a clock includes an event, it must include everything in that event's clock, and that event's clock
 * must not include it in turn. Events that were not logged are allowed.
 */
export function findClockConflict(events: readonly LogEvent[]): ClockConflict | undefined {
  const latest = latestIn(events)
  const find = (host: string, upTo: number, past: number) => events[latest(host, upTo, past) ?? -1]
  for (const event of events) {
    const previous = find(event.host, countOf(event, event.host) - 1, 0)
    // Counts that have not changed were checked with the host's previous event.
    const received = Object.keys(event.clock).map((host) =>
      host === event.host ? undefined : find(host, countOf(event, host), previous ? countOf(previous, host) : 0),
    )
    for (const cause of [previous, ...received]) {
      if (!cause) continue
      if (countOf(cause, event.host) >= countOf(event, event.host)) return { kind: 'cycle', event, cause }
      const host = Object.keys(cause.clock).find((each) => countOf(cause, each) > countOf(event, each))
      if (host !== undefined) return { kind: 'decrease', event, cause, host }
    }
  }
  return undefined
}

/** The log without the events of some hosts. The clocks stay unchanged, so a causal path through a hidden host becomes one edge. */
export function hideHosts(log: ClockedLog, hidden: ReadonlySet<string>): ClockedLog {
  if (hidden.size === 0) return log
  const { events } = linked(log.events.filter(({ host }) => !hidden.has(host)))
  return { ...log, hosts: log.hosts.filter((host) => !hidden.has(host)), events }
}
