import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { ValidationStudy } from '../../study.ts'
import { studyScenarioDefaults } from './scenario-defaults.ts'

export const copysetsPaper = {
  title: 'Copysets: Reducing the Frequency of Data Loss in Cloud Storage',
  author: 'Asaf Cidon, Stephen Rumble, Ryan Stutsman, Sachin Katti, John Ousterhout and Mendel Rosenblum',
  year: 2013,
  url: 'https://www.usenix.org/conference/atc13/technical-sessions/presentation/cidon',
}

export const copysetsAssumptions = [
  'One node models the whole cluster. For each outage, it picks the failed machines at random and checks whether they include a whole copyset. The paper calculates its numbers with a formula.',
  'Each chunk has three replicas. There are so many chunks that every copyset allowed by the placement scheme stores at least one chunk.',
]

/** Returns a scenario that simulates 1,000 power outages. */
export const createOutageScenario = (id: string): Scenario => ({
  ...studyScenarioDefaults,
  id,
  title: '1,000 power outages',
  question: 'How many of the outages cause data loss?',
  sources: [copysetsPaper],
  protocol: 'copysets',
  knobs: { machines: 5000, replicas: 3, failPct: 1, scheme: 'copysets' },
  nodes: 1,
  clients: 0,
  endMs: 10_005,
  workload: [{ atMs: 10, every: 10, node: 'n1', op: 'outage' }],
  pace: 10,
})

export const dataLossSeries = {
  loss: { title: 'Outages that cause data loss', unit: '%', measure: 'lossPct', statistic: 'mean' },
} as const satisfies ValidationStudy['series']
