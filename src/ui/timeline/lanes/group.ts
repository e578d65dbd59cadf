import { groupBy } from '../../../lib/lists.ts'
import type { Lane } from './build-lanes.ts'
import { strings } from './strings.ts'

/**
 * At most so many lanes. Where there are more, servers that have lived through the same are one, and so are all clients; what is still too
 * much is one lane of others.
 */
export function fitted(lanes: readonly Lane[], most: number): readonly Lane[] {
  if (lanes.length <= most) return lanes
  const groups = groupBy(lanes, ({ isClient, bands }) => (isClient ? '' : JSON.stringify(bands)))
  const joined = [...groups.values()].map((group) => join(group, namesText(group)))
  if (joined.length <= most) return joined
  // Whoever has led is told apart the longest.
  const byWorth = joined.toSorted((a, b) => worthOf(b) - worthOf(a))
  const others = byWorth.slice(most - 1)
  const count = others.flatMap(({ nodes }) => nodes).length
  return [
    ...joined.filter((lane) => !others.includes(lane)),
    { ...join(others, strings.others({ count })), bands: [{ from: 0, to: Infinity, role: 'up' }] },
  ]
}

const worthOf = ({ isClient, bands }: Lane): number =>
  isClient || bands.some(({ role }) => role === 'leads') ? 2 : bands.length > 1 ? 1 : 0

function join(lanes: readonly Lane[], name: string): Lane {
  const [first] = lanes as [Lane]
  if (lanes.length === 1) return first
  const calls = lanes.flatMap((lane) => lane.calls).toSorted((a, b) => a.to - b.to)
  return { ...first, name, nodes: lanes.flatMap(({ nodes }) => nodes), calls }
}

const MOST_LETTERS = 10

/** `S2–S4`, `S1, S5–S9`; where that is long, how many. */
function namesText(lanes: readonly Lane[]): string {
  const stretches: Lane[][] = []
  for (const lane of lanes) {
    const last = stretches.at(-1)
    if (last && numberIn(lane) === numberIn(last.at(-1)) + 1) last.push(lane)
    else stretches.push([lane])
  }
  const text = stretches.map((stretch) => [...new Set([stretch[0]?.name, stretch.at(-1)?.name])].join('–')).join(', ')
  if (text.length <= MOST_LETTERS) return text
  return lanes[0]?.isClient ? strings.clients({ count: lanes.length }) : strings.servers({ count: lanes.length })
}

const numberIn = (lane: Lane | undefined): number => Number(/\d+$/.exec(lane?.name ?? '')?.[0] ?? Number.NaN)
