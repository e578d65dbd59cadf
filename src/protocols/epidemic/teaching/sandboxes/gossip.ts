import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { pickRunningServer } from '#protocols/sandbox-kit/running-server.ts'
import {
  anyServer,
  click,
  crash,
  note,
  repeat,
  listNotes,
  type Limit,
  type LimitResultFinder,
  type TaskEvent,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../protocol.ts'

export const algorithm: Algorithm = {
  name: 'Gossip',
  keywords: 'anti-entropy',
  summary: 'Nodes pass updates to random peers until every node has them.',
  scenarios: ['gossip-and-anti-entropy'],
  aliases: ['epidemic protocols', 'anti-entropy'],
  terms: {
    gossip: 'a protocol in which each server periodically sends its information to a few randomly chosen servers',
  },
}

/** A node hears the rumor that the user has just planted. */
const hearsNewRumor: TaskEvent<NoteName> = (event, action, trace) => {
  if (event.kind !== 'note' || event.note !== 'hears') return false
  const planted = trace.slice(action?.id, event.id).find((other) => other.kind === 'note' && other.note === 'planted')
  return planted?.kind === 'note' && planted.values['name'] === event.values['name']
}

/** A rumor is dead once every node that knows it has stopped spreading it. */
const findDeadRumor: LimitResultFinder<NoteName> = ([clicked], trace, nodes) => {
  const later = trace.slice(clicked?.id)
  const rumor = listNotes(later, 'planted')[0]?.values['name']
  const ofRumor = (...names: NoteName[]) => listNotes(later, ...names).filter(({ values }) => values['name'] === rumor)

  const informed = new Set(ofRumor('planted', 'hears').map(({ node }) => node))
  const missed = nodes.map(({ id }) => id).filter((node) => !informed.has(node))
  const event = ofRumor('countedOut')[informed.size - 1]
  if (!event || missed.length === 0) return undefined

  return {
    event,
    sentence: `Every node that knew {name} stopped spreading it, so it never reached ${missed.length} of the ${nodes.length} nodes.`,
    labels: missed.map((node) => ({ node, text: 'missed {name}' })),
  }
}

const residue: Limit<NoteName> = {
  title: 'A rumor dies out',
  text: 'Set Stopping rule to counter, with k = 1, and click New rumor. Do all nodes hear it?',
  knobs: { losesInterest: 'counter', k: 1 },
  steps: [click('New rumor'), note('countedOut')],
  settleMs: 200,
  measure: { id: 'residuePct', min: 1 },
  answer:
    'Rumor mongering does not guarantee delivery: every node that has a rumor can stop spreading it before all nodes have it.',
  result: findDeadRumor,
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Demers et al., 1987',
  figure: { figure: 'cards' },
  sizes: [3, 4, 6, 8, 9, 12, 16, 25, 36, 64, 100, 128],
  defaultSize: 8,
  topologies: ['mesh', 'grid', 'tree', 'racks'],
  setup: (size) => ({
    protocol: 'epidemic',
    nodes: size,
    clients: 0,
    // Sites never stop spreading a rumor. With a stopping rule, it would die out within a few hops on a tree.
    knobs: { cycleMs: 30, losesInterest: 'never', feedback: false },
    network: { delayMs: [11, 16] },
    pace: 20,
    workload: [{ atMs: 0, node: 'n1', op: 'plant', key: 'r1' }],
  }),
  requests: [
    {
      label: 'New rumor',
      create: (count, world) => [{ op: 'plant', node: pickRunningServer(world, count), key: `r${count + 1}` }],
    },
  ],
  keyEvents: ['planted', 'hears', 'hears', 'hears'],
  tasks: [
    {
      text: 'Click New rumor. Watch it reach every node.',
      steps: (nodes) => [click('New rumor'), ...repeat<NoteName>(nodes - 1, hearsNewRumor)],
    },
    {
      text: 'Kill two nodes, then click New rumor. Do all the others hear it?',
      steps: (nodes) => [
        ...repeat(2, crash(anyServer)),
        click('New rumor'),
        ...repeat<NoteName>(nodes - 3, hearsNewRumor),
      ],
      answer: 'The rumor reaches all the others, because every node that has it passes it on.',
    },
    residue,
  ],
  limits: [residue],
}
