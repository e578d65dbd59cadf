import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import {
  note,
  repeat,
  wait,
  listNotes,
  type Limit,
  type LimitResultFinder,
  type MessageSelector,
  type TaskAction,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../server.ts'

export const algorithm: Algorithm = {
  name: 'FLP impossibility',
  keywords: 'bivalence, you are the scheduler',
  summary: 'You choose the order of the messages, and can keep a deterministic consensus protocol from ever deciding.',
  scenarios: ['flp-impossibility'],
  aliases: ['Fischer–Lynch–Paterson', 'bivalent', 'valency'],
  terms: {
    'FLP impossibility':
      'if message delays are unbounded and one server may crash, no deterministic consensus protocol can guarantee termination',
    bivalent: 'a configuration from which some schedule leads to the decision 0 and another to the decision 1',
    univalent: 'a configuration from which only one value can still be decided; it is 0-valent or 1-valent',
    'fair run': 'a run in which every message to a correct node is eventually delivered',
  },
}

const deliver = (message: MessageSelector): TaskAction => ({ do: 'release', message })

/** The message that each node receives first in each phase. This schedule turns the estimates 0, 1, 1 into 0, 1, 1. */
const firstMessages = [
  { type: 'report', from: 'n2', to: 'n1' },
  { type: 'report', from: 'n1', to: 'n2' },
  { type: 'report', from: 'n2', to: 'n3' },
  { type: 'propose', from: 'n2', to: 'n1' },
  { type: 'propose', from: 'n3', to: 'n2' },
  { type: 'propose', from: 'n1', to: 'n3' },
]

/** Delivers those messages, and then the late ones, which change nothing. */
const bivalentRound = [
  ...firstMessages.flatMap((message) => [deliver(message), wait(12)]),
  ...firstMessages.map(({ type, to }) => deliver({ type, to })),
  wait(12),
]

/** The result ends with the first proposal of round 4, so that the caption narrates the user's further moves. */
const findUndecidedNodes: LimitResultFinder<NoteName> = (_steps, trace) => {
  const starts = listNotes(trace, 'reports').filter(({ values }) => values['round'] === 4)
  const later = listNotes(trace.slice(starts.at(-1)?.id), 'proposesValue', 'proposesNothing')
  if (later.length > 0 || listNotes(trace, 'decides').length > 0) return undefined

  return {
    sentence: 'No node crashed, but the order of delivery alone kept both decisions possible for three rounds.',
    labels: starts.map((event) => ({ event, text: 'undecided', detail: 'after 3 rounds' })),
  }
}

const endlessRun: Limit<NoteName> = {
  title: 'A schedule that never decides',
  text: 'Keep the run bivalent for three rounds. Could you go on forever?',
  steps: [deliver({})],
  solution: repeat(3, ...bivalentRound),
  measure: { id: 'bivalentRounds', min: 3 },
  answer:
    'FLP: if deterministic, asynchronous consensus tolerates a crash, some schedule delivers every message and never decides.',
  remedy: 'ben-or',
  result: findUndecidedNodes,
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Fischer, Lynch and Paterson, 1985',
  figure: { figure: 'cards' },
  sizes: [3, 4, 5],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'ben-or',
    nodes: size,
    clients: 0,
    knobs: { coin: 'fixed' },
    network: { manual: true, delayMs: [8, 10] },
    pace: 15,
  }),
  requests: [],
  tasks: [
    {
      text: 'Before you try the goal, deliver messages until a node decides.',
      steps: [deliver({}), note('decides')],
      solution: repeat(40, deliver({}), wait(8)),
    },
    {
      text: 'Keep both decisions possible for a whole round. Undo a delivery that fails.',
      steps: [deliver({})],
      solution: bivalentRound,
      measure: { id: 'bivalentRounds', min: 1 },
    },
    endlessRun,
  ],
  limits: [endlessRun],
  exploration: { size: 3, label: 'Explore bivalence', without: { 'wait-for-n-minus-f': { bounds: { crashes: 1 } } } },
}
