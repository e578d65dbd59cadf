import type { TraceEvent } from '#kit'
import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { click, note, repeat, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../protocol.ts'

export const algorithm: Algorithm = {
  name: 'Copysets',
  keywords: 'replica placement',
  summary: 'Using fewer distinct replica sets makes data loss rarer, but each loss is larger.',
  scenarios: ['copysets'],
  terms: {
    copyset: 'a set of servers that together hold all replicas of a piece of data',
  },
}

/** Tells the user's outage from those of the opening. */
const isImmediate = (event: TraceEvent, action?: TraceEvent) => event.at === action?.at

const copysetFails: Limit<NoteName> = {
  title: 'A whole copyset fails',
  text: 'Click Cut power until data is lost.',
  steps: [click('Cut power'), note('loses', isImmediate)],
  solution: repeat(20, click('Cut power')),
  answer:
    'Copysets make data loss rarer but larger: if all machines of one copyset fail, every chunk of that copyset is lost.',
  result: {
    sentence: 'Machines {set} form a copyset and failed together, so every chunk of that copyset was lost.',
    labels: [{ text: 'lost a copyset', detail: 'machines {set}', look: 'wrong' }],
  },
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Cidon et al., 2013',
  figure: { figure: 'sets' },
  settings: [{ knob: 'scheme', label: 'Placement' }],
  // One node stands for the whole cluster. The number of machines is a setting.
  sizes: [1],
  defaultSize: 1,
  setup: () => ({
    protocol: 'copysets',
    nodes: [{ id: 'n1', name: 'Cluster' }],
    clients: 0,
    // The example from the paper's introduction: three of nine machines fail, and 6 of the 84 triples are copysets.
    knobs: { scheme: 'copysets', machines: 9, replicas: 3, scatterWidth: 4, failPct: 33 },
    // With this seed, any two copysets share at most one machine, as in the paper, and the third outage loses data.
    seed: 129,
    pace: 1000,
    workload: [1500, 6000, 10_500].map((atMs) => ({ atMs, node: 'n1', op: 'outage' })),
  }),
  requests: [{ label: 'Cut power', create: () => [{ op: 'outage', node: 'n1' }] }],
  // A restart is a power outage.
  traffic: [],
  keyEvents: ['survives', 'survives', 'loses'],
  tasks: [
    {
      text: 'Click Cut power. Do the failed machines form a copyset?',
      steps: [click('Cut power'), note(['survives', 'loses'], isImmediate)],
      answer: 'Data is lost only if the failed machines include a whole copyset.',
    },
    copysetFails,
    {
      text: 'Set Replica placement to random, and click Cut power. Does the data survive?',
      knobs: { scheme: 'anywhere' },
      steps: [click('Cut power'), note('loses', isImmediate)],
      answer: 'With random placement, almost any three machines hold all replicas of some chunk.',
    },
  ],
  limits: [copysetFails],
}
