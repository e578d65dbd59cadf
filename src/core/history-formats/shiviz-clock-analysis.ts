import { createShivizEventFinder, inferShivizMessages, type ShivizLog, type ShivizEvent } from './read-shiviz.ts'

/** Two events whose vector clocks no execution can produce. */
export type ImpossibleVectorClockPair = { readonly event: ShivizEvent; readonly cause: ShivizEvent } & (
  | { readonly kind: 'cycle' }
  /** `event` causally follows `cause`, but its clock has a lower count for `host`. */
  | { readonly kind: 'decrease'; readonly host: string }
)

const countOf = ({ clock }: ShivizEvent, host: string): number => (Object.hasOwn(clock, host) ? (clock[host] ?? 0) : 0)

/**
 * Finds impossible vector clocks. A clock that includes an event must dominate that event's clock, and two events
 * cannot include each other. Events missing from the log are allowed.
 */
export function findImpossibleVectorClocks(events: readonly ShivizEvent[]): ImpossibleVectorClockPair | undefined {
  const findLatest = createShivizEventFinder(events)
  const find = (host: string, upTo: number, after: number) => events[findLatest(host, upTo, after) ?? -1]
  for (const event of events) {
    const previous = find(event.host, countOf(event, event.host) - 1, 0)
    // Counts that have not changed were checked with the host's previous event.
    const received = Object.keys(event.clock).map((host) =>
      host === event.host ? undefined : find(host, countOf(event, host), previous ? countOf(previous, host) : 0),
    )
    for (const cause of [previous, ...received]) {
      if (!cause) continue
      if (countOf(cause, event.host) >= countOf(event, event.host)) return { kind: 'cycle', event, cause }
      const host = Object.keys(cause.clock).find((name) => countOf(cause, name) > countOf(event, name))
      if (host !== undefined) return { kind: 'decrease', event, cause, host }
    }
  }
  return undefined
}

/** Removes the events of `hidden` hosts. A causal path through a hidden host becomes a single edge. */
export function hideShivizHosts(log: ShivizLog, hidden: ReadonlySet<string>): ShivizLog {
  if (hidden.size === 0) return log
  const { events } = inferShivizMessages(log.events.filter(({ host }) => !hidden.has(host)))
  return { ...log, hosts: log.hosts.filter((host) => !hidden.has(host)), events }
}
