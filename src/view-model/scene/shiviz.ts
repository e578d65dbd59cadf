import { microsToMs } from '../../core/engine/protocol.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { nameOf } from './display-names.ts'
import { narrate, type Story } from './narrate.ts'

/** How many events of each host had happened, as far as one could know. */
type VectorClock = Readonly<Record<string, number>>

/** The first line tells ShiViz how to read the rest; the second would part several runs. */
const header = ['(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)', '']

/**
 * A log for ShiViz (https://bestchai.bitbucket.io/shiviz/): two lines for each event of a node, with its vector clock (Fidge 1988,
 * Mattern 1989). Clocks meet where a message arrives.
 */
export function writeShiViz(story: Story): string {
  const clocks = new Map<string, VectorClock>()
  const sent = new Map<number, VectorClock>()
  const lines = story.trace.flatMap((event) => {
    const text = narrate(event, story)
    return hostsOf(event).flatMap((node) => {
      const host = nameOf(story.plan, node).replaceAll(/\s/g, '_')
      const before = merged(clocks.get(host), event.kind === 'deliver' ? sent.get(event.send) : undefined)
      const clock = { ...before, [host]: (before[host] ?? 0) + 1 }
      clocks.set(host, clock)
      if (event.kind === 'send') sent.set(event.id, clock)
      return [`${host} ${JSON.stringify(clock)}`, `${microsToMs(event.at)} ms: ${text}`]
    })
  })
  return [...header, ...lines].join('\n')
}

const hostsOf = (event: TraceEvent): readonly string[] =>
  event.kind === 'script' ? (event.applied ? event.nodes : []) : [event.node]

function merged(own: VectorClock = {}, other: VectorClock = {}): VectorClock {
  const later = Object.entries(other).filter(([host, count]) => count > (own[host] ?? 0))
  return { ...own, ...Object.fromEntries(later) }
}
