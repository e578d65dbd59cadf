import type { Scenario } from '../../../../core/engine/scenario-schema.ts'
import type { PaperReproductionStudy } from '../../study-types.ts'

export const copysetsPaper = {
  title: 'Copysets: Reducing the Frequency of Data Loss in Cloud Storage',
  author: 'Asaf Cidon, Stephen Rumble, Ryan Stutsman, Sachin Katti, John Ousterhout and Mendel Rosenblum',
  year: 2013,
  url: 'https://www.usenix.org/conference/atc13/technical-sessions/presentation/cidon',
}

export const copysetsAssumptions = [
  'One node stands for the whole cluster. In each outage the machines that die are drawn at random, and it is looked up whether a copyset is among them. The paper works its numbers out by formula.',
  'There are so many chunks, three copies each, that every set which a scheme allows holds one.',
]

/** Returns a scenario that simulates 1,000 power outages. */
export const createPowerOutageScenario = (id: string): Scenario => ({
  v: 1,
  id,
  title: 'A thousand power outages',
  chapter: 'Is it true?',
  question: 'How many of them lose data?',
  sources: [copysetsPaper],
  protocol: 'copysets',
  knobs: { machines: 5000, replicas: 3, failPct: 1, scheme: 'copysets' },
  nodes: 1,
  clients: 0,
  seed: 1,
  endMs: 10_005,
  workload: [{ atMs: 10, every: 10, node: 'n1', op: 'outage' }],
  pace: 10,
  script: [],
  expect: [],
})

export const copysetsDataLossSeries = {
  loss: { title: 'Outages that lose data', unit: '%', measure: 'lossPct', statistic: 'mean' },
} as const satisfies PaperReproductionStudy['series']
