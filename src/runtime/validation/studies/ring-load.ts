import { chordPaper } from './setups/chord.ts'
import type { PaperReproductionStudy, StudySweepPoint } from '../study-types.ts'

type Cell = readonly [value: number, tolerance: number]

const point = (tokens: number, p1: Cell, p99: Cell): StudySweepPoint => ({
  label: String(tokens),
  x: tokens,
  patch: { knobs: { tokens } },
  published: {
    most: { value: p99[0], tolerance: p99[1] },
    least: { value: p1[0], tolerance: p1[1] },
  },
})

export const study: PaperReproductionStudy = {
  title: 'Virtual nodes even out a ring',
  claim:
    'With one place on the ring for each node, one node in a hundred has 4.8 times the mean load or more, and one in a hundred has none. With 20 places each, these have 1.6 and 0.5 times the mean.',
  source: { ...chordPaper, where: '§6.2, Figure 9' },
  provenance: 'The text of the paper for 1 and 20 virtual nodes; the others are read off Figure 9.',
  assumptions: [
    'The paper has one ring of 10,000 nodes. Here are 20 rings of 999: a percentile hardly depends on their number.',
    'The paper counts keys, 100 for each node. Here a node’s load is its part of the ring, as if keys were countless; that spreads a little less.',
  ],
  tolerance:
    'Three standard errors of the difference between such percentiles, and 0.08 for the keys that are left out and for rounding.',
  scenario: {
    v: 1,
    id: 'ring-load',
    title: 'A ring of 999 shards',
    chapter: 'Is it true?',
    question: 'How uneven are their parts?',
    sources: [chordPaper],
    protocol: 'sharding',
    knobs: { placement: 'ring', shards: 999, drawsTokens: true, keys: 0 },
    nodes: 1000,
    clients: 0,
    endMs: 1,
    seed: 1,
    script: [],
    expect: [],
  },
  axis: { title: 'Virtual nodes of each node', unit: '' },
  seeds: 20,
  series: {
    most: {
      title: '99th percentile of the load, by the mean',
      unit: '',
      measure: 'ringPartP99',
      statistic: 'mean',
    },
    least: {
      title: '1st percentile of the load, by the mean',
      unit: '',
      measure: 'ringPartP1',
      statistic: 'mean',
    },
  },
  points: [
    point(1, [0, 0.08], [4.8, 0.45]),
    point(2, [0.07, 0.09], [3.46, 0.29]),
    point(5, [0.24, 0.1], [2.2, 0.19]),
    point(10, [0.37, 0.1], [1.85, 0.15]),
    point(20, [0.5, 0.1], [1.6, 0.12]),
  ],
}
