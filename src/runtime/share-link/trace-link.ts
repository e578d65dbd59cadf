import * as v from 'valibot'
import { untrustedInputLimits } from '../../core/engine/input-limits.ts'
import { unwrapShareLinkBody } from './envelope.ts'
import { COPY_LINK_AGAIN_HINT, ShareLinkError } from './error.ts'
import { decodeJsonLinkBody, encodeJsonLink } from './json-link.ts'

/** Link format B: an imported event log with vector clocks, which can be viewed but not simulated. */

interface ClockedEvent {
  readonly host: string
  readonly clock: Readonly<Record<string, number>>
  readonly text: string
  readonly line: number
}

export interface ShivizLinkPayload {
  readonly name: string
  readonly events: readonly ClockedEvent[]
}

const count = v.pipe(v.number(), v.safeInteger())
/**
 * The stored form of a trace. Each event is `[host index, text, line number delta, changed clock entries]`, and each
 * clock entry is `[host index, count]`.
 */
const schema = v.strictObject({
  name: v.string(),
  hosts: v.array(v.string()),
  events: v.array(v.tuple([count, v.string(), count, v.array(v.tuple([count, count]))])),
})
type PackedTrace = v.InferOutput<typeof schema>

/** Encodes a trace as a link. Throws `ShareLinkError` if it is too large. */
export const encodeShivizLink = (trace: ShivizLinkPayload): string => encodeJsonLink('B', packTrace(trace))

/** Decodes a link to a trace. Throws only `ShareLinkError`, whatever the input. */
export function decodeShivizLink(text: string): ShivizLinkPayload {
  const { letter, body } = unwrapShareLinkBody(text)
  if (letter !== 'B') throw new ShareLinkError('The link contains a run, not a trace.', COPY_LINK_AGAIN_HINT)
  const { success, output } = v.safeParse(schema, decodeJsonLinkBody(body))
  const decoded = success ? unpackTrace(output) : undefined
  if (!decoded) throw new ShareLinkError('The link contains a trace that cannot be read.', COPY_LINK_AGAIN_HINT)
  return decoded
}

/** Delta-encodes a trace. A host's own clock entry is assumed to increase by one unless it is listed. */
function packTrace({ name, events }: ShivizLinkPayload): PackedTrace {
  const hosts = [...new Set(events.flatMap(({ host, clock }) => [host, ...Object.keys(clock)]))]
  const hostIndices = new Map(hosts.map((host, index) => [host, index]))
  const clocks = new Map<string, ClockedEvent['clock']>()
  let previousLine = 0
  return {
    name,
    hosts,
    events: events.map(({ host, clock, text, line }) => {
      const known = clocks.get(host) ?? {}
      clocks.set(host, clock)
      const expected = { ...known, [host]: (known[host] ?? 0) + 1 }
      const all = Object.keys({ ...expected, ...clock })
      const changes = all.filter((id) => (clock[id] ?? 0) !== (expected[id] ?? 0))
      const lineDelta = line - previousLine
      previousLine = line
      return [
        hostIndices.get(host) ?? 0,
        text,
        lineDelta,
        changes.map((id) => [hostIndices.get(id) ?? 0, clock[id] ?? 0] as [number, number]),
      ]
    }),
  }
}

/** Counts the entries of all clocks after expansion, which a short link can make very large. */
function countClockEntries(events: PackedTrace['events']): number {
  const knownHosts = new Map<number, Set<number>>()
  let total = 0
  for (const [host, , , changes] of events) {
    const known = knownHosts.get(host) ?? new Set([host])
    knownHosts.set(host, known)
    for (const [other] of changes) known.add(other)
    total += known.size
  }
  return total
}

/** Expands a delta-encoded trace. Returns `undefined` if it refers to an unknown host. */
function unpackTrace({ name, hosts, events }: PackedTrace): ShivizLinkPayload | undefined {
  if (countClockEntries(events) > untrustedInputLimits.vectorClockEntries) {
    throw new ShareLinkError(
      `The link contains a trace with ${hosts.length} hosts and ${events.length} events, which is too large to display.`,
      'Share a smaller part of the trace, with fewer hosts or events.',
    )
  }
  const clocks = new Map<string, ClockedEvent['clock']>()
  const decoded: ClockedEvent[] = []
  let line = 0
  for (const [index, text, lineDelta, changes] of events) {
    const host = hosts[index]
    if (host === undefined || changes.some(([other]) => hosts[other] === undefined)) return undefined
    const changed = Object.fromEntries(changes.map(([other, value]) => [hosts[other] ?? '', value] as const))
    const known = clocks.get(host) ?? {}
    const next = { ...known, [host]: (known[host] ?? 0) + 1, ...changed }
    const clock = Object.fromEntries(Object.entries(next).filter(([, value]) => value > 0))
    clocks.set(host, clock)
    line += lineDelta
    decoded.push({ host, clock, text, line })
  }
  return { name, events: decoded }
}
