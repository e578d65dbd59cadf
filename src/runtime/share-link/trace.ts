import * as v from 'valibot'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { Reader, Writer } from './range-coder.ts'
import { codeJson } from './document.ts'
import { seal, unseal } from './envelope.ts'
import { copyAgain, LinkError } from './error.ts'
import { Fields } from './fields.ts'

/** Version B: no run, but a log of somebody's own, to look at. */

interface ClockedEvent {
  readonly host: string
  readonly clock: Readonly<Record<string, number>>
  readonly text: string
  /** Where it stands in the log. */
  readonly line: number
}

export interface LinkedTrace {
  readonly name: string
  readonly events: readonly ClockedEvent[]
}

const count = v.pipe(v.number(), v.safeInteger())
/** Of an event: its host by place, its text, its line less that of the event before, and what is new in the host's clock, as place and count. */
const schema = v.strictObject({
  name: v.string(),
  hosts: v.array(v.string()),
  events: v.array(v.tuple([count, v.string(), count, v.array(v.tuple([count, count]))])),
})
type Written = v.InferOutput<typeof schema>

/** Throws a `LinkError` for what is too large for any link. */
export function encodeTrace(trace: LinkedTrace): string {
  const writer = new Writer()
  codeJson(new Fields(writer), written(trace))
  return seal('B', writer.finish())
}

/** Throws a `LinkError`, and nothing else, for whatever is no link to a trace. */
export function decodeTrace(text: string): LinkedTrace {
  const { letter, body } = unseal(text)
  if (letter !== 'B') throw new LinkError('The link holds a run, not a trace.', copyAgain)
  const reader = new Reader(body)
  const json = codeJson(new Fields(reader), undefined)
  reader.finish()
  const { success, output } = v.safeParse(schema, json)
  const read = success ? readOf(output) : undefined
  if (!read) throw new LinkError('The link holds a trace that cannot be read.', copyAgain)
  return read
}

/** A host's own count is one more than before, unless it is told. */
function written({ name, events }: LinkedTrace): Written {
  const hosts = [...new Set(events.flatMap(({ host, clock }) => [host, ...Object.keys(clock)]))]
  const places = new Map(hosts.map((host, place) => [host, place]))
  const clocks = new Map<string, ClockedEvent['clock']>()
  let before = 0
  return {
    name,
    hosts,
    events: events.map(({ host, clock, text, line }) => {
      const known = clocks.get(host) ?? {}
      clocks.set(host, clock)
      const expected = { ...known, [host]: (known[host] ?? 0) + 1 }
      const all = Object.keys({ ...expected, ...clock })
      const news = all.filter((each) => (clock[each] ?? 0) !== (expected[each] ?? 0))
      const lines = line - before
      before = line
      return [
        places.get(host) ?? 0,
        text,
        lines,
        news.map((each) => [places.get(each) ?? 0, clock[each] ?? 0] as [number, number]),
      ]
    }),
  }
}

/** How much all clocks hold: few characters may tell of hosts that all know of each other. */
function countsIn(events: Written['events']): number {
  const heard = new Map<number, Set<number>>()
  let counts = 0
  for (const [host, , , news] of events) {
    const known = heard.get(host) ?? new Set([host])
    heard.set(host, known)
    for (const [other] of news) known.add(other)
    counts += known.size
  }
  return counts
}

/** Undefined where it names a host that it does not have. */
function readOf({ name, hosts, events }: Written): LinkedTrace | undefined {
  if (countsIn(events) > inputLimits.vectorClockEntries) {
    throw new LinkError(
      `The link holds a trace of ${hosts.length} hosts and ${events.length} events: no page can show so many.`,
      'Share a part of it: fewer hosts, or fewer events.',
    )
  }
  const clocks = new Map<string, ClockedEvent['clock']>()
  const read: ClockedEvent[] = []
  let line = 0
  for (const [place, text, lines, news] of events) {
    const host = hosts[place]
    if (host === undefined || news.some(([of]) => hosts[of] === undefined)) return undefined
    const told = Object.fromEntries(news.map(([of, counted]) => [hosts[of] ?? '', counted] as const))
    const known = clocks.get(host) ?? {}
    const next = { ...known, [host]: (known[host] ?? 0) + 1, ...told }
    const clock = Object.fromEntries(Object.entries(next).filter(([, counted]) => counted > 0))
    clocks.set(host, clock)
    line += lines
    read.push({ host, clock, text, line })
  }
  return { name, events: read }
}
