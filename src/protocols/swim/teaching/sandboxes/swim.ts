import type { TraceEvent, TraceEventOf } from '#kit'
import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { pickRunningServer } from '#protocols/sandbox-kit/running-server.ts'
import { click, cutOff, note, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../member.ts'

export const algorithm: Algorithm = {
  name: 'SWIM',
  keywords: 'membership',
  summary: 'Members probe each other, directly and indirectly, and spread the results by gossip.',
  scenarios: ['swim-membership'],
  aliases: ['Serf', 'memberlist'],
  terms: {
    'indirect probe': 'asking other servers to ping a server that did not respond to a direct ping',
  },
}

const PERIOD_MS = 100

/** Tests that a member probes the other end of the link that the user has cut. */
const isAcrossCut = ({ node, values }: TraceEventOf<'note'>, cut?: TraceEvent) =>
  cut?.kind === 'script' && [node, String(values['peer'])].every((end) => cut.nodes.includes(end))

const partition: Limit<NoteName> = {
  title: 'False positive in a partition',
  text: 'Partition the group. Who is declared dead?',
  steps: [cutOff('n1', 'n2', 'n3'), note('suspects'), note('gaveUp')],
  answer:
    'SWIM does not guarantee accuracy: it cannot tell a partition from a crash, so it declares a running member dead.',
}

const slowMember: Limit<NoteName> = {
  title: 'Slow member',
  text: 'Set up shortens the suspicion timeout. Select S1, More, Pause. Is it declared dead?',
  knobs: { suspicionMs: 300 },
  steps: [{ do: 'pause', node: 'n1' }, note('gaveUp', { peer: 'n1' })],
  shows: ({ nodes }) => nodes.some(({ state }) => state.id === 'n1' && state.up === 'paused'),
  answer:
    'SWIM assumes that a live member refutes a suspicion in time: S1 is only paused, but {node} declares it dead.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Das, Gupta and Motivala, 2002',
  figure: { figure: 'matrix' },
  sizes: [3, 4, 5, 6, 9, 12, 16, 25, 36, 64, 100, 128],
  defaultSize: 6,
  topologies: ['mesh', 'grid', 'tree', 'racks'],
  setup: (size) => ({
    protocol: 'swim',
    nodes: size,
    clients: 0,
    // A refutation spreads in O(log N) periods, so the suspicion timeout grows with the group (§5 of the paper).
    knobs: { periodMs: PERIOD_MS, ackMs: 35, helpers: 2, suspicionMs: 2 * (32 - Math.clz32(size)) * PERIOD_MS },
    network: { delayMs: [13, 16] },
    // With this seed and the default size, n2 pings n6 early. That ping is lost, so n2 probes indirectly.
    seed: 43,
    pace: 25,
    script: size === 6 ? [{ atMs: 0, do: 'drop', from: 'n2', to: 'n6', type: 'ping', nth: 1 }] : [],
  }),
  requests: [
    { label: 'Suspect', create: (count, world) => [{ op: 'suspect', node: pickRunningServer(world, count) }] },
  ],
  // The members probe each other automatically.
  traffic: [],
  keyEvents: ['drop', 'asksOthers', 'receive:pingReq', 'receive:ping', 'receive:ack'],
  tasks: [
    {
      text: 'Click Suspect. Watch the member refute the suspicion.',
      steps: [click('Suspect'), note('accuses'), note('objects')],
    },
    {
      text: 'Use Partition on the link between S1 and S2. Does one of them suspect the other?',
      steps: [{ do: 'cut', from: 'n1', to: 'n2' }, note('asksOthers', isAcrossCut)],
      settleMs: 100,
      never: ['suspects'],
      answer: '{node} reaches {peer} through other members, so it does not suspect {peer}.',
    },
    partition,
  ],
  limits: [partition, slowMember],
}
