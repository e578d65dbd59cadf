import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { createPracticeScenario } from '../practice-scenario.ts'
import { explainChordHop, findChordPath, getChordRingSize, type ChordCase } from './ring.ts'

const HOP_MS = 100
const NEVER_MS = 3_600_000

/** Returns a run that plays the lookups one after the other, with a caption for each hop. */
export function toChordScenario(ring: ChordCase): Scenario {
  let endMs = 0
  const lookups = ring.lookups.map(({ key, from }) => {
    const path = findChordPath(ring, { key, from })
    const captions =
      path.at(-1) === from
        ? [
            `Node ${from} owns key ${key}. Unlike in the Chord paper, a node here checks that first, so the lookup takes no hops.`,
          ]
        : [
            ...path.slice(0, -1).map((node) => explainChordHop(ring, node, key)),
            `Node ${path.at(-1)} owns key ${key}. The path was ${path.join(' → ')}.`,
          ]
    const atMs = endMs
    endMs += (captions.length + 2) * HOP_MS
    return {
      request: { atMs, op: 'find', key: String(key), to: `S${from}` },
      beats: captions.map((say, i) => ({ atMs: atMs + (i + 1) * HOP_MS, say })),
    }
  })
  return createPracticeScenario({
    title: 'Chord lookup',
    protocol: 'chord',
    knobs: {
      ring: `${ring.nodes.join(' ')} mod ${getChordRingSize(ring.bits)}`,
      stabiliseMs: NEVER_MS,
      fingersMs: NEVER_MS,
      answerMs: 3 * HOP_MS,
      clientTimeoutMs: 10_000,
    },
    nodes: ring.nodes.map((node) => ({ id: `S${node}` })),
    clients: 1,
    network: { delayMs: [HOP_MS, HOP_MS] },
    endMs,
    pace: HOP_MS / 3,
    workload: lookups.map(({ request }) => request),
    beats: lookups.flatMap(({ beats }) => beats),
  })
}
